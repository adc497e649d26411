// The default body of a webhook: for every trigger it names its subject as the REST API does, and fits the OpenAPI file.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { action, connect, LOOPBACK, saveRule } from "../harness/automations/rules.js";
import { receiver } from "../harness/automations/webhook-receiver.js";
import { calendarTime, MINUTE_MS } from "../harness/cases/company.js";
import { companyWithClock } from "../harness/clock.js";
import { assign, flowOf, publish, step } from "../harness/flows.js";
import { newNumber } from "../harness/messaging/mock-provider.js";
import { smsLine } from "../harness/messaging/twilio.js";
import { cleanUp, folder, until } from "../harness/processes.js";
import { newKey, runTool } from "../integrations/rest-api.js";

/** The receiver refuses a request whose clock is five minutes ahead, so the waits are short. */
const WAIT_S = 120;
const TRIGGERS = [
  ...["started", "assigned", "transferred", "ended", "rated", "delivery_failed", "message"],
  ...["case_created", "state_changed", "field_changed"],
  { kind: "overdue", after_s: WAIT_S },
  { kind: "queue", measure: "waiting", above: 0 },
  { kind: "deadline", is_missed: true },
  { kind: "time_passed", state: "pending", after_s: WAIT_S },
];

const VALIDATE = `
import json
from jsonschema import Draft202012Validator as Validator
schema, bodies = json.load(open("given.json"))
validator = Validator(schema, format_checker=Validator.FORMAT_CHECKER)
for body in bodies:
    for error in validator.iter_errors(body):
        print(body["event"], error.json_path, error.message)`;

const NO_CHANGE = { old_state: null, new_state: null, fields: [], merged_into: null };

/**
 * Each row has an event, the customer of the story whom it is about, and what its body says. Unless the row says
 * otherwise, the case is open, in the queue Support, and without an agent.
 */
const BODIES = [
  ["started", "served", () => ({})],
  ["case_created", "served", () => ({})],
  // A first message is stored before its conversation enters a queue.
  ["message", "waiting", () => ({ queue_id: null })],
  ["assigned", "served", ({ ana }) => ({ agent_id: ana.agent })],
  ["transferred", "served", ({ ben }) => ({ agent_id: ben.agent })],
  ["manual", "served", ({ ben }) => ({ agent_id: ben.agent })],
  ["ended", "served", ({ ben }) => ({ agent_id: ben.agent, state: "solved" })],
  ["rated", "served", ({ ben }) => ({ agent_id: ben.agent, state: "solved", rating: { score: 4, comment: "" } })],
  ["delivery_failed", "unreachable", ({ ana }) => ({ agent_id: ana.agent })],
  ["flow", "inFlow", () => ({ queue_id: null })],
  ["overdue", "waiting", () => ({})],
  ["deadline", "waiting", ({ due_at }) => ({ deadline: { target: "first_reply", due_at, missed: true } })],
  ["time_passed", "paused", () => ({ state: "pending", time_in_state_s: WAIT_S })],
  ["field_changed", "waiting", () => ({ change: { ...NO_CHANGE, kind: "fields", fields: ["order", "priority"] } })],
  [
    "state_changed",
    "paused",
    () => ({ state: "pending", change: { ...NO_CHANGE, kind: "state", old_state: "open", new_state: "pending" } }),
  ],
  [
    "state_changed",
    "merged",
    ({ waiting }) => ({
      state: "closed",
      change: {
        ...NO_CHANGE,
        kind: "merge",
        old_state: "open",
        new_state: "closed",
        merged_into: { id: waiting.id, number: waiting.number, state: "open" },
      },
    }),
  ],
];

