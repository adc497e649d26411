// The time in which signed WhatsApp webhooks are answered, and the wait of a message behind them. See README.md.

import { randomUUID } from "node:crypto";
import { Agent, request } from "node:http";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const { values: options } = parseArgs({
  options: {
    binary: { type: "string", default: fileURLToPath(new URL("../target/release/centralita", import.meta.url)) },
    rate: { type: "string", default: "200" },
    seconds: { type: "string", default: "30" },
    postgres: { type: "boolean", default: false },
  },
});
// The harness reads it as it loads.
process.env.CENTRALITA = resolve(options.binary);
const { company, setUp } = await import("../tier/tests/harness/company.js");
const { whatsappLine } = await import("../tier/tests/harness/messaging/meta.js");
const { cleanUp, postgres, SQLITE, serve, until } = await import("../tier/tests/harness/processes.js");
const { digits, LOOPBACK, newNumber } = await import("../tier/tests/harness/messaging/mock-provider.js");

const CUSTOMERS = 1000;
const BATCHES = 20;
const BATCH = 1000;
const PATIENCE_S = 600;
const STORED = [200];
/** After a number of unsigned webhooks, their address gets 429. */
const REFUSED = [401, 429];
const TEXT = "My order has not come yet, although it was promised for Friday. Where is it?";
const range = (length) => [...Array(length).keys()];
/** Idle connections are dropped before the server closes them, so that no request races with that close. */
const agent = new Agent({ keepAlive: true, timeout: 30_000 });
const customers = range(CUSTOMERS).map(() => ({ number: newNumber(), user_id: `US.${digits()}` }));

/** The milliseconds from a time until the end of the answer. */
const post = ({ url, body, headers }, statuses, since = performance.now()) =>
  new Promise((done, fail) => {
    const take = (response) => {
      if (!statuses.includes(response.statusCode)) return fail(new Error(`the webhook answers ${response.statusCode}`));
      response.resume().on("end", () => done(performance.now() - since));
    };
    request(url, { method: "POST", headers, agent }, take).on("error", fail).end(body);
  });

function report(what, times) {
  const sorted = times.toSorted((one, other) => one - other);
  const [median, p99] = [0.5, 0.99].map((share) => sorted[Math.ceil(share * sorted.length) - 1].toFixed(1));
  console.log(`${what}: median ${median} ms, p99 ${p99} ms`);
}

/** The seconds until a last message has its conversation in the inbox. */
async function catchUp(line, reader) {
  const [began, name] = [performance.now(), randomUUID().replaceAll("-", "")];
  await post(line.message({ number: newNumber(), name }, "Last"), STORED);
  const isListed = async () => (await reader.call("conversations/inbox", { filter: { search: name } })).count;
  await until(async () => (await isListed()) || sleep(200), PATIENCE_S);
  return (performance.now() - began) / 1000;
}

/** Each request keeps its schedule, and its time counts from there. */
async function atRate(requests, statuses) {
  const [began, answers] = [performance.now(), []];
  for (const [at, one] of requests.entries()) {
    const due = began + (at * 1000) / Number(options.rate);
    await sleep(Math.max(0, due - performance.now()));
    answers.push(post(one, statuses, Math.min(due, performance.now())));
  }
  return Promise.all(answers);
}

async function measureRate(line, reader) {
  const requests = range(options.rate * options.seconds).map((at) => line.message(customers[at % CUSTOMERS], TEXT));
  const forged = requests.slice(0, 1000).map((one) => ({ ...one, headers: {} }));
  report(`refused, and so not stored, at ${options.rate} a second`, await atRate(forged, REFUSED));
  report(`${requests.length} webhooks at ${options.rate} a second`, await atRate(requests, STORED));
  console.log(`a next message is in the inbox after ${(await catchUp(line, reader)).toFixed(1)} s`);
}

/** Each comes while those before it are still worked on. */
async function measureBatches(line, reader) {
  const batches = range(BATCHES).map(() =>
    line.batch(range(BATCH).map((at) => line.written(customers[at % CUSTOMERS], TEXT))),
  );
  const times = [];
  for (const batch of batches) times.push(await post(batch, STORED).finally(() => sleep(1000)));
  report(
    `${BATCHES} batches of ${BATCH} updates, ${Math.round(batches[0].body.length / 1000)} kB, one a second`,
    times,
  );
  console.log(`a next message is in the inbox after ${(await catchUp(line, reader)).toFixed(1)} s`);
}

try {
  const store = options.postgres ? ["--store", (await postgres()).url] : SQLITE;
  const server = await serve({ store, args: LOOPBACK });
  const firm = await company(await setUp(server.web, await server.link()));
  const [line, reader] = [
    await whatsappLine(firm, { mode: { simplified: { queues: [firm.support] } } }),
    await firm.agent("Ana"),
  ];
  await measureRate(line, reader);
  await measureBatches(line, reader);
} finally {
  agent.destroy();
  await cleanUp();
}
