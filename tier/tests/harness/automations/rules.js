// Connections, rules and their log, for tests. The server needs `LOOPBACK` to reach the stand-ins.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { company } from "../company.js";
import { until } from "../processes.js";

export { LOOPBACK } from "../messaging/mock-provider.js";

/** Only the tests of rate limits wait for a service's default rate. They pass `per_minute: null`. */
const HIGH_RATE = { per_minute: 60_000 };

/** Saves a stand-in's connection. The stand-in gets its `id` and `name`, and `save`, which changes it. */
export async function connect({ admin }, mockMessagingProvider, options = {}) {
  const { name = randomUUID(), form = mockMessagingProvider.connection, shows_records = false, ...more } = options;
  const save = (changed, credentials = form.credentials) =>
    admin.call("connections/save", {
      id: mockMessagingProvider.id,
      name,
      service: form.service,
      shows_records,
      settings: { ...HIGH_RATE, ...form.settings, ...more, ...changed },
      credentials,
    });
  const { id, signing_secret: signingSecret } = await save();
  return Object.assign(mockMessagingProvider, { id, name, signingSecret, save });
}

/** An action through a stand-in's connection. */
export const action = (kind, { id }, settings) => ({ kind, connection: id, ...settings });

/** Saves an enabled rule, and gives its id. `trigger` is a word, or a trigger with settings. */
export async function saveRule({ admin }, trigger, actions, { name = randomUUID(), condition = "", ...more } = {}) {
  const rule = { name, trigger: typeof trigger === "string" ? { kind: trigger } : trigger, condition, actions };
  const { id, problems } = await admin.call("rules/save", { rule, is_enabled: true, is_manual: false, ...more });
  assert.deepEqual(problems, []);
  return id;
}

/** The log's newest runs, oldest first. */
export const runsOf = async ({ admin }, filter = {}) => (await admin.call("rules/log", filter)).rows.toReversed();

/** The same, once there are so many and none of them waits. */
export const settledRuns = (firm, filter, count = 1) =>
  until(async () => {
    const runs = await runsOf(firm, filter);
    return runs.length >= count && runs.every(({ state }) => state !== "waiting") && runs;
  });

/** A run's action runs, each as its state and the cause of its last error. */
export const outcomes = ({ deeds }) =>
  deeds.map(({ state, cause }) => (state === "done" ? state : `${state}: ${cause}`));

/** A company with an app, whose customers wait in the queue Support. */
export async function companyWithApp(account, appSettings) {
  const weights = ["CHAT", "DIGITAL_CONNECT", "SMS"].map((name) => ({ channel: `CHANNEL_${name}`, points: 1 }));
  const firm = await company(account, { weights });
  const app = await firm.app(appSettings, firm.offered);
  const runOf = async (id) => (await runsOf(firm, { id }))[0];

  /** A customer writes. Gives the conversation's row in the live view. */
  async function talk(text = "Hello", { customer, ...more } = {}) {
    const { id: thread } = await app.call("Start", { customer: { id: randomUUID(), ...customer }, ...more });
    await app.call("Send", { thread, id: randomUUID(), text });
    return until(async () => (await firm.live()).find((row) => row.thread === thread && row.routing));
  }

  /** Runs these actions manually for a conversation, and gives the run's id. */
  async function begin({ id }, ...actions) {
    const rule = await saveRule(firm, "manual", actions, { is_manual: true });
    return (await firm.admin.call("conversations/run-rule", { conversation: id, rule })).id;
  }

  const settled = async (id) => (await settledRuns(firm, { id }))[0];
  return Object.assign(firm, {
    ...{ shop: app, talk, begin, runOf, settled },
    run: (conversation, ...actions) => begin(conversation, ...actions).then(settled),
    connection: async ({ id }) => (await firm.admin.call("connections")).connections.find((one) => one.id === id),
  });
}
