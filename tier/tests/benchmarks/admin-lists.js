// The time from a click to the rows of each list of the administration, in a large centre.
// Usage: node tests/benchmarks/admin-lists.js [PEOPLE]

import { company, setUp } from "../harness/company.js";
import { addPeople, addQueues, eachOf } from "../harness/people.js";
import { cleanUp, serve, until } from "../harness/processes.js";

const PEOPLE = Number(process.argv[2] ?? 5000);
const QUEUES = 60;
const TEMPLATES = 200;
const RUNS = 7;

async function fillCentre() {
  const server = await serve({ args: ["--web-limits", "user_calls=1000000"] });
  const firm = await company(await setUp(server.web, await server.link()));
  const { admin } = firm;
  const queues = [...(await addQueues(admin, QUEUES - 2)).values()];
  await addPeople(admin, PEOPLE, (at) => [0, 7, 19].map((step) => queues[(at + step) % QUEUES]));
  await eachOf(Array.from({ length: TEMPLATES }), (_, at) =>
    admin.call("templates/save", { template: { name: `Answer ${at}`, texts: [{ text: "Hello {{contact}}" }] } }),
  );
  for (const queue of queues.slice(0, 20)) await firm.app({}, { simplified: { queues: [queue] } });
  await until(async () => (await admin.call("agents")).length === PEOPLE);
  return { admin, queue: queues[0] };
}

/** Runs in the page: goes to an address as a link does, and waits for the first frame with the list. */
async function timeToShow(path) {
  const start = performance.now();
  history.pushState(null, "", path);
  dispatchEvent(new PopStateEvent("popstate"));
  const frame = () => new Promise(requestAnimationFrame);
  while (!document.querySelector("main :is(table, .card.none, .empty)")) await frame();
  await frame();
  return performance.now() - start;
}

try {
  const { admin, queue } = await fillCentre();
  const page = await admin.page("/admin/settings");
  await page.locator("form").first().waitFor();
  const sections = [
    "queues",
    `queues/${queue}`,
    "people",
    "people?search=orders",
    "people?order=queues",
    "touchpoints",
    "templates",
    "bots",
    "hours",
    "failures",
    "audit",
  ];
  console.log(`${PEOPLE} people, ${QUEUES} queues; ms of ${RUNS} runs`);
  console.log("| list | first | median | slowest |\n| --- | --- | --- | --- |");
  for (const section of sections) {
    const address = new URL(`/admin/${section}`, page.url());
    address.searchParams.set("domain", new URL(page.url()).searchParams.get("domain"));
    const times = [];
    while (times.length < RUNS) times.push(Math.round(await page.evaluate(timeToShow, address.href)));
    const sorted = times.toSorted((one, other) => one - other);
    console.log(`| ${section} | ${times[0]} | ${sorted[RUNS >> 1]} | ${sorted.at(-1)} |`);
  }
} finally {
  await cleanUp();
}
