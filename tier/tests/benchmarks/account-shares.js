// Prints an account's median times alone, and while another account compiles flows, has many timers, or plans.
// Usage: node tests/benchmarks/account-shares.js

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { securedCluster } from "../harness/auth/secured-cluster.js";
import { companyWithMailbox } from "../harness/cases/backlog.js";
import { caseOf, DAY_MS } from "../harness/cases/company.js";
import { setUp } from "../harness/company.js";
import { assign, flowOf, step } from "../harness/flows.js";
import { addPeople, eachOf } from "../harness/people.js";
import { cleanUp, until } from "../harness/processes.js";
import { newKey } from "../integrations/rest-api.js";

const [PLANS, FLOWS, TIMERS, SCHEDULES, AGENTS] = [4, 200, 1_500, 3, 500];
const [MESSAGES, REMINDERS, FORECASTS] = [101, 11, 3];
/** The timers of one measurement fall due within this time. */
const SPREAD_MS = 3_000;

const MONDAY_MS = Date.now() + (14 - ((new Date().getUTCDay() + 6) % 7)) * DAY_MS;
const day = (offset) => new Date(MONDAY_MS + offset * DAY_MS).toISOString().slice(0, 10);
const times = (count, make) => Array.from({ length: count }, (_, at) => make(at));
const median = (all) => all.sort((one, other) => one - other)[all.length >> 1];
const finished = ({ admin }, { id }) =>
  until(async () => (await admin.call("planning/jobs/get", { id })).ended_at, 900);

async function medianMs(count, task) {
  const all = [];
  while (all.length < count) {
    const began = performance.now();
    await task();
    all.push(performance.now() - began);
    await sleep(20);
  }
  return median(all);
}

/** Adds cases, and returns a function that puts them on hold until the times that it is given. */
async function casesToHold(firm, count) {
  const ids = [];
  while (ids.length < count) {
    const added = await firm.addCases(
      times(Math.min(50, count - ids.length), (at) => ({ customer: `Customer ${at}` })),
    );
    ids.push(...added.map(({ id }) => id));
  }
  await firm.settle();
  const hold = (timeOf) =>
    eachOf(ids, (id, at) => firm.admin.call("cases/update", { id, update: { state: "on_hold", until: timeOf(at) } }));
  return { ids, hold };
}

async function addHistory({ admin, support }, calls) {
  const hours = times(12, (at) => [`${8 + at}:00`, `${8 + at}:30`]).flat();
  const rows = times(14, (at) => hours.map((time) => `${day(at - 35)} ${time},${calls},300`)).flat();
  const content = Buffer.from(["start,calls,aht", ...rows].join("\n")).toString("base64");
  await admin.call("planning/imports/add", { queue: support, channel: "voice", name: "old.csv", content });
}

/** Measures messages, reminders and forecasts side by side, from a time on. */
async function observer(firm) {
  const app = await firm.app();
  const { id: thread } = await app.call("Start", { customer: { id: "carla", name: "Carla" } });
  const { ids, hold } = await casesToHold(firm, REMINDERS);
  await addHistory(firm, 5);

  async function lateness(id, dueAt) {
    await sleep(dueAt - Date.now());
    while ((await caseOf(firm, id)).state !== "open") await sleep(25);
    return Date.now() - dueAt;
  }

  async function forecast() {
    const { id } = await firm.admin.call("planning/forecasts/make", { week: day(0) });
    while (!(await firm.admin.call("planning/jobs/get", { id })).ended_at) await sleep(10);
  }

  return async (from) => {
    const dueAt = (at) => Math.round(from + (at * SPREAD_MS) / REMINDERS);
    await hold(dueAt);
    await sleep(from - Date.now());
    const figures = await Promise.all([
      medianMs(MESSAGES, () => app.call("Send", { thread, id: randomUUID(), text: "Hello" })),
      Promise.all(ids.map((id, at) => lateness(id, dueAt(at)))).then(median),
      medianMs(FORECASTS, forecast),
    ]);
    return figures;
  };
}

/** Each load begins by the time that it returns, and `isRunning` says whether it still lasts. */
function loadsOf(web, firm) {
  const soon = () => Date.now() + 2_000;
  return {
    async [`${PLANS} plans of ${FLOWS} flows with large patterns`]() {
      const key = await newKey(web, firm);
      const branches = (at) => [{ name: "long", when: `message.matches("\\\\w{150}${at}")` }];
      const steps = (at) => [step("test", "condition", { branches: branches(at) }), assign("end", "Support")];
      const flows = times(FLOWS, (at) => ({ ...flowOf(steps(at)), name: `Flow ${at}` }));
      let isWanted = true;
      async function keepPlanning() {
        while (isWanted) {
          const { status, text } = await key.send("POST", "/configuration/plan", { configuration: { flows } });
          assert.ok([200, 429, 503].includes(status), text);
          if (status !== 200) await sleep(1_000);
        }
      }
      const plans = Promise.all(times(PLANS, keepPlanning));
      const end = () => {
        isWanted = false;
        return plans;
      };
      return { from: soon(), isRunning: () => isWanted, end };
    },

    async [`${TIMERS} reminders at one moment`]() {
      const { ids, hold } = await casesToHold(firm, TIMERS);
      const from = Date.now() + 45_000;
      await hold(() => from);
      const isRunning = async () =>
        (await firm.admin.call("cases", { filter: { states: ["on_hold"] } })).rows.length > 0;
      assert.ok(ids.length === TIMERS && Date.now() < from);
      return { from, isRunning, end: () => until(async () => !(await isRunning()), 300).then(() => firm.settle()) };
    },

    async [`${SCHEDULES} schedules for ${AGENTS} agents`]() {
      const { admin, support } = firm;
      await addPeople(admin, AGENTS, () => [support]);
      await addHistory(firm, 1_000);
      const weeks = times(SCHEDULES, (at) => day(7 * at));
      for (const week of weeks)
        for (const name of ["forecasts/make", "staffing/calculate"])
          await finished(firm, await admin.call(`planning/${name}`, { week }));
      const from = soon();
      const jobs = [];
      for (const week of weeks) {
        const { version } = await admin.call("planning/schedules/changes", { week });
        jobs.push(await admin.call("planning/schedules/generate", { week, version }));
      }
      const isRunning = async () => (await admin.call("planning/jobs")).some(({ ended_at }) => !ended_at);
      return { from, isRunning, end: () => Promise.all(jobs.map((job) => finished(firm, job))) };
    },
  };
}

try {
  const cluster = await securedCluster();
  const { web } = await cluster.tier(["--web-limits", "user_calls=1000000"]);
  const measure = await observer(await companyWithMailbox(await setUp(web, await cluster.link())));
  const neighbour = await companyWithMailbox(await setUp(web, await cluster.link(), "neighbour@example.com"));
  // A cold instance is slow, which would flatter the ratios.
  await measure(Date.now() + 2_000);
  const alone = await measure(Date.now() + 2_000);
  const cells = (figures) => figures.map((ms, at) => `${ms.toFixed(1)} (${(ms / alone[at]).toFixed(2)})`).join(" | ");
  console.log(
    "| The other account's load | Message, ms | Reminder late by, ms | Forecast, ms | Load outlasted these |",
  );
  console.log(`| --- | --- | --- | --- | --- |\n| None | ${cells(alone)} | |`);
  for (const [name, begin] of Object.entries(loadsOf(web, neighbour))) {
    const { from, isRunning, end } = await begin();
    console.log(`| ${name} | ${cells(await measure(from))} | ${(await isRunning()) ? "Yes" : "No"} |`);
    await end();
  }
} finally {
  await cleanUp();
}
