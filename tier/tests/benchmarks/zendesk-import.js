// Prints the time and the peak memory of imports of N and 10 N tickets from the stand-in for Zendesk, and the delay of
// live messages before and during each. Linux only.
// Usage: CENTRALITA=../target/release/centralita node tests/benchmarks/zendesk-import.js [N]

import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { simulatedMailbox } from "../harness/cases/company.js";
import { company, setUp } from "../harness/company.js";
import { cleanUp, folder, serve } from "../harness/processes.js";
import { zendeskExport } from "../harness/zendesk-export/index.js";
import { startImport } from "../harness/zendesk-import.js";
import { newKey } from "../integrations/rest-api.js";

/** The importer holds up to two pages of 1,000 tickets, so a smaller import has not reached its usual memory. */
const smaller = Number(process.argv[2] ?? 3000);
const USUAL_MESSAGES = 60;
const PAUSE_MS = 250;

/** The most that a process has held; 0 once it has ended. */
function peakMib(pid) {
  try {
    return Number(readFileSync(`/proc/${pid}/status`, "utf8").match(/VmHWM:\s*(\d+)/)[1]) / 1024;
  } catch {
    return 0;
  }
}

/** The median and the 95th percentile of the time for which a customer waits until a message is stored. */
async function delays(app, goesOn) {
  const times = [];
  let thread;
  while (goesOn(times.length)) {
    // One customer may write only so much.
    if (times.length % 20 === 0) thread = (await app.call("Start", { customer: { id: randomUUID() } })).id;
    const sentAt = performance.now();
    await app.call("Send", { thread, id: randomUUID(), text: "Hello" });
    times.push(performance.now() - sentAt);
    await sleep(PAUSE_MS);
  }
  times.sort((one, other) => one - other);
  return [0.5, 0.95].map((share) => times[Math.floor(times.length * share)]);
}

async function measure(tickets) {
  const server = await serve();
  const firm = await company(await setUp(server.web, await server.link()));
  await simulatedMailbox(firm);
  const [app, { secret }] = [await firm.app(), await newKey(server.web, firm)];
  const zendesk = await zendeskExport({ tickets, limits: { exports: Number.POSITIVE_INFINITY } });
  // A cold instance is slow, which would flatter the ratio.
  await delays(app, (count) => count < 10);
  const usual = await delays(app, (count) => count < USUAL_MESSAGES);

  const credentials = { ZENDESK_ACCESS_TOKEN: zendesk.credentials.token };
  const begunAt = performance.now();
  const running = startImport({ address: zendesk.url, url: server.web, key: secret, state: folder(), credentials });
  let [memory, seconds] = [0, undefined];
  const timer = setInterval(() => {
    memory = Math.max(memory, peakMib(running.child.pid));
  }, 50);
  running.result.then(() => {
    seconds = (performance.now() - begunAt) / 1000;
    clearInterval(timer);
  });
  const during = await delays(app, () => seconds === undefined);
  const { code, output } = await running.result;
  if (code !== 0) throw new Error(output);

  const counted = Object.entries(zendesk.seen.paths).filter(([path]) => path.startsWith("/api/"));
  const requests = counted.reduce((sum, [, count]) => sum + count, 0);
  const compared = during.map(
    (ms, at) => `${usual[at].toFixed(1)} and ${ms.toFixed(1)} (${(ms / usual[at]).toFixed(2)})`,
  );
  const cells = [tickets, seconds.toFixed(1), memory.toFixed(0), (requests / tickets).toFixed(3), ...compared];
  console.log(`| ${cells.join(" | ")} |`);
  return { seconds, memory };
}

console.log(
  "| tickets | time, s | importer's memory, MiB | requests for each ticket | median message before and during, ms | 95th percentile, ms |",
);
console.log("| --- | --- | --- | --- | --- | --- |");
const small = await measure(smaller).finally(cleanUp);
const large = await measure(10 * smaller).finally(cleanUp);
const ratio = (name) => (large[name] / small[name]).toFixed(2);
console.log(`\nTen times the tickets take ${ratio("seconds")} times as long, and ${ratio("memory")} times the memory.`);
