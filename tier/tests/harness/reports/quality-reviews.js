// A company with teams, a scorecard and ended conversations, for the tests of quality reviews.

import { randomUUID } from "node:crypto";
import { company } from "../company.js";
import { withOrganisation } from "../organisation.js";
import { until } from "../processes.js";

const HOUR_MS = 3_600_000;

export const QUESTIONS = [
  { text: "Greets the customer", weight: 1, points_max: 1 },
  { text: "Solves the problem", weight: 3, points_max: 4, allows_not_applicable: true },
  { text: "Protects personal data", weight: 0, points_max: 1, is_critical: true },
];

/** Answers from their points. "n/a" is not applicable, and null is unanswered. */
export const answers = (...all) =>
  all.map((points) => ({ points: points === "n/a" ? null : points, is_not_applicable: points === "n/a" }));

/** Takes a step of a review from the revision that is current. */
export async function step(person, name, id, input = {}) {
  const { revision } = (await person.call("quality/reviews/get", { id })).review;
  return person.call(`quality/reviews/${name}`, { id, revision, ...input });
}

/** The ids of the reviews in one of a person's lists. */
export const listed = async (person, filter = {}) =>
  (await person.call("quality/reviews", { filter })).rows.map(({ id }) => id);

/** Lena leads North with Ana, who works in Support. Sam leads South with Ben, who works in Billing. */
export async function reviewingCompany(account) {
  const firm = withOrganisation(account, await company(account));
  const { admin } = firm;
  const [ana, ben] = [await firm.agent("Ana"), await firm.agent("Ben", [firm.billing])];
  const [lena, sam] = [await firm.person("Lena"), await firm.person("Sam")];
  const north = await firm.team("North", [ana], [lena]);
  const south = await firm.team("South", [ben], [sam]);
  for (const [agent, queue] of [
    [ana, firm.support],
    [ben, firm.billing],
  ]) {
    agent.ownDesk = await agent.desk();
    const mode = { to_queue: { ...firm.offered.to_queue, queues: [queue] } };
    agent.app = await firm.app({ rating: {} }, mode);
  }

  const addScorecard = (parts = {}) =>
    admin.call("quality/scorecards/save", {
      scorecard: { name: randomUUID(), pass_mark: 80, questions: QUESTIONS, ...parts },
    });
  const scorecard = await addScorecard();

  /** A new customer's conversation, once an agent has it. */
  async function begin(agent, text = "Hello") {
    const name = randomUUID();
    const thread = await agent.app.begin(name, text);
    return { ...(await until(() => agent.ownDesk.work.find((one) => one.name === name))), appThread: thread };
  }

  async function end(agent, conversation, disposition = "Solved") {
    const { routing } = conversation;
    await agent.ownDesk.command("EndContact", { conversation: routing });
    if (agent === ana) await agent.ownDesk.command("Complete", { conversation: routing, disposition });
    await until(async () => (await admin.call("conversations/history")).rows.some(({ id }) => id === conversation.id));
    return conversation;
  }

  /** An ended conversation with one reply. */
  async function served(agent, { text, disposition } = {}) {
    const conversation = await begin(agent, text);
    await agent.ownDesk.say(conversation.id, "How can I help?");
    return end(agent, conversation, disposition);
  }

  const addReview = async (reviewer, conversation, parts = {}) =>
    (await reviewer.call("quality/reviews/add", { conversation: conversation.id, scorecard: scorecard.id, ...parts }))
      .id;

  /** The request for a sample of the last hour. */
  const sample = (parts = {}, filter = {}) => ({
    scorecard: scorecard.id,
    size: 100,
    seed: "march",
    filter: { from: Date.now() - HOUR_MS, until: Date.now() + HOUR_MS, ...filter },
    ...parts,
  });

  const people = { ana, ben, lena, sam, north, south };
  return Object.assign(firm, people, { scorecard, addScorecard, begin, end, served, addReview, sample });
}
