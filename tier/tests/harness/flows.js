// Flows for tests, and customers who go through them.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { socket } from "./company.js";
import { until } from "./processes.js";

export const step = (name, kind, settings = {}, exits = {}) => ({ name, kind, ...settings, exits });
export const say = (name, text, next) => step(name, "message", { text }, { next });
export const assign = (name, queue, more, exits) => step(name, "assign", { queues: [queue], ...more }, exits);

/** It starts with its first step. */
export const flowOf = (steps, more) => ({
  name: randomUUID(),
  fallback_queue: "Support",
  start: steps[0].name,
  steps,
  ...more,
});

/** Saves and publishes a new flow, or the next version of one. Returns its id. */
export async function publish({ admin }, flow, id = "") {
  const revision = id ? (await admin.call("flows/get", { id })).revision : 0;
  const saved = await admin.call("flows/save", { id, revision, flow });
  const { review, number } = await admin.call("flows/publish", saved);
  assert.ok(number, JSON.stringify(review));
  return saved.id;
}

/** The run of a conversation, once it has ended. */
export const endedRun = ({ admin }, id) =>
  until(async () => {
    const run = await admin.call("conversations/run", { id });
    return run.outcome && run;
  });

/** A run's way, as `step>exit` in a line. */
export const pathOf = ({ path }) => path.map(({ step, exit }) => (exit ? `${step}>${exit}` : step)).join(" ");

/** A visitor without a browser, at `firm.chat({ flow })`. */
export async function chatVisitor(chat, identity) {
  const { ticket, call } = await chat.visitor(identity);
  const messages = [];
  let [thread, heard] = ["", 0];
  const greet = () => [{ ticket, thread, after: messages.at(-1)?.number ?? 0 }];
  socket(`${chat.url}/socket`, {}, greet, (news) => {
    thread = news.thread;
    messages.push(...(news.messages ?? []));
  });
  const ofBots = () => messages.filter(({ author }) => author === "bot");
  const visitor = {
    messages,
    call,
    /** It waits for the rate of new chats, as the widget does: all tests come from one address. */
    write(text, more) {
      const message = { id: randomUUID(), text, ...more };
      return until(() => call("send", message).catch((error) => (error.status === 429 ? null : Promise.reject(error))));
    },
    /** The next message of the flow or its bot. */
    hear: () => until(() => ofBots()[heard]).finally(() => heard++),
    /** The text of the answer to a message. */
    ask: (text, more) => visitor.write(text, more).then(async () => (await visitor.hear()).text),
    conversation: () => until(() => messages.at(-1)?.conversation),
  };
  return visitor;
}
