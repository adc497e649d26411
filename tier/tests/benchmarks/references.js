// The time that the catalogue takes to find what uses a queue, and what is broken, in a large workspace.
// Usage: node tests/benchmarks/references.js

import { KINDS } from "../admin/catalogue-kinds.js";
import { company, setUp } from "../harness/company.js";
import { addPeople, eachOf } from "../harness/people.js";
import { cleanUp, serve } from "../harness/processes.js";

const [QUEUES, PEOPLE, RUNS] = [300, 5_000, 7];
const USERS = { flow: 200, rule: 100, group_mapping: 1_000 };

try {
  const server = await serve({ args: ["--web-limits", "user_calls=1000000"] });
  const firm = await company(await setUp(server.web, await server.link()));
  const { admin } = firm;
  const queues = [];
  while (queues.length < QUEUES - 2) {
    const name = `Queue ${queues.length}`;
    queues.push({ name, id: await KINDS.queue.create(firm, name, {}) });
  }
  const queueAt = (at) => queues[at % queues.length];
  await addPeople(admin, PEOPLE, (at) => [0, 7, 19].map((step) => queueAt(at + step).id));
  for (const [kind, length] of Object.entries(USERS))
    await eachOf(Array.from({ length }), (_, at) => KINDS[kind].create(firm, `Thing ${at}`, { queue: queueAt(at) }));

  console.log("| request | first | median | slowest |\n| --- | --- | --- | --- |");
  for (const [name, input] of [
    ["references/used-by", { things: [{ kind: "queue", id: queues[0].id }] }],
    ["references/broken", {}],
  ]) {
    const times = [];
    while (times.length < RUNS) {
      const start = performance.now();
      await admin.call(name, input);
      times.push(Math.round(performance.now() - start));
    }
    const sorted = times.toSorted((one, other) => one - other);
    console.log(`| ${name} | ${times[0]} | ${sorted[RUNS >> 1]} | ${sorted.at(-1)} |`);
  }
} finally {
  await cleanUp();
}
