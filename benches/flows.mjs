// The time from a customer's message to its flow's reply, beside that of a message without a flow. See README.md.

import { Agent, request } from "node:http";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const { values: options } = parseArgs({
  options: {
    binary: { type: "string", default: fileURLToPath(new URL("../target/release/centralita", import.meta.url)) },
    rate: { type: "string", default: "200" },
    seconds: { type: "string", default: "20" },
    postgres: { type: "boolean", default: false },
  },
});
// The harness reads it as it loads.
process.env.CENTRALITA = resolve(options.binary);
const { company, setUp, socket } = await import("../tier/tests/harness/company.js");
const { flowOf, publish, step } = await import("../tier/tests/harness/flows.js");
const { cleanUp, postgres, SQLITE, serve, until } = await import("../tier/tests/harness/processes.js");

/** Of each visitor; the first begins its conversation. */
const MESSAGES = 5;
const range = (length) => [...Array(length).keys()];
/** Idle connections are dropped before the server closes them, so that no request races with that close. */
const agent = new Agent({ keepAlive: true, timeout: 30_000 });

const question = { text: "And then? {message}", expects: "number", variable: "n" };
const branches = [{ name: "large", when: 'vars.n > 2 && message.plain().contains("x")' }];
const QUESTIONS = [
  step("ask", "question", question, { answered: "which", invalid: "ask", timeout: "end" }),
  step("which", "condition", { branches }, { large: "end", otherwise: "ask" }),
  step("end", "close"),
];
const BOT = [
  step("bot", "bot", { bot: "Ada" }, { solved: "end", hand_over: "end", silence: "end" }),
  step("end", "close"),
];
const ANSWERS = [
  { name: "Hours", text: "At ten", examples: ["when are you open", "opening hours", "are you open today"] },
  { name: "Returns", text: "In 30 days", examples: ["can I return it", "I want a refund", "send it back"] },
];

/** `reply` is the author whose message ends a wait. */
async function visitorAt(chat, number, reply, times) {
  const headers = { "x-forwarded-for": `10.0.${number >> 8}.${number % 256}` };
  const { ticket } = await chat.visitor(undefined, headers);
  const dues = [];
  let isOpen = false;
  socket(
    `${chat.url}/socket`,
    headers,
    () => [{ ticket }],
    ({ messages = [] }) => {
      isOpen = true;
      // A bot answers at once all that came while it was asked.
      for (const { author, name } of messages)
        if (author === reply)
          times.push(...dues.splice(0, name ? dues.length : 1).map((due) => performance.now() - due));
    },
  );
  await until(() => isOpen);
  const all = { ...headers, authorization: `Bearer ${ticket}`, origin: new URL(chat.url).origin };
  /** A new conversation that is refused comes again, and its time runs on. */
  function send(body) {
    request(`${chat.url}/send`, { method: "POST", headers: all, agent }, (response) => {
      response.resume();
      if (response.statusCode === 503) setTimeout(send, 2000, body);
    }).end(body);
  }
  return (id, text, due) => {
    dues.push(due);
    send(JSON.stringify({ id, text }));
  };
}

/** Each message keeps its schedule, and its time counts from there. Returns the median. */
async function measure(what, chat, reply, text) {
  const [count, times, visitors] = [options.rate * options.seconds, [], []];
  for (const number of range(count / MESSAGES)) visitors.push(visitorAt(chat, number, reply, times));
  const senders = await Promise.all(visitors);
  const began = performance.now();
  // A hundred visitors talk at a time, so new conversations begin throughout.
  const order = range(count).map((at) => Math.floor(at / (100 * MESSAGES)) * 100 + (at % 100));
  for (const [at, number] of order.entries()) {
    const due = began + (at * 1000) / Number(options.rate);
    await sleep(Math.max(0, due - performance.now()));
    senders[number % senders.length](`${at}`, text, Math.min(due, performance.now()));
  }
  await until(() => times.length === count, 300);
  times.sort((one, other) => one - other);
  const [median, p99] = [0.5, 0.99].map((share) => times[Math.ceil(share * count) - 1]);
  console.log(`${what}: median ${median.toFixed(1)} ms, p99 ${p99.toFixed(1)} ms`);
  return median;
}

/** The test chat's time for many steps, less its time for none of them. */
async function measureSteps({ admin }) {
  const [STEPS, ROUNDS, CALLS] = [48, 20, 30];
  const ask = step("ask", "question", { text: "?", variable: "n", expects: "number" }, { answered: "0" });
  for (const [kind, settings, exit] of [
    ["set", { field: "m", value: "Order {vars.n}" }, "next"],
    ["condition", { branches }, "otherwise"],
  ]) {
    const chain = range(STEPS).map((at) =>
      step(`${at}`, kind, settings, { [exit]: at + 1 < STEPS ? `${at + 1}` : "ask" }),
    );
    const time = async (rounds) => {
      const input = { flow: flowOf([ask, ...chain]), case: { inputs: range(rounds + 1).map(() => ({ says: "7" })) } };
      const times = [];
      for (const _ of range(CALLS)) {
        const began = performance.now();
        await admin.call("flows/try", input);
        times.push(performance.now() - began);
      }
      return times.sort((one, other) => one - other)[CALLS / 2];
    };
    const us = (1000 * ((await time(ROUNDS)) - (await time(0)))) / (STEPS * ROUNDS);
    console.log(`a step ${kind}: ${us.toFixed(1)} µs`);
  }
}

try {
  const store = options.postgres ? ["--store", (await postgres()).url] : SQLITE;
  const server = await serve({ store, args: ["--web-proxies", "127.0.0.1"] });
  const firm = await company(await setUp(server.web, await server.link()));
  await firm.admin.call("bots/save", { bot: { name: "Ada", answers: ANSWERS } });
  const chatWith = async (steps) =>
    firm.chat({ chats_per_minute: 100_000, flow: steps ? await publish(firm, flowOf(steps)) : "" });
  await measureSteps(firm);
  const plain = await measure("no flow, the visitor's own message back", await chatWith(), "customer", "1");
  for (const [what, steps, text] of [
    ["a question and a condition", QUESTIONS, "1"],
    ["the built-in bot", BOT, "when are you open"],
  ]) {
    const median = await measure(what, await chatWith(steps), "bot", text);
    console.log(`  ${(median / plain).toFixed(1)} times that without a flow`);
  }
} finally {
  agent.destroy();
  await cleanUp();
}
