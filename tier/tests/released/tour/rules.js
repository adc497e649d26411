// The tour's part about connections and rules, with their placeholders and the calls that they make.

import { Answer } from "../../harness/automations/mock-service.js";
import { action, connect, settledRuns } from "../../harness/automations/rules.js";
import { zendesk } from "../../harness/automations/zendesk.js";
import { verified } from "../clients.js";

const CUSTOMER = { id: "customer 9", name: "Otto Berg", email: "otto@example.com", phone: "+442079460018" };
/** Those whose values are the same in every run. The list of rules names all of them. */
const PLACEHOLDERS = [
  ...["contact.name", "contact.email", "contact.phone", "contact.id", "contact.properties.size|unknown", "channel"],
  ...["subject", "data.tier", "conversation.queue", "conversation.direction", "conversation.ending", "agent.name"],
  ...["disposition", "rating.score", "rating.comment", "event"],
];

async function connections({ admin, peers, facts }) {
  const service = await connect({ admin }, peers.service, { name: "Orders" });
  const crm = await connect({ admin }, await zendesk(), { name: "Help desk", shows_records: true });
  const about = { id: service.id };
  service.signingSecret = (await admin.call("connections/renew", about)).signing_secret;
  await admin.call("connections/test", about);
  await admin.call("connections/resume", about);
  for (const { service, form } of (await admin.call("connections")).services)
    for (const { name } of form) facts.add(`the service ${service} has the setting ${name}`);
  return { service, crm };
}

function noteCalls({ facts }, { requests, signingSecret }) {
  const [whole, fields] = ["/orders/whole", "/orders/fields"].map((path) => requests.find((one) => one.path === path));
  facts.shape("RULE CALL", verified(signingSecret, whole.text, whole.headers));
  for (const name of Object.keys(whole.headers).filter((name) => /^(webhook-|idempotency-|x-)/.test(name)))
    facts.add(`RULE CALL has the header ${name}`);
  for (const [index, name] of PLACEHOLDERS.entries())
    facts.add(`in a rule, {${name}} gives ${JSON.stringify(fields.body[`field${index}`])}`);
}

export async function rules(trip) {
  const { firm, admin, ana, desk, http, facts } = trip;
  const { service, crm } = await connections(trip);
  const body = Object.fromEntries(PLACEHOLDERS.map((name, index) => [`field${index}`, `{${name}}`]));
  const actions = [
    action("call", service, { method: "post", path: "/whole", headers: { "X-Shop": "Madrid" } }),
    action("call", service, { method: "put", path: "/fields", body }),
  ];
  const rule = { name: "After a rating", trigger: { kind: "rated" }, condition: "rating.score < 5", actions };
  await admin.call("rules/check", { rule: { ...rule, condition: "rating.stars < 5" } });
  const { id } = await admin.call("rules/save", { rule, is_enabled: false, is_manual: false });
  await admin.call("rules/enable", { id, is_enabled: true });
  const ticket = action("ticket", crm, { subject: "{subject}", comment: "{transcript}" });
  const byHand = { name: "Make a ticket", trigger: { kind: "manual" }, actions: [ticket] };
  const manual = await admin.call("rules/save", { rule: byHand, is_enabled: true, is_manual: true });
  await admin.call("rules/move", { id: manual.id, before: id });

  const app = await firm.app({ rating: { pause_days: 0 } }, firm.offered);
  facts.sent(CUSTOMER);
  const thread = await app.begin("", "Where is it?", {
    customer: CUSTOMER,
    subject: "A parcel",
    data: { tier: "gold" },
  });
  const work = await trip.assigned();
  const about = { conversation: work.id };
  await desk.say(work.id, "It comes tomorrow");
  await settledRuns(firm, await ana.call("conversations/run-rule", { ...about, rule: manual.id }));
  await ana.call("conversations/automations", about);
  const search = { ...about, connection: crm.id };
  await ana.settled("conversations/records", search, ({ kind }) => kind !== "slow");
  await ana.call("conversations/records", search);
  await trip.end(work);

  service.fail(new Answer(400, "Not today"));
  await http.post("/apps/v1/Rate", { thread, score: 4, comment: "Fine" }, { authorization: `Bearer ${app.api_key}` });
  const [run] = await settledRuns(firm, { rule: id });
  noteCalls(trip, service);
  await admin.call("rules/log", { rule: id, state: "failed" });
  await admin.call("rules/firing", { id: run.id });
  await admin.call("rules/retry", { rule: id });
  await settledRuns(firm, { rule: id });
  await admin.call("rules/recent", { search: "" });
  await admin.call("rules/try", { rule, ...about });
  for (const { name, kind, events } of (await admin.call("rules")).names)
    for (const event of events) facts.add(`the placeholder {${name}} is a ${kind} at the event ${event}`);
  for (const one of [id, manual.id]) await admin.call("rules/delete", { id: one });
  await admin.call("connections/delete", { id: crm.id });
}
