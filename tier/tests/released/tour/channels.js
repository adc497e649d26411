// The tour's part about providers, failed deliveries and telephone calls.

import { connect } from "../../harness/messaging/mock-provider.js";
import { until } from "../../harness/processes.js";
import { simulatedLine } from "../../harness/voice/company.js";

export async function providers(trip) {
  const { firm, admin, ana, facts, peers, http } = trip;
  for (const { name, form } of await admin.call("connectors"))
    for (const field of form) facts.add(`the connector ${name} has the setting ${field.name}`);

  const customers = { sms: "+12025550101", whatsapp: { number: "+12025550102" }, messenger: "4001" };
  for (const [channel, customer] of Object.entries(customers)) {
    const line = await connect(firm, channel, peers[channel]);
    await admin.call("entrances/test", { touchpoint: line.touchpoint });
    await line.write(customer, "Hello");
    const work = await trip.assigned();
    const address = new URL(line.hook).pathname.replace(line.entrance.public_key, "KEY");
    facts.add(`POST ${address} takes the webhooks of ${channel}`);
    await ana.call("conversations/send", { conversation: work.id, id: channel, text: "Good morning" });
    await trip.message(work, ({ delivery }) => delivery?.state === "sent");
    await trip.end(work);
    await admin.watch(work.id);
  }

  const about = { touchpoint: peers.whatsapp.touchpoint };
  await ana.call("templates/approved", about);
  const profile = { about: "Repairs", description: "Since 1990", address: "Main Street", email: "shop@example.com" };
  await admin.call("entrances/save-profile", { ...about, profile: { ...profile, websites: ["https://example.com"] } });
  await admin.call("entrances/profile", about);
  await admin.call("entrances/log", about);
  await admin.call("entrances/health");
  await admin.call("entrances/settle", about);
  await http.get(`/api/oauth/start?touchpoint=${peers.messenger.touchpoint}`, { cookie: admin.cookie }, 303);
}

export async function failures(trip) {
  const { admin, desk, peers } = trip;
  await peers.sms.write("+12025550103", "Hello");
  const work = await trip.assigned();
  // Administrators get the failures that no agent will see.
  const hasEnded = () => !desk.work.some(({ id, stage }) => id === work.id && stage === "assigned");
  peers.sms.answer = () => until(hasEnded).then(() => [400, { code: 30007, message: "Message filtered" }]);
  for (const text of ["One", "Two"]) await desk.say(work.id, text);
  await trip.end(work);
  await admin.settled("failures", {}, ({ rows }) => rows.length === 2);
  const { rows } = await admin.call("failures", { touchpoint: peers.sms.touchpoint });
  peers.sms.answer = () => {};
  await admin.call("failures/retry", { id: rows[0].id });
  await admin.call("failures/dismiss", { id: rows[1].id });
  // After 64c82415, a failed message opens its case again.
  const live = await trip.firm.live();
  if (live.some((one) => one.case?.failure)) await trip.end(await trip.assigned());
}

export async function telephone(trip) {
  const { firm, ana, desk } = trip;
  const touchpoint = await simulatedLine(firm, firm.support);
  await ana.call("phones/save", { phone: "201" });
  const { id: contact } = await ana.call("contacts/create", { name: "Rosa", phone: "+34600111444" });
  const { id } = await ana.call("calls/start", { contact, touchpoint, number: "+34600111444", epoch: desk.epoch });
  const work = await trip.assigned();
  await until(() => desk.work.some(({ call }) => call?.state === "talking"));
  await ana.call("calls/hold", { conversation: id, is_held: true });
  await trip.end(work);
  await ana.settled("calls/get", { conversation: id }, ({ state }) => state === "ended");
  await ana.call("calls/get", { conversation: id });
}
