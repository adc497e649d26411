// What an agent's Cases screen costs as other people's cases grow, on PostgreSQL.
// Usage: node tests/benchmarks/case-growth.js [FEW [MANY]]

import { growingCentre } from "../harness/cases/growth.js";
import { cleanUp } from "../harness/processes.js";

const SIZES = [process.argv[2] ?? 100_000, process.argv[3] ?? 5_000_000].map(Number);
const RUNS = 101;

async function medianMs(request) {
  const times = [];
  while (times.length < RUNS) {
    const start = performance.now();
    await request();
    times.push(performance.now() - start);
  }
  return times.sort((one, other) => one - other)[RUNS >> 1];
}

try {
  const { growTo, buffersOf, requests } = await growingCentre();
  const costs = new Map(Object.keys(requests).map((name) => [name, []]));
  for (const size of SIZES) {
    await growTo(size);
    for (const [name, request] of Object.entries(requests))
      costs.get(name).push({ ms: await medianMs(request), buffers: await buffersOf(request) });
  }
  console.log(`| Request | ms at ${SIZES.join(" | ms at ")} | Ratio | Buffers |\n| --- | --- | --- | --- | --- |`);
  for (const [name, [few, many]] of costs) {
    const times = [few.ms, many.ms, many.ms / few.ms].map((figure) => figure.toFixed(1));
    console.log(`| ${name} | ${times.join(" | ")} | ${few.buffers}, ${many.buffers} |`);
  }
} finally {
  await cleanUp();
}
