// Prints the time and the peak memory of imports of contacts. Linux only.
// Usage: CENTRALITA=../target/release/centralita node tests/benchmarks/import.js [COUNT…]

import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { company, setUp } from "../harness/company.js";
import { fileOf, importCommand, manyContacts, parts } from "../harness/imports.js";
import { cleanUp, serve } from "../harness/processes.js";

const counts = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [10_000, 100_000];

/** The most that a process has held; 0 once it has ended. */
function peakMib(pid) {
  try {
    return Math.round(Number(readFileSync(`/proc/${pid}/status`, "utf8").match(/VmHWM:\s*(\d+)/)[1]) / 1024);
  } catch {
    return 0;
  }
}

async function newCentre() {
  const server = await serve();
  const centre = await company(await setUp(server.web, await server.link()));
  return { ...centre, server, app: await centre.app() };
}

/** Runs some work while a customer writes, and prints its figures. `peak` gives the memory. */
async function measure(label, { app }, work, peak) {
  const { id: thread } = await app.call("Start", { customer: { id: "measured" } });
  let [isDone, longestMs] = [false, 0];
  const writing = (async () => {
    while (!isDone) {
      const sentAt = performance.now();
      await app.call("Send", { thread, id: crypto.randomUUID(), text: "Hello" });
      longestMs = Math.max(longestMs, performance.now() - sentAt);
      await sleep(500);
    }
  })();
  const begunAt = performance.now();
  await work();
  const seconds = ((performance.now() - begunAt) / 1000).toFixed(1);
  isDone = true;
  await writing;
  console.log(
    `${label.padEnd(34)} ${seconds.padStart(7)} s ${String(peak()).padStart(5)} MiB   slowest message ${Math.round(longestMs)} ms`,
  );
}

async function byCommand(count, content) {
  const centre = await newCentre();
  const args = [
    "contacts",
    fileOf(content),
    "--data",
    centre.server.data,
    ...centre.server.store,
    "--domain",
    centre.domain,
  ];
  for (const label of ["command", "command, again"]) {
    let [peak, timer] = [0];
    const watch = ({ child }) => {
      timer = setInterval(() => {
        peak = Math.max(peak, peakMib(child.pid));
      }, 20);
    };
    const work = async () => {
      const { code, output } = await importCommand(args, watch);
      clearInterval(timer);
      if (code !== 0) throw new Error(output);
    };
    await measure(`${count} ${label}`, centre, work, () => peak);
  }
}

async function byCalls(count, content) {
  const centre = await newCentre();
  const peak = () => peakMib(centre.server.child.pid);
  const pass = async (name, more) => {
    for await (const { rows } of parts(centre.admin.call, name, "contacts", content, more))
      if (rows.some((row) => row.outcome !== "new")) throw new Error("a row is not new");
  };
  const preview = () => pass("imports/preview", { count_only: true }).then(() => pass("imports/preview"));
  const download = async () => {
    const lines = (await (await centre.admin.download("contacts")).text()).split("\r\n").length;
    if (lines < count) throw new Error(`the export has ${lines} lines`);
  };
  console.log(`${`${count} server, before`.padEnd(44)} ${String(peak()).padStart(5)} MiB`);
  await measure(`${count} server, preview`, centre, preview, peak);
  await measure(`${count} server, import`, centre, () => pass("imports/apply"), peak);
  await measure(`${count} server, export`, centre, download, peak);
}

for (const count of counts) {
  for (const way of [byCommand, byCalls]) await way(count, manyContacts(count, "c")).finally(cleanUp);
}
