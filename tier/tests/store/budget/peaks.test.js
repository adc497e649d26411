// The work that the parts of a peak may cost the database and the network. Each figure includes the idle installation's.

import assert from "node:assert/strict";
import { connect, createServer } from "node:net";
import { after, before, describe, it } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { growingCentre } from "../../harness/cases/growth.js";
import { PASSWORD, signIn, socket, user } from "../../harness/company.js";
import { generator } from "../../harness/load-generator.js";
import { cleanUp, defer, listen, needsPostgres, until } from "../../harness/processes.js";
import { settle } from "../../harness/settle.js";
import { countedServer } from "../../harness/store/statement-counter.js";
import { pageData } from "../../released/clients.js";

const WARM_UP_MS = 3_000;
const COUNTED_MS = 10_000;
/** Many tasks run once in this time. Where they are much of the cost, a shorter count depends on which of them it meets. */
const PERIODIC_TASKS_MS = 30_000;
const AGENTS = 60;
/** Those who sign in during that time, at the rate of a shift of 2,000 in five minutes. */
const SHIFT = 67;

/** Chats have two messages. With `isLarge`, there are 180 touchpoints. */
const profile = ({ arrivals = "", changes = "", talk = "1s", agents = AGENTS, supervisors = 0, isLarge }) => `
duration = "10m"
[arrivals]
${isLarge ? "chat = 0.001\napp = 0.001\nsms = 0.001" : arrivals}
[changes]
${changes}
[conversations]
turns = 1
double_share = 0
customer_typing = "500ms"
agent_typing = "500ms"
wrap_up = "500ms"
talk = "${talk}"
[queues]
offers = ${isLarge ? 60 : 2}
[staff]
agents = ${agents}
supervisors = ${supervisors}`;

/** A relay that adds the kilobytes which a server sends to `counts`. */
async function countingRelay(web, counts) {
  counts.kilobytes = 0;
  const relay = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: "127.0.0.1", port: new URL(web).port, noDelay: true });
    server.on("data", ({ length }) => (counts.kilobytes += length / 1_000));
    for (const [from, to] of [
      [client, server],
      [server, client],
    ]) {
      from.on("error", () => to.destroy()).pipe(to);
      defer(() => from.destroy());
    }
  });
  return `http://127.0.0.1:${await listen(relay)}`;
}