/** Causes every event. Returns the agents, and each customer's case as the REST API showed it at its start. */
async function story(firm, hook) {
  const api = await newKey(firm.web, firm);
  const call = action("call", hook);
  const field = { entity: "case", label: "Order", kind: "number" };
  await firm.admin.call("fields/save", { field });
  const policy = { name: "Urgent", applies_to: { priority_min: 3 }, first_reply: calendarTime(WAIT_S * 1000) };
  await firm.admin.call("sla-policies/save", { policy });
  for (const trigger of TRIGGERS) await saveRule(firm, trigger, [call]);
  const rule = await saveRule(firm, "manual", [call], { is_manual: true });

  async function newestCase() {
    await firm.settle();
    return (await api.all("/cases")).toSorted((one, other) => one.number - other.number).at(-1);
  }
  async function write(app) {
    const { id: thread } = await app.call("Start", { customer: { id: randomUUID(), name: "Carla" } });
    await app.call("Send", { thread, id: randomUUID(), text: "Hello" });
    return { thread, ...(await newestCase()) };
  }
  const taken = (desk, { conversation_id }) =>
    until(() => desk.work.find(({ id, stage }) => id === conversation_id && stage === "assigned"));

  const [ana, ben] = [await firm.agent("Ana"), await firm.agent("Ben")];
  const anasDesk = await ana.desk();
  const shop = await firm.app({ rating: {} }, firm.offered);
  const served = await write(shop);
  const { routing: conversation } = await taken(anasDesk, served);

  const line = await smsLine(firm);
  await line.write(newNumber(), "Hello");
  const unreachable = await newestCase();
  await anasDesk.say((await taken(anasDesk, unreachable)).id, "Good morning");
  await firm.settle();
  await line.report(line.sent[0], "undelivered", { ErrorCode: "30007" });

  const bensDesk = await ben.desk();
  await anasDesk.command("Transfer", { conversation, target: { agent: ben.agent } });
  await bensDesk.say((await taken(bensDesk, served)).id, "A new one is on its way");
  await firm.admin.call("conversations/run-rule", { conversation: served.conversation_id, rule });
  await firm.settle();
  await bensDesk.command("EndContact", { conversation });
  await bensDesk.command("Complete", { conversation, disposition: "Solved" });
  await firm.settle();
  await shop.call("Rate", { thread: served.thread, score: 4 });

  const steps = [
    step("call", "action", { action: { ...call, connection: hook.name } }, { next: "agent" }),
    assign("agent", "Billing"),
  ];
  const chat = await firm.chat({ flow: await publish(firm, flowOf(steps)) });
  await (await chat.visitor()).call("send", { id: "1", text: "Hello" });
  const inFlow = await newestCase();

  const inbox = await firm.app();
  const [waiting, paused, merged] = [await write(inbox), await write(inbox), await write(inbox)];
  const { due_at } = await api.patch(`/cases/${waiting.id}`, { priority: 3, fields: { order: "7" } });
  await api.patch(`/cases/${paused.id}`, { state: "pending" });
  await firm.admin.call("cases/merge", { id: merged.id, into: waiting.id });
  await firm.settle();
  await firm.advance(3 * MINUTE_MS);
  return { ana, ben, served, unreachable, inFlow, waiting, paused, merged, due_at };
}

describe("a webhook's default body", () => {
  let firm, hook, told, description, startedAt;
  const bodiesOf = (event) => hook.calls.map(({ body }) => body).filter((body) => body.event === event);

  before(async () => {
    const weights = ["CHAT", "DIGITAL_CONNECT", "SMS"].map((name) => ({ channel: `CHANNEL_${name}`, points: 1 }));
    firm = await companyWithClock(LOOPBACK, undefined, { weights });
    hook = await connect(firm, await receiver());
    startedAt = firm.now();
    told = await story(firm, hook);
    description = await (await fetch(`${firm.web}/api/v1/openapi.json`)).json();
  });
  after(cleanUp);

  for (const [event, customer, expectation] of BODIES)
    it(`at ${event}, for the customer "${customer}", names its subject and says what has happened`, () => {
      const { id, number, contact_id, conversation_id } = told[customer];
      const { state = "open", ...particular } = expectation(told);
      const expected = {
        ...{ contact_id, queue_id: firm.support, agent_id: null, support_case: { id, number, state } },
        ...{ change: null, deadline: null, time_in_state_s: null, case: null },
        ...particular,
      };
      const body = bodiesOf(event).find(({ conversation }) => conversation.id === conversation_id);
      assert.ok(body, "no webhook has arrived");
      body.change?.fields.sort();
      assert.deepEqual(Object.fromEntries(Object.keys(expected).map((key) => [key, body[key]])), expected);
    });

  it("at queue names the queue, and no customer", () => {
    const body = bodiesOf("queue").find(({ queue }) => queue.name === "Support");
    const { queue_id, contact_id, support_case, conversation, contact } = body;
    assert.deepEqual(
      [queue_id, contact_id, support_case, conversation, contact],
      [firm.support, null, null, null, null],
    );
  });

  it("has the time of the event, not that of the request", async () => {
    const [pause] = bodiesOf("state_changed").filter(({ change }) => change.new_state === "pending");
    const [passed] = bodiesOf("time_passed");
    assert.equal(Date.parse(passed.occurred_at) - Date.parse(pause.occurred_at), WAIT_S * 1000);
    for (const { body } of hook.calls) assert.ok(Date.parse(body.occurred_at) >= startedAt, body.event);
  });

  it("keeps the customer's outside id, and empty texts, in the released fields", () => {
    const [{ contact, contact_id, conversation }] = bodiesOf("started");
    assert.notEqual(contact.id, contact_id);
    assert.deepEqual([contact.name, contact.phone, conversation.ending], ["Carla", "", ""]);
  });

  it("fits the OpenAPI file with its headers, for every event that the file names", async () => {
    const { components, webhooks } = description;
    const { parameters, requestBody } = webhooks.event.post;
    const named = components.schemas.WebhookEvent.properties.event.examples;
    assert.deepEqual(new Set([...BODIES.map(([event]) => event), "queue"]), new Set(named));
    for (const { headers } of hook.calls)
      for (const { name } of parameters) assert.ok(headers[name.toLowerCase()], name);

    // A field that the file lacks is an error too.
    const close = (_, value) => (value?.type === "object" ? { additionalProperties: false, ...value } : value);
    const schema = JSON.parse(JSON.stringify({ ...requestBody.content["application/json"].schema, components }, close));
    const cwd = folder();
    writeFileSync(join(cwd, "given.json"), JSON.stringify([schema, hook.calls.map(({ body }) => body)]));
    assert.equal(await runTool("python", ["-c", VALIDATE], { cwd }), "");
  });
});
