// Beyond its limit the tier refuses new conversations, and serves those under way.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { after, before, describe, it } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { securedCluster } from "../harness/auth/secured-cluster.js";
import { company, request, setUp } from "../harness/company.js";
import { cleanUp, launch, needsPostgres, postgres, postgresProgram, until } from "../harness/processes.js";

describe("too many new conversations", needsPostgres, () => {
  let database;
  let cluster;
  let server;
  let account;
  before(async () => {
    database = await postgres({ isMigrated: true });
    cluster = await securedCluster({ store: ["--store", database.url] });
    server = await cluster.tier();
    account = await setUp(server.web, await cluster.link());
  });
  after(cleanUp);

  /** One attempt, without the harness's repeats. */
  async function attempt(url, input, secret) {
    const response = await request(url, input, { authorization: `Bearer ${secret}` });
    const { reason } = await response.json();
    return reason ? `${response.status} ${reason} ${response.headers.get("retry-after")}` : "taken";
  }
  const atApp = (app, method, input) => attempt(`${server.web}/apps/v1/${method}`, input, app.api_key);
  const begin = (app) => atApp(app, "Start", { customer: { id: randomUUID() } });
  const send = (app, thread) => atApp(app, "Send", { thread, id: randomUUID(), text: "Hello" });
  const REFUSED = "503 BUSY 2";

  /** Runs statements in a session of their own, until the returned function ends it. */
  function keep(...statements) {
    const options = [...statements, "SELECT pg_sleep(120)"].flatMap((one) => ["-c", one]);
    const session = launch(postgresProgram("psql"), ["-X", `${database.url}?application_name=kept`, ...options]);
    return async () => {
      await database.sql(
        "SELECT pg_terminate_backend(pid, 30000) FROM pg_stat_activity WHERE application_name = 'kept'",
      );
      await session.stop();
    };
  }
  const count = async (rows) => Number(await database.sql(`SELECT COUNT(*) FROM ${rows}`));

  it("those that wait leave room for messages, and for other accounts", async () => {
    const app = await (await company(account)).app();
    const thread = await app.begin("Ana", "Hello");
    const stranger = await setUp(server.web, await cluster.link(), "stranger@example.com");
    const strangersApp = await (await company(stranger)).app();
    // New contacts of an account take turns, under this lock.
    const release = keep("SELECT pg_advisory_lock(hashtextextended(id, 0)) FROM account WHERE id = 'acct_1'");
    const locks = (state) => count(`pg_locks WHERE locktype = 'advisory' AND ${state}`);
    await until(() => locks("granted"));

    const starts = Promise.all(Array.from({ length: 40 }, () => begin(app)));
    await until(() => locks("NOT granted"));
    assert.ok((await locks("NOT granted")) <= 4);
    assert.deepEqual(await Promise.all([send(app, thread), begin(strangersApp)]), ["taken", "taken"]);
    const outcomes = await starts;
    assert.ok(outcomes.includes(REFUSED) && !outcomes.includes("taken"), `${outcomes}`);

    await release();
    assert.equal(await begin(app), "taken");
  });

  it("none starts in a domain whose events wait for their follower", async () => {
    const [firm, other] = [await company(account), await company(account)];
    const [app, otherApp, chat] = [await firm.app(), await other.app(), await firm.chat()];
    const [open, ended] = [await app.begin("Ana", "Hello"), await app.begin("Ben", "Hello")];
    await app.call("Close", { thread: ended });
    const [talking, newcomer] = [await chat.visitor(), await chat.visitor()];
    const write = ({ ticket }) => attempt(`${chat.url}/send`, { id: randomUUID(), text: "Hello" }, ticket);
    assert.equal(await write(talking), "taken");

    // The follower's word, kept fresh.
    const mark = `'backlog ${firm.domain}'`;
    const repeat = `INSERT INTO mark (name, made_at) VALUES (${mark}, extract(epoch FROM clock_timestamp()) * 1000 + 1500)
      ON CONFLICT (name) DO UPDATE SET made_at = excluded.made_at; COMMIT; PERFORM pg_sleep(0.1);`;
    const fallSilent = keep(`DO $$ BEGIN FOR turn IN 1..1200 LOOP ${repeat} END LOOP; END $$`);
    // An instance looks for the word once a second.
    await until(async () => (await begin(app)) === REFUSED);
    assert.deepEqual([await begin(app), await send(app, ended), await write(newcomer)], Array(3).fill(REFUSED));
    assert.deepEqual([await send(app, open), await write(talking), await begin(otherApp)], Array(3).fill("taken"));

    await fallSilent();
    await until(async () => (await begin(app)) === "taken");
    assert.deepEqual([await send(app, ended), await write(newcomer)], ["taken", "taken"]);
  });

  it("none starts behind a backlog of starts, and the jobs of open conversations go first", async () => {
    const app = await (await company(account)).app();
    const open = await app.begin("Ana", "Hello");
    await until(async () => (await count("job WHERE lane = 'cluster'")) === 0);
    await database.sql(
      `CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        NEW.due_at = NEW.due_at + 7200000;
        RETURN CASE WHEN TG_OP = 'INSERT' THEN NEW END;
      END $$`,
      "CREATE TRIGGER held BEFORE INSERT OR UPDATE ON job FOR EACH ROW WHEN (NEW.lane = 'cluster') EXECUTE FUNCTION hold()",
    );
    for (let round = 0; round < 5; round++)
      await Promise.all(Array.from({ length: 30 }, () => app.begin(randomUUID(), "Hello")));
    await app.call("Close", { thread: open });
    assert.equal(await database.sql("SELECT kind FROM job WHERE lane = 'cluster' ORDER BY due_at LIMIT 1"), "leave");

    await database.sql("DROP TRIGGER held ON job", "UPDATE job SET due_at = 0, created_at = created_at - 5000");
    await until(async () => (await begin(app)) === REFUSED);
    await until(async () => (await begin(app)) === "taken");
    await until(async () => (await count("conversation WHERE stage = 'starting'")) === 0);
  });

  it("a follower says so when it is far behind", async () => {
    const firm = await company(account);
    const app = await firm.app();
    const marks = () => count(`mark WHERE name = 'backlog ${firm.domain}'`);
    await app.begin("Ana", "Hello");
    assert.equal(await marks(), 0);

    const release = keep("BEGIN", `SELECT 1 FROM lease WHERE subject = '${firm.domain}' FOR UPDATE`);
    await until(() => count("pg_stat_activity WHERE wait_event = 'PgSleep'"));
    for (let number = 0; number < 140; number++)
      await firm.admin.call("Admin/CreateQueue", { settings: { name: `Queue ${number}` } });
    await sleep(3000);
    await release();
    await until(marks);
  });
});
