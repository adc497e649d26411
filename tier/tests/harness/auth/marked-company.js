// A company whose team South has marked data of every kind, and the inputs that name it.

import { addPicture, publish } from "../../knowledge/library.js";
import { company } from "../company.js";
import { withOrganisation } from "../organisation.js";
import { until } from "../processes.js";
import { QUESTIONS } from "../reports/quality-reviews.js";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const dateOf = (ms) => new Date(ms).toISOString().slice(0, 10);
const [WORK, CUSTOMER, COLLEAGUE, SETUP] = ["Zanzibar", "Xenophon", "Bartholomew", "Quagga"];

/** South has the queue Support. North and the queue Billing have nothing, so any work in an answer is another's. */
export async function markedCompany(account) {
  const firm = withOrganisation(account, await company(account));
  const { call } = firm.admin;
  const idOf = async (name, input) => (await call(name, input)).id;
  const ben = await firm.agent(COLLEAGUE);
  const [north, south] = [await firm.team("North"), await firm.team(`South ${SETUP}`, [ben])];

  await call("settings/save", { settings: { tags: [SETUP, "VIP"] } });
  await call("statuses/save", { statuses: [{ name: SETUP }] });
  await call("templates/save", { template: { name: SETUP, texts: [{ text: SETUP }] } });
  await call("cases/save-view", { view: { name: SETUP, is_shared: true } });
  const scorecard = await idOf("quality/scorecards/save", { scorecard: { name: SETUP, questions: QUESTIONS } });
  const category = await idOf("knowledge/categories/save", { name: SETUP });
  const article = await publish(firm.admin, { title: SETUP, body: SETUP, audience: "staff", category });
  const picture = await addPicture(firm.admin, article.id);
  await publish(firm.admin, { id: article.id, title: SETUP, body: `${SETUP} ![A map](picture:${picture})` });
  const link = await idOf("wallboard-links/create", { name: WORK, view: { teams: [south] } });

  const [desk, app] = [await ben.desk(), await firm.app({}, firm.offered)];
  async function begin(name) {
    await app.begin(name, `My password is ${WORK}`);
    const one = await until(() => desk.work.find((one) => one.name === name));
    await desk.say(one.id, WORK);
    await ben.call("cases/update", { id: one.case_id, update: { subject: WORK } });
    await ben.call("cases/save-draft", { id: one.case_id, draft: { text: WORK } });
    return { ...one, number: (await call("cases/get", { id: one.case_id })).number };
  }
  const ended = await begin(`${CUSTOMER} Past`);
  await desk.command("EndContact", { conversation: ended.routing });
  await desk.command("Complete", { conversation: ended.routing, disposition: "Solved" });
  const live = await begin(`${CUSTOMER} Present`);
  const employer = await idOf("companies/save", { company: { name: `${CUSTOMER} Ltd` } });
  await call("contacts/set-company", { id: live.root, company: employer });
  await firm.settle();
  const review = await idOf("quality/reviews/add", { conversation: ended.id, scorecard });

  const [today, now] = [dateOf(Date.now()), Date.now()];
  const week = dateOf(now + (14 - ((new Date(now).getUTCDay() + 6) % 7)) * DAY_MS);
  const period = { start: Date.parse(week) + 9 * HOUR_MS, end: Date.parse(week) + 17 * HOUR_MS };
  await call("planning/schedules/save", { week, agent: ben.agent, shifts: [{ period }] });
  await call("planning/schedules/publish", {
    week,
    version: (await call("planning/schedules/changes", { week })).version,
  });
  const dates = { first_day: week, last_day: week };
  const leave = (await ben.call("my-week/ask-leave", { dates, note: WORK })).id;
  await call("planning/marked-days/save", { day: week, queue: firm.support, kind: "closed", name: WORK });
  await firm.settle();

  const states = ["open", "solved", "closed"];
  const days = { from: dateOf(now - DAY_MS), to: dateOf(now + DAY_MS), zone: "UTC" };
  const report = (grouping) => ({ data_set: "legs", measures: ["answered"], groupings: [grouping] });
  const inputs = [
    {},
    ...[live, ended].flatMap((one) => [
      { id: one.id, conversation: one.id, number: 1, text: "Note", note: true, add: ["VIP"], days: 1 },
      { id: "reply", conversation: one.id, text: "Reply", scorecard, language: "en" },
      { id: one.case_id, into: one.case_id, other: one.case_id, update: { priority: 9 }, is_following: true },
      { number: one.number, filter: { search: `${one.number}` }, filters: [{ search: `${one.number}`, states }] },
      { id: one.root, name: "Changed", filter: { contact: one.root, states } },
    ]),
    { id: ben.id, user: ben.id, people: [ben.id], team: north, phone: "201" },
    { id: south, team: south, week, filter: { team: south, teams: [south], agent: ben.agent, owners: [ben.agent] } },
    { id: employer, company: employer, filter: { company: employer, states } },
    ...[CUSTOMER, COLLEAGUE, WORK, SETUP]
      .map((mark) => mark.slice(0, -1))
      .map((search) => ({ search, query: search, text: search, question: search, filter: { search } })),
    ...[review, link, scorecard, ben.agent].map((id) => ({ id })),
    { id: article.id, language: "en" },
    { id: leave, agent: ben.agent },
    { conversation: live.routing },
    { conversation: live.routing, priority: 9 },
    { conversation: live.routing, target: { queue: firm.billing } },
    { agent: ben.agent, week, date: week, leave: { dates } },
    { agent: ben.agent, intent: { draining: {} } },
    { agent: ben.agent, queues: [firm.billing] },
    { queue: firm.support, paused: true, week, first_day: week, channel: "chat", touchpoint: app.touchpoint },
    { week, first_day: week, date: today, given: period, in_teams_of: "conversations.view" },
    { scorecard, size: 10, seed: "one", filter: { from: now - HOUR_MS, until: now + HOUR_MS } },
    { reports: ["agent", "team", "queue", "company"].map(report), period: days },
    { rows: "legs", query: { period: days }, request: JSON.stringify({ legs: { period: days } }) },
  ];

  /** The words and ids by which each kind of data is recognised. */
  const marks = {
    work: [WORK, review, leave, ...[live, ended].flatMap(({ id, case_id }) => [id, case_id])],
    customers: [CUSTOMER, employer, live.root, ended.root],
    colleagues: [COLLEAGUE, ben.id, ben.agent],
    setup: [SETUP],
  };

  /** What no outsider may change. */
  const state = async () => [
    await call("cases/get", { id: live.case_id }),
    await call("cases/messages", { conversation: live.id }),
    await call("contacts/get", { id: live.root }),
    await call("people/get", { id: ben.id }),
    await call("quality/reviews/get", { id: review }),
    (await call("Admin/ListQueues")).queues.find(({ id }) => id === firm.support).paused,
    (await call("Admin/ListAgents")).agents.find(({ id }) => id === ben.agent).intent,
  ];

  const variables = { "ARTICLE/ID": `${article.id}/${picture}`, "CONVERSATION/KIND": `${ended.id}/call` };
  const withIds = (path) => path.replace(/[A-Z]+\/[A-Z]+$/, (names) => variables[names]);
  return Object.assign(firm, { ben, desk, north, south, live, ended, employer, inputs, marks, state, withIds });
}
