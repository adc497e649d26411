// The server's processor time with 0, 1 and 50 watchers of the live view, in a large centre where customers keep writing.
// Each watcher has a filter of its own. Linux only.
// Usage: node tests/benchmarks/live-view.js [SECONDS] [CONVERSATIONS]

import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { setUp } from "../harness/company.js";
import { cleanUp, serve, until } from "../harness/processes.js";
import { largeCentre, watcher } from "../harness/reports/live.js";

const SECONDS = Number(process.argv[2] ?? 30);
const SIZE = { queues: 60, agents: 500, desks: 24, conversations: Number(process.argv[3] ?? 400) };
const MESSAGES_PER_SECOND = 5;
const ROUNDS = 2;
const TICK_MS = 10;

function processorMs(pid) {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1].split(" ").slice(11, 13);
  return (Number(user) + Number(system)) * TICK_MS;
}

/** Agents answer in turn, so that rows keep changing. */
async function work(desks) {
  const held = desks.flatMap((desk) => desk.work.map(({ id }) => ({ desk, id })));
  const began = performance.now();
  for (let at = 0; at < SECONDS * MESSAGES_PER_SECOND; at++) {
    const { desk, id } = held[at % held.length];
    await desk.say(id, `Answer ${at}`);
    await sleep(began + ((at + 1) * 1000) / MESSAGES_PER_SECOND - performance.now());
  }
}

async function measure(server, centre, count) {
  const wishOf = (at) => ({ list: at ? { queue: centre.queues.at(-at) } : {}, period: ["15", "60", "today"][at % 3] });
  const watchers = Array.from({ length: count }, (_, at) =>
    watcher(server.web, centre.domain, centre.admin, wishOf(at)),
  );
  await until(() => watchers.every(({ news }) => news.length > 1));
  for (const { news } of watchers) news.length = 0;
  const [before, began] = [processorMs(server.child.pid), performance.now()];
  await work(centre.desks);
  const seconds = (performance.now() - began) / 1000;
  const msPerSecond = (processorMs(server.child.pid) - before) / seconds;
  const news = watchers[0]?.news ?? [];
  for (const { close } of watchers) close();
  return { msPerSecond, pictures: news.length / seconds, bytes: JSON.stringify(news).length / seconds };
}

try {
  const server = await serve({ args: ["--web-limits", "user_calls=1000000"] });
  const centre = await largeCentre(await setUp(server.web, await server.link()), SIZE);
  await until(() => centre.desks.some(({ work }) => work.length));
  const runs = new Map([0, 1, 50].map((count) => [count, []]));
  for (let round = 0; round < ROUNDS; round++)
    for (const [count, results] of runs) results.push(await measure(server, centre, count));
  const mean = (count, name) => runs.get(count).reduce((total, one) => total + one[name], 0) / ROUNDS;

  console.log(`${JSON.stringify(SIZE)}, ${MESSAGES_PER_SECOND} messages a second; means of ${ROUNDS} × ${SECONDS} s`);
  console.log(
    "| watchers | processor ms a second | pictures a second | bytes a second to the first |\n| --- | --- | --- | --- |",
  );
  for (const count of runs.keys()) {
    const figures = [
      mean(count, "msPerSecond").toFixed(1),
      mean(count, "pictures").toFixed(2),
      mean(count, "bytes").toFixed(0),
    ];
    console.log(`| ${count} | ${figures.join(" | ")} |`);
  }
  const added = (count) => mean(count, "msPerSecond") - mean(0, "msPerSecond");
  const perPicture = (count) => added(count) / mean(count, "pictures");
  console.log(`50 watchers add ${(added(50) / added(1)).toFixed(2)} times as much as one.`);
  console.log(`For each picture they add ${(perPicture(50) / perPicture(1)).toFixed(2)} times as much.`);
} finally {
  await cleanUp();
}
