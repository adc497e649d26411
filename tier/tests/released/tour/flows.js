// The tour's part about bots and flows, with the protocol of a company's own bot.

import { ANSWERS, chatWith } from "../../harness/bots/bots.js";
import { assign, chatVisitor, endedRun, flowOf, step } from "../../harness/flows.js";
import { until } from "../../harness/processes.js";
import { verified } from "../clients.js";

async function builtInBot(trip) {
  const { firm, admin } = trip;
  const bot = { name: "Helper", settings: { kind: "built_in", strictness: "strictest" }, answers: ANSWERS };
  const { id } = await admin.call("bots/save", { bot: { ...bot, out_of_scope: ["tell me a joke"] } });
  await admin.call("bots/import", { id, file: { data: btoa("question,answer\nwhat are your hours,Hours\n") } });
  await admin.call("bots/get", { id });
  await admin.call("bots/ask", { id, text: "when do you open" });
  await (await chatVisitor(await chatWith(firm, bot))).write("Quantum zebras juggle xylophones");
  await admin.settled("bots/unanswered", { id }, (all) => all.length);
  const [{ thread, number }] = await admin.call("bots/unanswered", { id });
  await admin.call("bots/settle", { id, thread, number, answer: "Hours", example: "until when are you open" });
  await trip.end(await trip.assigned());
}

/** The bot answers later, at the address that its turn names. */
async function ownBot({ firm, admin, peers, http, facts }) {
  const bot = { name: "Own", settings: { kind: "webhook", address: peers.bot.url, time_limit_s: 120 } };
  const { id } = await admin.call("bots/save", { bot });
  const { secret } = await admin.call("bots/renew", { id });
  const visitor = await chatVisitor(await chatWith(firm, bot));
  await visitor.ask("Where is my order?");
  peers.bot.answer = () => ({ status: 202, body: "" });
  await visitor.write("It is order 12");
  const { raw, headers } = await until(() => peers.bot.requests[1]);
  const turn = verified(secret, raw, headers);
  facts.shape("BOT TURN", turn);
  const messages = [{ text: "Shall I send it again?", choices: [{ label: "Send it", payload: "resend" }] }];
  await http.post(new URL(turn.answer_url).pathname, { messages, next: "continue" });
  facts.shape("BOT MESSAGE", await visitor.hear());
  await visitor.call("end");
}

export async function bots(trip) {
  const { admin } = trip;
  await builtInBot(trip);
  await ownBot(trip);
  await admin.call("bots");
  const { id } = await admin.call("bots/save", { bot: { name: "Spare" } });
  await admin.call("bots/delete", { id });
}

const CASE = { name: "Two", inputs: [{ says: "I need chains" }, { says: "2" }], expect: { step: "person" } };
const QUESTION = { text: "How many?", expects: "number", variable: "count" };
const ask = step("ask", "question", QUESTION, { answered: "person", invalid: "person", timeout: "person" });
const orders = (queue) => flowOf([ask, assign("person", queue)], { name: "Orders", cases: [CASE] });

export async function flows(trip) {
  const { firm, admin, ana } = trip;
  const flow = orders("Support");
  await admin.call("flows/names");
  await admin.call("flows/check", { flow: orders("Unknown") });
  await admin.call("flows/try", { flow, case: CASE, is_live: false });
  const saved = await admin.call("flows/save", { flow });
  const { id } = saved;
  await admin.call("flows/publish", saved);

  const chat = await firm.chat({ flow: id });
  const [patient, stuck] = [await chatVisitor(chat), await chatVisitor(chat)];
  await patient.ask("I need chains");
  await patient.write("2");
  const work = await trip.assigned();
  await endedRun(firm, work.id);
  await ana.call("conversations/run", { id: work.id });
  await trip.end(work);
  await stuck.ask("I need chains");
  await admin.call("conversations/leave-flow", { id: await stuck.conversation() });
  await trip.end(await trip.assigned());

  const { revision } = await admin.call("flows/get", { id });
  const changed = await admin.call("flows/save", { id, revision, flow: orders("Billing") });
  await admin.call("flows/replay", { id });
  await admin.call("flows/publish", changed);
  await admin.call("flows/compare", { id, from: 1, to: 2 });
  await admin.call("flows/version", { id, number: 1 });
  await admin.call("flows/go-back", { id, number: 1 });
  await admin.call("flows");
  const spare = await admin.call("flows/save", { flow: { ...flow, name: "Spare" } });
  await admin.call("flows/delete", { id: spare.id });
}
