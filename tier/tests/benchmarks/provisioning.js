// The time until an organisation that arrives by SCIM has its teams, desks and queues, while customers keep writing.
// Usage: CENTRALITA=../target/release/centralita node tests/benchmarks/provisioning.js [PEOPLE]

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { availableParallelism } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { identityProvider, mappingsApplied } from "../harness/auth/scim.js";
import { company, PASSWORD, setUp, signIn, user } from "../harness/company.js";
import { assignment } from "../harness/organisation.js";
import { eachOf } from "../harness/people.js";
import { cleanUp, serve, until } from "../harness/processes.js";

const PEOPLE = Number(process.argv[2] ?? 5000);
const TEAM_SIZE = 20;
const TEAMS = Math.ceil(PEOPLE / TEAM_SIZE);
const CUSTOMERS = 5;
/** Each customer writes this often, and gets a reply. */
const WRITES_EVERY_MS = 500;
const WAIT_MAX_S = 1200;

/** Starts conversations that go on until the returned function is called. That gives the time of each delivery. */
async function startLoad(firm) {
  const app = await firm.app({}, firm.offered);
  const times = [];
  let isRunning = true;

  const desks = [];
  const hasText = (text) => (thread) => thread.messages.some((message) => message.text === text);

  /** Starts a customer's conversation, and waits until a desk has it. */
  async function begin(name) {
    const { id: thread } = await app.call("Start", { customer: { id: name, name } });
    await app.call("Send", { thread, id: randomUUID(), text: name });
    const desk = await until(() => desks.find(({ threads }) => threads.some(hasText(name))));
    return { thread, desk, shown: desk.threads.find(hasText(name)) };
  }

  async function converse({ thread, desk, shown }) {
    while (isRunning) {
      const [text, began] = [randomUUID(), performance.now()];
      await app.call("Send", { thread, id: text, text });
      while (isRunning && !hasText(text)(shown)) await sleep(5);
      times.push(performance.now() - began);
      await desk.say(shown.id, "One moment, please");
      await sleep(Math.max(0, began + WRITES_EVERY_MS - performance.now()));
    }
  }

  const customers = [];
  for (let at = 0; at < CUSTOMERS; at++) {
    desks.push(await (await firm.agent(`Agent ${at}`)).desk());
    customers.push(await begin(`Customer ${at}`));
  }
  const conversations = Promise.all(customers.map(converse));
  // A failure is thrown when the load is stopped.
  conversations.catch(() => {});
  return async () => {
    isRunning = false;
    await conversations;
    return times.sort((one, other) => one - other);
  };
}

/** As Entra ID does it: a search before each new user, and one request for each new member. Gives the teams' people. */
async function provision(scim) {
  const teams = Array.from({ length: TEAMS }, () => []);
  await eachOf(Array.from({ length: PEOPLE }), async (_, at) => {
    const userName = `person${at}@example.com`;
    await scim.get("/Users", { filter: `userName eq "${userName}"` });
    teams[at % TEAMS].push(await scim.user(`Person ${at}`, { userName, externalId: randomUUID() }));
  });
  await eachOf(teams, async (people, at) => {
    const group = await scim.group(`Team ${at}`);
    for (const person of people) await scim.join(group, person);
    await scim.group(`Leads ${at}`, [people[0]]);
  });
  return teams;
}

async function checkResult(web, { admin, domain, billing }, teams) {
  const listed = await admin.call("teams");
  assert.equal(listed.filter(({ leads }) => leads.length === 1).length, TEAMS);
  assert.equal(
    listed.reduce((total, { members }) => total + members, 0),
    PEOPLE,
  );
  await until(
    async () => (await admin.call("agents")).filter(({ queues }) => queues.includes(billing)).length === PEOPLE,
  );

  const people = teams[0];
  const { user: lead } = await admin.call("people/get", { id: people[0].id });
  await admin.call("users/save", { user: lead, password: PASSWORD });
  const cookie = await signIn(web, "password", { email: lead.email, password: PASSWORD });
  const { call } = user({ web, cookie }, domain);
  const idsOf = (some) => some.map(({ id }) => id).sort();
  assert.deepEqual(idsOf(await call("people/names")), idsOf(people));
  assert.deepEqual(idsOf(await call("teams")), [lead.team]);
  await assert.rejects(call("people/get", { id: teams[1][0].id }), { status: 403 });

  // The load's conversations are still open, and their agents are in no team.
  const [own, all] = [await call("live"), await admin.call("live")];
  assert.deepEqual([own.conversations.rows.length, all.conversations.rows.length], [0, CUSTOMERS]);
}

try {
  const server = await serve();
  const firm = await company(await setUp(server.web, await server.link()));
  const { admin } = firm;
  const scim = await identityProvider(server.web, admin);
  const agent = assignment("agent", "domains", firm.domain);
  for (const mapping of [
    { group_name: "Team *", assignment: agent, team_position: "member", queues: [firm.billing] },
    { group_name: "Leads *", team_position: "lead" },
  ])
    await admin.call("provisioning/save-mapping", { mapping });

  const stopLoad = await startLoad(firm);
  const began = performance.now();
  const seconds = () => ((performance.now() - began) / 1000).toFixed(1);
  const teams = await provision(scim);
  const sent = seconds();
  const { refused } = await mappingsApplied(admin, WAIT_MAX_S);
  const applied = seconds();
  const times = await stopLoad();
  assert.deepEqual(refused, []);
  await checkResult(server.web, firm, teams);

  const percentile = (share) => Math.round(times[Math.floor((times.length - 1) * share)]);
  const machine = `${server.store.length ? "PostgreSQL" : "SQLite"} and ${availableParallelism()} cores`;
  const load = `${CUSTOMERS} customers each write every ${WRITES_EVERY_MS} ms and get a reply`;
  console.log(`${PEOPLE} people in ${TEAMS} teams, on ${machine}, while ${load}.`);
  console.log("A team lead sees only her own team, its people and their conversations.");
  console.log("| all sent, s | all applied, s | customers' messages | median, ms | 99th percentile, ms |");
  console.log("| --- | --- | --- | --- | --- |");
  console.log(`| ${[sent, applied, times.length, percentile(0.5), percentile(0.99)].join(" | ")} |`);
} finally {
  await cleanUp();
}
