// All that the public routes show of a recorded store's second domain.

import { user } from "../harness/company.js";
import { reportingClient } from "../harness/reports/api-client.js";
import { byId, downloaded, mapValues, staffThreads } from "./reading.js";

/** The hashes of a mail's original and of each of its files. */
async function mailParts(admin, conversation, { messages }) {
  const { number } = messages.find(({ original }) => original);
  const hashOf = async (what, more) => downloaded(await admin.download(what, { conversation, number, ...more }));
  return [await hashOf("original"), await hashOf("file", { position: 0 }), await hashOf("file", { position: 1 })];
}

/** `channels` comes from `writeChannelHistory`. */
export async function readChannels(web, { cookie, channels }) {
  const { domain, conversations, runs, reportKey } = channels;
  const admin = user({ web, cookie }, domain);
  const openEach = (rows, call) => mapValues(byId(rows), ({ id }) => admin.call(call, { id }));
  const ids = [...Object.values(conversations), ...Object.values(runs).map(({ id }) => id)];
  const staff = await staffThreads(web, { domain, cookie }, admin, ids);
  const ratings = { data_set: "ratings", measures: ["ratings", "rating_mean"], period: { span: "last_7_days" } };
  // These two go on as soon as the store is opened.
  const { botTurn, lookUp, ...waiting } = runs;
  const shown = {
    staff,
    mail: await mailParts(admin, conversations.mail, staff[conversations.mail]),
    entrances: byId(await admin.call("entrances"), "touchpoint"),
    flows: await openEach(
      (await admin.call("flows")).filter(({ name }) => waiting[name]),
      "flows/get",
    ),
    runs: await mapValues(waiting, ({ id }) => admin.call("conversations/run", { id })),
    bots: await openEach(await admin.call("bots"), "bots/get"),
    connections: byId((await admin.call("connections")).connections),
    rules: byId((await admin.call("rules")).rules),
    log: await openEach((await admin.call("rules/log")).rows, "rules/firing"),
    failures: byId((await admin.call("failures")).rows),
    ratings: (await reportingClient(web, reportKey).post("questions", ratings)).totals,
  };
  // Ports differ in each test, and an app's feed grows.
  const steady = (name, value) => (/_port$|^last_position$/.test(name) ? undefined : value);
  return JSON.parse(JSON.stringify(shown, steady).replace(/127\.0\.0\.1:\d+/g, "127.0.0.1"));
}