describe("the budget of a peak", needsPostgres, () => {
  let site;
  let url;
  before(async () => {
    site = await countedServer();
    url = await countingRelay(site.web, site.counts);
  });
  after(cleanUp);

  const count = (rows) => async () => Number(await site.database.sql(`SELECT COUNT(*) FROM ${rows}`));
  const seconds = async () => performance.now() / 1_000;

  /** As one of the generator's users. */
  async function signInAs(name) {
    const email = await site.database.sql(`SELECT email FROM staff WHERE email LIKE '${name}@%'`);
    return signIn(site.web, "password", { email, password: site.link.split("#")[1] });
  }

  /** Runs some work beside a load. */
  async function during(load, work) {
    const running = generator(site.link, profile(load), "--url", url, "--keep");
    try {
      await running.printed(/^stage 1,/m, 180);
      await sleep(WARM_UP_MS);
      await work();
    } finally {
      await running.stop("SIGKILL");
    }
  }

  /** Checks what is counted for each of some units. */
  async function assertCosts(test, budget, units, wait = () => sleep(COUNTED_MS)) {
    const [first, before] = [await units(), { ...site.counts }];
    await wait();
    const [last, after] = [await units(), { ...site.counts }];
    const costs = Object.keys(budget).map((name) => [name, (after[name] - before[name]) / (last - first)]);
    const figures = costs.map(([name, cost]) => `${cost.toFixed(1)} ${name}`).join(", ");
    test.diagnostic(figures);
    for (const [name, cost] of costs) assert.ok(cost > 0 && cost <= budget[name], figures);
  }

  it("holds for a call", (test) =>
    during({ arrivals: "call = 8" }, () =>
      assertCosts(test, { statements: 70, commits: 4 }, count("call WHERE outcome = 'completed'")),
    ));

  it("holds for a change of status", (test) =>
    during({ changes: "statuses = 25" }, () => assertCosts(test, { statements: 4, commits: 0.5 }, count("presence"))));

  it("holds for a chat with a status and a tenth of a call", (test) =>
    during({ arrivals: "chat = 20\ncall = 2", changes: "statuses = 20" }, () =>
      assertCosts(test, { statements: 55, commits: 3.5 }, count("conversation WHERE channel = 'chat'")),
    ));

  it("holds for a caller's minute in the queue", async (test) => {
    const waiting = count("call WHERE ended_at IS NULL AND answered_at IS NULL");
    const text = profile({ arrivals: "call = 20", talk: "1h", agents: 1 }).replace('"10m"', '"3s"');
    const running = generator(site.link, text, "--keep");
    await running.printed(/closing/, 180);
    const callers = await waiting();
    assert.ok(callers >= 40, `${callers} callers`);
    const minutes = async () => ((await seconds()) * callers) / 60;
    await assertCosts(test, { statements: 20 }, minutes, () => sleep(PERIODIC_TASKS_MS));
    assert.equal(await waiting(), callers);
    await running.stop("SIGKILL");
  });

  it("holds for a reconnect, and for each desk after another person's signature", async (test) => {
    await site.database.sql(
      "CREATE TABLE claim (agent TEXT)",
      "CREATE FUNCTION note_claim() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO claim VALUES (NEW.agent); RETURN NULL; END'",
      "CREATE TRIGGER claimed AFTER UPDATE ON desk FOR EACH ROW WHEN (NEW.socket <> '') EXECUTE FUNCTION note_claim()",
    );
    await during({ isLarge: true, changes: "reconnects = 20" }, () =>
      assertCosts(test, { statements: 12, kilobytes: 10 }, count("claim")),
    );
    await during({ isLarge: true }, async () => {
      const cookie = await signInAs("agent1");
      let shown = 0;
      await assertCosts(
        test,
        { statements: 1.5, kilobytes: 1 },
        async () => shown,
        async () => {
          await user({ web: site.web, cookie }, "").call("me/signature", { html: "<p>Kind regards</p>" });
          await sleep(WARM_UP_MS);
          shown = AGENTS;
        },
      );
    });
  });

  it("holds for a sign-in with its page, desk and status", (test) =>
    during({ isLarge: true, agents: 20 }, async () => {
      const admin = user({ web: site.web, cookie: await signInAs("admin") }, "");
      const shift = [];
      for (let number = 0; number < SHIFT; number++) {
        const [name, email] = [`Next ${number}`, `next${number}@example.com`];
        const { id: agent } = await admin.call("Admin/CreateAgent", { settings: { name } });
        await admin.call("users/save", { user: { name, email, role: "agent", agent }, password: PASSWORD });
        shift.push(email);
      }
      await settle(site.web);
      let started = 0;
      async function startWork(email, number) {
        await sleep((number * COUNTED_MS) / SHIFT);
        const cookie = await signIn(url, "password", { email, password: PASSWORD });
        const page = await fetch(url, { headers: { cookie, accept: "text/html" } });
        const { shared } = pageData(await page.text());
        await (await fetch(`${url}/api/directory/${shared}`, { headers: { cookie } })).json();
        const greeting = [{ type: "awake" }, { type: "desk", window: "one" }, { type: "inbox" }];
        const epoch = await new Promise((resolve) => {
          const hear = ({ type, status, epoch }) => (type ? status === "here" && resolve(epoch) : send(greeting[0]));
          const send = socket(`${url}/api/socket?directory=parts`, { cookie }, () => greeting, hear);
          windows.push(send);
        });
        await user({ web: url, cookie }, "").call("AgentDesk/SetPresence", { epoch, intent: { available: {} } });
        started += 1;
      }
      const windows = [];
      await assertCosts(
        test,
        { statements: 40, kilobytes: 40 },
        async () => started,
        () => Promise.all(shift.map(startWork)),
      );
      for (const { close } of windows) close();
    }));

  it("holds for Live with 2,000 agents and 10,000 segments an hour", (test) =>
    during({ arrivals: "chat = 2.8", changes: "statuses = 5", supervisors: 1 }, async () => {
      await until(count("leg WHERE ended_at IS NOT NULL AND channel = 'chat'"));
      const [now, rowsBefore] = [Date.now(), site.counts.rows];
      await site.database.sql(
        `CREATE TEMPORARY TABLE agent AS SELECT resource.*, n
          FROM (SELECT * FROM resource WHERE kind = 'agent' AND deleted = 0 LIMIT 1) resource, generate_series(1, 2000) n;
        UPDATE agent SET id = 'agent_1_x' || n;
        ALTER TABLE agent DROP COLUMN n; INSERT INTO resource SELECT * FROM agent`,
        `CREATE TEMPORARY TABLE copy AS SELECT leg.*, n FROM (SELECT * FROM leg WHERE ended_at IS NOT NULL LIMIT 1) leg, generate_series(1, 10000) n;
        UPDATE copy SET conversation = 'copy-' || n, waiting_at = ${now} - 60000 - n * 350, answered_at = ${now} - 59000 - n * 350,
          ended_at = ${now} - 30000 - n * 350;
        ALTER TABLE copy DROP COLUMN n; INSERT INTO leg SELECT * FROM copy`,
        "UPDATE generation SET number = number + 1 WHERE name = 'resource'",
      );
      // Live reads them all once.
      await until(() => site.counts.rows > rowsBefore + 10_000 + 2_000);
      await assertCosts(test, { rows: 600 }, seconds, () => sleep(2 * COUNTED_MS));
    }));

  it("holds for views by queue or owner, whatever other cases there are", async (test) => {
    const { growTo, buffersOf, requests } = await growingCentre();
    const costs = {};
    for (const size of [10_000, 100_000]) {
      await growTo(size);
      for (const [name, request] of Object.entries(requests))
        costs[name] = [...(costs[name] ?? []), await buffersOf(request)];
    }
    test.diagnostic(JSON.stringify(costs));
    // Two empty index scans take four buffers, once the indexes have a second level.
    for (const [name, [few, many]] of Object.entries(costs))
      assert.ok(few > 0 && many <= Math.max(1.5 * few, 4), `${name}: ${few} buffers, and then ${many}`);
  });
});
