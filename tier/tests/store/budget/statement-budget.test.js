// The work that a message may cost the database at light load. It includes starting and ending conversations, read
// marks, jobs, the live view, the search index and all upkeep.

import assert from "node:assert/strict";
import { afterEach, describe, it } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { company, setUp } from "../../harness/company.js";
import { generator } from "../../harness/load-generator.js";
import { eachOf } from "../../harness/people.js";
import { cleanUp, needsPostgres, until } from "../../harness/processes.js";
import { settle } from "../../harness/settle.js";
import { runSql } from "../../harness/store/sql.js";
import { countedServer } from "../../harness/store/statement-counter.js";
import { QUESTION, REFUNDS } from "../../knowledge/desk.js";
import { publish } from "../../knowledge/library.js";
import { startModelServer, useModel } from "../../knowledge/model-server.js";

const BUDGET = { statements: 15, transactions: 4 };
/** A fifth of what release 6142e26c ran. */
const IDLE_STATEMENTS_PER_S = 10;
/** The change of a team, with its old and new values in the audit log. */
const AUDITED_CHANGE_STATEMENTS = 14;
/** By then, conversations end as often as they start. */
const WARM_UP_MESSAGES = 200;
const COUNTED_MESSAGES = 600;
/** Upkeep comes in bursts of up to 50 statements, which must not decide the result. */
const COUNTED_REQUESTS = 1_000;

/** The channels and queues of `large-centre` in their proportions, at 20 messages a second. */
const PROFILE = `duration = "10m"
[arrivals]
chat = 1.1
app = 0.7
sms = 0.4
[conversations]
turns = 4
double_share = 0.25
pending_share = 0.05
reopen_share = 0.025
customer_typing = "1s"
agent_typing = "1s"
wrap_up = "1s"
[queues]
offers = 4
inbox = 1
flow = 1
backlog = 0
[staff]
agents = 24
queues_each = 3
conversations_each = 3
supervisors = 1`;

/** The generator has the only session, so this changes the setting as another instance would. */
const enableMessageSearch = (database) =>
  database.sql(
    "UPDATE account SET searches_messages = 1",
    "INSERT INTO generation (name, number) VALUES ('account', 1) ON CONFLICT (name) DO UPDATE SET number = generation.number + 1",
  );

/** The statements for each request, beyond those that an idle instance may run meanwhile. */
async function costOfEach(test, counts, request) {
  const [before, began] = [counts.statements, performance.now()];
  await eachOf(Array.from({ length: COUNTED_REQUESTS }), (_, number) => request(number));
  const [statements, seconds] = [counts.statements - before, (performance.now() - began) / 1_000];
  test.diagnostic(`${statements} statements during ${COUNTED_REQUESTS} requests in ${seconds.toFixed(1)} s`);
  return (statements - seconds * IDLE_STATEMENTS_PER_S) / COUNTED_REQUESTS;
}

describe("the statement budget", needsPostgres, () => {
  afterEach(cleanUp);

  it("holds for an idle installation", async (test) => {
    const { database, counts, web, link } = await countedServer();
    await setUp(web, link);
    // The last work that the setup causes is the recording of its configuration, five seconds later.
    await until(() => runSql({ store: ["--store", database.url] }, "SELECT domain FROM configuration_version"));
    await sleep(500);
    const [before, began] = [counts.statements, performance.now()];
    await sleep(10_000);
    const rate = ((counts.statements - before) * 1_000) / (performance.now() - began);
    const figure = `${rate.toFixed(1)} statements a second`;
    test.diagnostic(figure);
    assert.ok(rate > 0 && rate <= IDLE_STATEMENTS_PER_S, figure);
  });

  it("is not used by the desk's suggestions", async (test) => {
    const { database, counts, web, link } = await countedServer();
    const firm = await company(await setUp(web, link));
    const [agent, model] = [await firm.agent("Ana"), await startModelServer()];
    await firm.admin.call("templates/save", { template: { name: "Refund", texts: [{ text: REFUNDS.body }] } });
    await publish(firm.admin, REFUNDS);
    await useModel(firm.admin, model, { embeddings: true });
    const suggest = (question) => agent.call("knowledge/desk/suggest", { question, queue: firm.support });
    await until(async () => (await suggest(QUESTION)) && model.embedded.some((text) => text.includes(QUESTION)));
    // The recording of the new configuration must not fall into the count.
    await until(async () => (await database.sql("SELECT COUNT(*) FROM configuration_due")) === "0");
    await settle(web);

    const costOf = (request) => costOfEach(test, counts, request);
    assert.ok((await costOf(() => firm.admin.call("templates"))) > 0.8, "a single query must be noticed");
    const cost = await costOf(async (number) => {
      const { articles, templates } = await suggest(`${QUESTION} ${number}`);
      assert.deepEqual([articles.length, templates.length], [1, 1]);
    });
    assert.ok(cost < 0.1, `${cost} statements a suggestion`);
  });

  it("holds for a request and an audited change, within limits on time and networks", async (test) => {
    const { counts, web, link } = await countedServer();
    const { call } = (await company(await setUp(web, link))).admin;
    await call("sign-in-limits/save", { idle_minutes: 15, longest_hours: 8, networks: ["127.0.0.1"] });
    const { id } = await call("teams/save", { team: { name: "North" } });
    for (const [request, most] of [
      [() => call("templates"), 1],
      [(number) => call("teams/save", { team: { id, name: `North ${number}` } }), AUDITED_CHANGE_STATEMENTS],
    ]) {
      await settle(web);
      const cost = await costOfEach(test, counts, request);
      assert.ok(Math.round(cost) <= most, `${cost} statements: ${request}`);
    }
  });

  it("holds for a message at light load", async (test) => {
    const { database, counts, link } = await countedServer();
    const load = generator(link, PROFILE, "--keep");
    const countsAt = (wanted) =>
      until(async () => {
        await sleep(500);
        const messages = Number(
          await database.sql("SELECT COUNT(*) FROM message WHERE kind = 'text' AND author <> 'bot'"),
        );
        return messages >= wanted && { messages, ...counts };
      }, 180);
    await countsAt(1);
    await enableMessageSearch(database);
    const first = await countsAt(WARM_UP_MESSAGES);
    const last = await countsAt(first.messages + COUNTED_MESSAGES);
    const indexed = await database.sql("SELECT COUNT(DISTINCT conversation) FROM word");
    await load.stop();
    assert.ok(Number(indexed) > 0, "no message was indexed");

    const perMessage = (name) => (last[name] - first[name]) / (last.messages - first.messages);
    const [statements, transactions] = Object.keys(BUDGET).map(perMessage);
    const figures = `${statements.toFixed(1)} statements and ${transactions.toFixed(1)} transactions a message`;
    test.diagnostic(figures);
    assert.ok(transactions > 0 && statements > transactions, figures);
    assert.ok(statements <= BUDGET.statements && transactions <= BUDGET.transactions, figures);
  });
});
