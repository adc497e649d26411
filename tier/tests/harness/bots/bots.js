// Bots for tests, their servers, and a flow around one.

import { randomUUID } from "node:crypto";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { assign, flowOf, publish, step } from "../flows.js";
import { listen } from "../processes.js";

export const ANSWERS = [
  { name: "Hours", text: "From 9 to 19.", examples: ["when do you open", "opening hours", "are you open on Sundays"] },
  { name: "Returns", text: "Within 30 days.", examples: ["return my order", "how do returns work", "it does not fit"] },
  { name: "Repairs", text: "Bring it in.", examples: ["repair my bicycle", "I have a puncture", "it does not fit"] },
  // biome-ignore lint/suspicious/noThenProperty: it is no function, so nothing awaits it
  { name: "Thanks", text: "Goodbye!", examples: ["thank you", "thanks, that is all"], then: "close" },
];

/** Saves a new bot. Its `change` saves other settings, and its `summary` reads its row of the list. */
export async function newBot({ admin }, settings = {}, { key, ...more } = {}) {
  const name = randomUUID();
  const { id, secret } = await admin.call("bots/save", { bot: { name, settings, ...more }, key });
  return {
    id,
    name,
    secret,
    ask: (text, turn) => admin.call("bots/ask", { id, text, ...turn }),
    summary: async () => (await admin.call("bots")).find((one) => one.id === id),
    async change(changed, request) {
      const bot = await admin.call("bots/get", { id });
      return admin.call("bots/save", { bot: { ...bot, settings: { ...bot.settings, ...changed } }, ...request });
    },
  };
}

/** A server that keeps its requests. `answer` gives JSON, `{ status, body, headers }`, or nothing for silence. */
export async function botServer(answer) {
  const server = { answer, requests: [] };
  const port = await listen(
    createServer(async (request, response) => {
      const raw = await text(request);
      const kept = { path: request.url, headers: request.headers, raw, json: JSON.parse(raw) };
      server.requests.push(kept);
      const answered = await server.answer(kept.json, kept);
      if (!answered) return;
      const { status, body, headers } = answered.status ? answered : { status: 200, body: answered };
      response.writeHead(status, headers).end(typeof body === "string" ? body : JSON.stringify(body));
    }),
  );
  return Object.assign(server, { url: `http://127.0.0.1:${port}` });
}

/** A chat whose flow is this bot, with a step behind each exit. */
export async function chatWith(firm, bot) {
  const exits = { solved: "done", hand_over: "person", silence: "done", error: "rescue" };
  const steps = [
    step("bot", "bot", { bot: bot.name, pause_s: 0 }, exits),
    step("done", "close"),
    assign("person", "Support"),
    assign("rescue", "Support"),
  ];
  return firm.chat({ flow: await publish(firm, flowOf(steps)) });
}
