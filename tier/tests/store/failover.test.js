import assert from "node:assert/strict";
import { appendFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, afterEach, before, describe, it } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { assertAccessible, closePages, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { follow } from "../harness/browser/navigation.js";
import { company, persist, post, setUp, socket } from "../harness/company.js";
import {
  allowError,
  cleanUp,
  defer,
  folder,
  freeAddress,
  needsPostgres,
  postgres,
  start,
  succeed,
  until,
} from "../harness/processes.js";
import { databaseProxy } from "../harness/store/database-proxy.js";

const RECOVERY_MAX_S = 15;
const WRITERS = 8;
const CRASHES = Number(process.env.CRASHES ?? 3);
const ADMINISTRATOR = { role: "administrator", scope: "account" };
const OUTAGE = /the message store takes no writes/;

const seconds = (since) => (performance.now() - since) / 1000;
const status = async (url) => (await fetch(url, { signal: AbortSignal.timeout(10_000) })).status;
/** The answers of `/readyz` and `/health`. */
const probes = ({ health, web }) => Promise.all([status(`http://${health}/readyz`), status(`${web}/health`)]);
const allAnswer = (tiers, code) =>
  Promise.all(tiers.map((tier) => until(async () => (await probes(tier)).every((one) => one === code), 30)));

async function replicated() {
  const primary = await postgres({ isMigrated: true });
  const standby = await postgres({ standbyOf: primary });
  await primary.sql("ALTER SYSTEM SET synchronous_standby_names = '*'", "SELECT pg_reload_conf()");
  await until(async () => (await primary.sql("SELECT sync_state FROM pg_stat_replication")) === "sync");
  return { primary, standby };
}

/** A node and two instances. */
async function site(store) {
  allowError(OUTAGE);
  const node = await start(["serve", "--data", folder(), "--shards", "1", "--listen", await freeAddress()]);
  const shared = ["web", "--cluster", node.address, "--store", store, "--data", folder()];
  const instance = async () => {
    const health = await freeAddress();
    return Object.assign(await start([...shared, "--web", await freeAddress(), "--health", health]), { health });
  };
  const tiers = [await instance(), await instance()];
  const firm = await company(await setUp(tiers[0].web, await tiers[0].link()));
  const app = await firm.app();
  const send = (tier, thread, id) =>
    post(`${tier.web}/apps/v1/Send`, { thread, id, text: id }, { authorization: `Bearer ${app.api_key}` });
  return { tiers, firm, app, send };
}

/** Writers at both instances, each of which repeats a message until it is acknowledged. */
async function load({ tiers, app, send }) {
  const writers = [];
  let isRunning = true;
  defer(() => {
    isRunning = false;
  });
  async function write(writer) {
    while (isRunning) {
      const [id, began] = [`m${writer.acknowledged.length}`, performance.now()];
      const isStored = await send(writer.tier, writer.thread, id).catch(() => false);
      if (isStored) {
        writer.acknowledged.push(id);
        writer.lastGoodStart = began;
      }
      await sleep(isStored ? 100 : 250);
    }
  }
  for (let number = 0; number < WRITERS; number++) {
    const thread = await app.begin(`Customer ${number}`, "m0");
    writers.push({ thread, tier: tiers[number % 2], acknowledged: ["m0"] });
  }
  const writing = writers.map(write);
  await until(() => writers.every(({ acknowledged }) => acknowledged.length > 5));
  return {
    count: () => writers.reduce((sum, { acknowledged }) => sum + acknowledged.length, 0),
    /** Returns when every writer has stored a message that it started after a time. */
    worksAfter: (time) => until(() => writers.every(({ lastGoodStart }) => lastGoodStart > time), 30),
    async assertNothingIsLost() {
      isRunning = false;
      await Promise.all(writing);
      for (const { thread, acknowledged } of writers) {
        const stored = [];
        for (let page; page?.length !== 0; stored.push(...page))
          page = (await app.call("ListMessages", { thread, after: stored.at(-1)?.number })).messages ?? [];
        assert.deepEqual(stored.map(({ text }) => text).filter(Boolean), acknowledged);
      }
    },
  };
}

/** A visitor who writes at one instance and listens at the other. Without a signal, a socket reads after 30 s. */
async function crossing({ tiers, firm }) {
  const chat = await firm.chat();
  const { ticket, call } = await chat.visitor();
  const seen = [];
  await call("send", { id: "first", text: "first" });
  let thread;
  socket(
    `${chat.url.replace(tiers[0].web, tiers[1].web)}/socket`,
    {},
    () => [{ ticket, thread, after: seen.at(-1)?.number }],
    (news) => {
      thread ||= news.thread;
      seen.push(...(news.messages ?? []));
    },
  );
  await until(() => seen.length);
  return async () => {
    for (const text of ["one", "two", "three"]) {
      await persist(() => call("send", { id: text, text }));
      await until(() => seen.some((message) => message.text === text), 10);
    }
  };
}

describe("a database that fails over", needsPostgres, () => {
  afterEach(cleanUp);

  it("the standby takes over while the old connections stay open and silent", async (t) => {
    const { primary, standby } = await replicated();
    const address = await databaseProxy(primary);
    const running = await site(address.url);
    const assertSignalsCross = await crossing(running);
    const writers = await load(running);

    const failed = performance.now();
    address.silence();
    address.leadTo(standby);
    // Until the promotion no write is possible, and only the silence shows it.
    await allAnswer(running.tiers, 503);
    const unready = seconds(failed);
    await standby.promote();
    await writers.worksAfter(failed);
    const recovery = seconds(failed);

    assert.ok(recovery < RECOVERY_MAX_S, `${recovery} s`);
    t.diagnostic(`unready after ${unready.toFixed(1)} s, sends work after ${recovery.toFixed(1)} s`);
    await allAnswer(running.tiers, 200);
    await assertSignalsCross();
    await writers.assertNothingIsLost();
    t.diagnostic(`${writers.count()} messages`);
  });

  it("the old primary comes back as a read-only server", async (t) => {
    const { primary, standby } = await replicated();
    const address = await databaseProxy(primary);
    const running = await site(address.url);
    const assertSignalsCross = await crossing(running);
    const writers = await load(running);

    await primary.stop();
    await standby.promote();
    writeFileSync(join(primary.data, "standby.signal"), "");
    appendFileSync(join(primary.data, "postgresql.auto.conf"), `primary_conninfo = '${standby.url}'\n`);
    await primary.start();
    assert.equal(await primary.sql("SELECT pg_is_in_recovery()"), "t");
    await allAnswer(running.tiers, 503);
    const stored = writers.count();
    for (let look = 0; look < 12; look++) {
      await sleep(250);
      assert.deepEqual((await Promise.all(running.tiers.map(probes))).flat(), [503, 503, 503, 503]);
    }
    assert.equal(writers.count(), stored);

    const switched = performance.now();
    address.leadTo(standby);
    await writers.worksAfter(switched);
    const recovery = seconds(switched);

    assert.ok(recovery < RECOVERY_MAX_S, `${recovery} s`);
    await allAnswer(running.tiers, 200);
    t.diagnostic(`sends work after ${recovery.toFixed(1)} s, ready after ${seconds(switched).toFixed(1)} s`);
    await assertSignalsCross();
    await writers.assertNothingIsLost();
    t.diagnostic(`${writers.count()} messages`);
  });

  it("of two hosts the primary is found, also behind a frozen one; a backup reads a standby", async (t) => {
    const { primary, standby } = await replicated();
    const running = await site(`postgres://centralita@${standby.address},${primary.address}/postgres`);
    const writers = await load(running);
    assert.match(await succeed("store", "backup", "--store", standby.url, join(folder(), "backup")), /Copied/);
    await primary.frozen(async () => {
      const failed = performance.now();
      await standby.promote();
      await writers.worksAfter(performance.now());
      assert.ok(seconds(failed) < RECOVERY_MAX_S, `${seconds(failed)} s`);
      t.diagnostic(`sends work after ${seconds(failed).toFixed(1)} s`);
      await writers.assertNothingIsLost();
    });
  });
});

describe("a database that loses its connections or its last commits", needsPostgres, () => {
  afterEach(async () => {
    await closePages();
    await cleanUp();
  });

  it("crashes again and again while conversations begin, and no instance needs a restart", async (t) => {
    const database = await postgres({ isMigrated: true });
    const { tiers, firm, app } = await site(database.url);
    const call = (tier, method, input) =>
      persist(() => post(`${tier.web}/apps/v1/${method}`, input, { authorization: `Bearer ${app.api_key}` }));
    const lastStarts = Array(6).fill(0);
    let [isRunning, customers, slowest] = [true, 0, 0];
    defer(() => {
      isRunning = false;
    });
    const arrivals = lastStarts.map(async (_, number) => {
      while (isRunning) {
        const [began, tier] = [performance.now(), tiers[number % 2]];
        const { id: thread } = await call(tier, "Start", { customer: { id: `Customer ${++customers}` } });
        await call(tier, "Send", { thread, id: "first", text: "Hello" });
        lastStarts[number] = began;
      }
    });
    for (let crash = 0; crash <= CRASHES; crash++) {
      if (crash > 0) await database.kill().then(database.start);
      const restarted = performance.now();
      await until(() => lastStarts.every((began) => began > restarted), RECOVERY_MAX_S);
      slowest = Math.max(slowest, seconds(restarted));
    }
    isRunning = false;
    await Promise.all(arrivals);

    const counts = "SELECT COUNT(*), COUNT(DISTINCT thread) FROM message WHERE kind = 'text'";
    assert.equal(
      await database.sql(counts, "SELECT COUNT(*) FROM support_case"),
      `${customers}|${customers}\n${customers}`,
    );
    assert.equal((await firm.admin.call("failures")).restore, null, "no commit was lost, so nothing is restored");
    t.diagnostic(
      `${CRASHES} crashes, ${customers} conversations; all work again after at most ${slowest.toFixed(1)} s`,
    );
  });

  it("a standby that lags is promoted, and the instances treat that as a restore", async (t) => {
    allowError(/has gone back in time/);
    const primary = await postgres({ isMigrated: true });
    const replication = await databaseProxy(primary);
    const standby = await postgres({ standbyOf: replication });
    const {
      tiers,
      firm,
      app: inboxApp,
    } = await site(`postgres://centralita@${primary.address},${standby.address}/postgres`);
    const [ana, app] = [await firm.agent("Ana"), await firm.app({}, firm.offered)];
    const desk = await ana.desk();
    await app.begin("Carla", "Hello");
    const { id } = await until(() => desk.work.find(({ stage }) => stage === "assigned"));
    const key = await firm.admin.call("api-keys/create", { name: "Old", assignment: ADMINISTRATOR, days: 1 });
    await firm.settle(tiers[1].web);
    const position = await primary.sql("SELECT pg_current_wal_lsn()");
    await until(async () => (await standby.sql(`SELECT pg_last_wal_replay_lsn() >= '${position}'`)) === "t");

    replication.silence();
    replication.leadTo({ address: await freeAddress() });
    for (const text of ["Lost 1", "Lost 2", "Lost 3"]) await desk.say(id, text);
    await app.begin("Diego", "Lost");
    await until(() => desk.work.length === 2);
    await firm.admin.call("api-keys/revoke", { id: key.id });
    const lastCase = Number(await primary.sql("SELECT MAX(number) FROM support_case"));
    const { cursor } = (await app.call("Poll", { after: 0 })).updates.at(-1);
    await primary.kill();
    await standby.promote();
    const promoted = performance.now();

    await persist(() => inboxApp.begin("Elena", "After"));
    t.diagnostic(`new conversations work after ${seconds(promoted).toFixed(1)} s`);
    await assert.rejects(
      persist(() => ana.call("me/sessions")),
      { status: 401 },
    );
    for (const person of [firm.admin, ana]) await person.signInAgain();
    const answers = [1, 2, 3, 4].map((number) => `New ${number}`);
    for (const text of answers) await persist(() => desk.say(id, text, { id: text }));
    const isNew = (text) => text?.startsWith("New");
    const polled = (await app.call("Poll", { after: cursor })).updates.map(({ message }) => message.text);
    assert.deepEqual(polled.filter(isNew), answers);
    const shown = () => desk.threads[0].messages.map(({ text }) => text).filter(isNew);
    await until(() => shown().length >= answers.length);
    assert.deepEqual(shown(), answers);

    await firm.settle(tiers[1].web);
    assert.equal(await standby.sql(`SELECT COUNT(*) FROM support_case WHERE number = ${lastCase}`), "0");
    const placeholders = "SELECT k.state FROM support_case k JOIN conversation c ON c.id = k.id WHERE is_lost = 1";
    assert.equal(await standby.sql(placeholders), "closed");
    for (const tier of tiers) await tier.printed(/ERROR.*has gone back in time/);
    const { lost_since, restored_at } = (await firm.admin.call("failures")).restore;
    assert.ok(lost_since < restored_at);

    if (needsBrowser.skip) return;
    const page = await firm.admin.page("/admin/queues");
    await follow(page, "What to do");
    await see(page, "Revoke API keys");
    await assertAccessible(page);
    await press(page, "Mark as done");
    await press(page.getByRole("dialog"), "Mark as done");
    await page
      .getByText(/database was restored/)
      .first()
      .waitFor({ state: "detached" });
    assert.equal((await firm.admin.call("failures")).restore, null);
  });
});

describe("freezes", needsPostgres, () => {
  let database, tiers, app, send;
  before(async () => {
    database = await postgres({ isMigrated: true });
    ({ tiers, app, send } = await site(database.url));
  });
  after(cleanUp);

  it("a frozen instance loses its locks, also with calls that queue for them", async (t) => {
    const thread = await app.begin("Carla", "Before");
    const calls = [];
    const waiting = "SELECT COUNT(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'";
    // Messages wait for each other in memory, but a rating waits for its thread at the database.
    const rate = () =>
      post(`${tiers[0].web}/apps/v1/Rate`, { thread, score: 5 }, { authorization: `Bearer ${app.api_key}` });
    const call = (number) => (number % 3 ? rate() : send(tiers[0], thread, `m${number}`));
    let frozen;
    await until(async () => {
      tiers[0].child.kill("SIGCONT");
      for (let more = 0; more < 30; more++) calls.push(call(calls.length).catch(() => {}));
      await calls.at(-30);
      tiers[0].child.kill("SIGSTOP");
      frozen = performance.now();
      return (await database.sql(waiting)) > 2;
    });
    await persist(() => send(tiers[1], thread, "Meanwhile"));
    assert.ok(seconds(frozen) < RECOVERY_MAX_S, `${seconds(frozen)} s`);
    t.diagnostic(`the thread is free after ${seconds(frozen).toFixed(1)} s`);
    tiers[0].child.kill("SIGCONT");
    await Promise.all(calls);
    await persist(() => send(tiers[0], thread, "After"));
  });

  it("a frozen database gives 503 and an ERROR, not calls that hang", async (t) => {
    const thread = await app.begin("Diego", "Before");
    await database.frozen(async () => {
      const failed = performance.now();
      const calls = Array.from({ length: 40 }, (_, number) => send(tiers[number % 2], thread, `m${number}`));
      await Promise.all(calls.map((call) => assert.rejects(call, { status: 503 })));
      t.diagnostic(`all calls were refused after ${seconds(failed).toFixed(1)} s`);
      await allAnswer(tiers, 503);
      await tiers[0].printed(/ERROR.*the message store takes no writes/);
    });
    await allAnswer(tiers, 200);
    await send(tiers[0], thread, "After");
  });
});
