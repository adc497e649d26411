// Sends each parser seeded inputs of the greatest size, and prints the slowest answers and the instance's peak memory.
// Usage: node tests/benchmarks/growth.js [SEEDS] [PARSER]

import { readFileSync } from "node:fs";
import { company, setUp } from "../harness/company.js";
import { cleanUp } from "../harness/processes.js";
import { parsers, randomOf, serveWithin2Gib } from "../limits/growing-inputs.js";

const [SEEDS, ONLY] = [Number(process.argv[2] ?? 200), process.argv[3] ?? ""];

const peakMib = ({ child }) => readFileSync(`/proc/${child.pid}/status`, "utf8").match(/VmHWM:\s+(\d+)/)[1] >> 10;
const slowest = (runs) => runs.reduce((one, other) => (other.ms > one.ms ? other : one), { ms: 0, seed: "–" });
const shown = ({ ms, seed }) => `${ms.toFixed(0)} (${seed})`;

try {
  const server = await serveWithin2Gib();
  const firm = await company(await setUp(server.web, await server.link()));
  console.log("| Input | Refused | Slowest refusal, ms (seed) | Slowest answer, ms (seed) | Peak memory so far, MiB |");
  console.log("| --- | ---: | ---: | ---: | ---: |");
  for (const [name, send] of Object.entries(await parsers(server.web, firm)).filter(([name]) => name.includes(ONLY))) {
    const [answered, refused] = [[], []];
    for (let seed = 1; seed <= SEEDS; seed++) {
      const began = performance.now();
      const list = await send(randomOf(seed)).then(
        () => answered,
        (error) =>
          error.status < 500 ? refused : Promise.reject(new Error(`${name}, seed ${seed}`, { cause: error })),
      );
      list.push({ seed, ms: performance.now() - began });
    }
    console.log(
      `| ${name} | ${refused.length} | ${shown(slowest(refused))} | ${shown(slowest(answered))} | ${peakMib(server)} |`,
    );
  }
} finally {
  await cleanUp();
}
