// The feed of changes at two instances, with transactions that commit late. `./test citus` runs it on Citus.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, it } from "node:test";
import { agentAtDesk, DAY_MS, MINUTE_MS, simulatedMailbox } from "../harness/cases/company.js";
import { company, persist } from "../harness/company.js";
import { assignment } from "../harness/organisation.js";
import { folder, launch, needsPostgres, postgresProgram, until } from "../harness/processes.js";
import { settleWith } from "../harness/settle.js";
import { sharedAccount } from "../harness/shared-account.js";
import { runSql } from "../harness/store/sql.js";
import { assertEachChangeArrives, assertEqualsStore, copyKeptBy } from "./change-feed.js";
import { apiClient, caseOpening, importedCase, newKey } from "./rest-api.js";

describe("the feed of changes", needsPostgres, () => {
  const env = { TEST_CLOCK_FILE: join(folder(), "clock") };
  const account = sharedAccount({ env });
  const sql = (statement) => runSql(account, statement);

  /** Runs statements in a transaction, and returns the function that commits it. */
  async function hold(statements) {
    const session = launch(postgresProgram("psql"), ["-XAtq", "-vON_ERROR_STOP=1", account.store[1]]);
    session.child.stdin.write(`BEGIN; ${statements}; SELECT 'held';\n`);
    await session.printed(/held/);
    return async () => {
      session.child.stdin.end("COMMIT; SELECT 'committed';\n");
      await session.printed(/committed/);
    };
  }

  it("costs nothing before it is read, and misses no transaction that began earlier or commits late", async () => {
    const api = await newKey(account.web, await company(account));
    const [ida, eva] = [await api.post("/contacts", { name: "Ida" }), await api.post("/contacts", { name: "Eva" })];
    const rename = (name) => hold(`UPDATE contact SET name = '${name}' WHERE id = '${ida.id}'`);
    assert.equal(sql("SELECT COUNT(*) FROM pending_change"), "0");

    const commitEarlier = await rename("Ida Berg");
    const copy = copyKeptBy(api.get);
    for (const page of [await copy.readPage(), await copy.readPage()]) assert.equal(page.has_more, true);
    await commitEarlier();
    await copy.catchUp();
    assert.equal(copy.records.get(`contact ${ida.id}`).name, "Ida Berg");

    const commitLate = await rename("Ida Lund");
    await api.patch(`/contacts/${eva.id}`, { name: "Eva Ruiz" });
    const names = async () => (await copy.catchUp()).map(({ contact }) => contact.name);
    assert.deepEqual(await names(), ["Eva Ruiz"]);
    await commitLate();
    assert.deepEqual(await names(), ["Ida Lund"]);
  });

  it("lists every kind of change, and only what a key may read in its whole workspace", async () => {
    const firm = await company(account);
    await assertEachChangeArrives(firm, await newKey(account.web, firm));

    const role = await firm.admin.call("roles/save", { role: { name: "CRM", rights: ["contacts.view"] } });
    const kindsOf = async ({ get }) => new Set((await copyKeptBy(get).catchUp()).map(({ kind }) => kind));
    assert.deepEqual(
      await kindsOf(await newKey(account.web, firm, assignment(role.id, "account"))),
      new Set(["contact"]),
    );
    assert.deepEqual(await kindsOf(await newKey(account.web, await company(account))), new Set(["contact"]));
    const reader = await firm.admin.call("roles/save", { role: { name: "Reader", rights: ["conversations.view"] } });
    const ofQueue = await newKey(account.web, firm, assignment(reader.id, "queues", firm.support));
    assert.equal((await ofQueue.send("GET", "/changes")).code, "forbidden");
  });

  it("keeps two copies equal to the store during mixed traffic at two instances, while the database stalls", async () => {
    // FEED_ROUNDS=100 takes a few minutes.
    const [ROUNDS, WRITERS] = [Number(process.env.FEED_ROUNDS ?? 4), 4];
    const webs = [account.web, (await account.cluster.tier([], env)).web];
    const firm = await company(account);
    await firm.admin.call("settings/save", { settings: { tags: ["vip"] } });
    const [mailbox, app] = [await simulatedMailbox(firm, "mixed@centre.test"), await firm.app({}, firm.offered)];
    const { secret } = await newKey(account.web, firm);
    const { desk } = await agentAtDesk(firm, "Ana");
    let turn = 0;
    const anyWeb = () => webs[turn++ % webs.length];
    /** A change may be refused because of another one. Only a passing failure is repeated. */
    async function send(method, path, body) {
      const headers = { "idempotency-key": randomUUID() };
      const attempt = () => apiClient(anyWeb(), secret).send(method, path, body, headers);
      return (await until(() => attempt().then((answer) => answer.status < 429 && answer))).body;
    }

    async function write(name) {
      const old = await send("POST", "/cases/import", importedCase(mailbox));
      const opened = await send("POST", "/cases", caseOpening(mailbox));
      const { id } = await send("POST", "/companies", { name });
      await persist(() => app.begin(name, "Hello"));
      await send("PATCH", `/contacts/${old.contact_id}`, { name, company_id: id });
      await send("POST", `/conversations/${opened.conversation_id}/tags`, { add: ["vip"] });
      await send("PATCH", `/cases/${opened.id}`, { state: turn % 3 ? "pending" : "solved" });
      for (const { routing: conversation, stage } of desk.work) {
        const command = stage === "assigned" ? "EndContact" : "Complete";
        await desk
          .command(command, { conversation, ...(stage !== "assigned" && { disposition: "Solved" }) })
          .catch(() => {});
      }
      const last = [
        () => send("POST", `/cases/${old.id}/merge`, { into_case_id: opened.id }),
        () => send("POST", `/contacts/${old.contact_id}/merge`, { into_contact_id: opened.contact_id }),
        () => send("DELETE", `/contacts/${old.contact_id}`),
        () => send("DELETE", `/companies/${id}`),
      ];
      await last[Number(name.at(-1)) % last.length]();
    }
    async function writeRounds(writer) {
      for (let round = 0; round < ROUNDS; round++) {
        const writing = write(`Customer ${round} ${(writer + round) % 10}${writer}`);
        // Writes wait for the lock, while the feed can still be read.
        if (writer === 0 && round % 10 === 1)
          await (await hold("LOCK conversation IN SHARE MODE; SELECT pg_sleep(3)"))();
        await writing;
      }
    }

    let isWriting = true;
    const copies = [7, 100].map((limit) => copyKeptBy((path) => send("GET", path), limit));
    const following = copies.map((copy) => until(() => copy.catchUp().then(() => !isWriting), 60 + 10 * ROUNDS));
    await Promise.all(Array.from({ length: WRITERS }, (_, writer) => writeRounds(writer)));
    await firm.settle(webs[1]);
    isWriting = false;
    await Promise.all(following);
    for (const copy of copies) {
      await copy.catchUp();
      assert.ok(copy.records.size > 8 * ROUNDS * WRITERS);
      await assertEqualsStore(copy, apiClient(account.web, secret));
    }
  });

  it("lists a case that closes by itself, and refuses a cursor whose changes are forgotten", async () => {
    const firm = await company(account);
    const api = await newKey(account.web, firm);
    await firm.admin.call("settings/save", { settings: { cases: { reopen_days: 1 } } });
    const created_at = new Date(Date.now() - DAY_MS + 2 * MINUTE_MS).toISOString();
    const given = importedCase(await simulatedMailbox(firm), { state: "solved", created_at, messages: [] });
    const { id } = await api.post("/cases/import", given);
    const [reader, sleeper] = [copyKeptBy(api.get), copyKeptBy(api.get)];
    await Promise.all([reader.catchUp(), sleeper.catchUp()]);
    writeFileSync(env.TEST_CLOCK_FILE, `${3 * MINUTE_MS}`);
    await settleWith({ notBefore: Date.now() + 3 * MINUTE_MS, domains: [firm.domain] }, account.web);
    await reader.catchUp();
    const states = [sleeper, reader].map(({ records }) => records.get(`case ${id}`).state);
    assert.deepEqual(states, ["solved", "closed"]);

    const refusal = async ({ cursor }) => (await api.send("GET", `/changes?cursor=${cursor}`)).code;
    const ofDomain = `WHERE domain = '${firm.domain}'`;
    sql(`UPDATE listed_change SET listed_at = listed_at - ${31 * DAY_MS} ${ofDomain}`);
    await api.post("/contacts", { name: "Uma" });
    await reader.catchUp();
    await firm.settle();
    assert.deepEqual([await refusal(reader), await refusal(sleeper)], [undefined, "cursor_expired"]);
    sql(`UPDATE change_feed SET read_at = read_at - ${31 * DAY_MS} ${ofDomain}`);
    await firm.settle();
    assert.deepEqual([await refusal(reader), sql(`SELECT id FROM listed_change ${ofDomain}`)], ["cursor_expired", ""]);
  });
});
