// What the audit log keeps, and the ways in which it leaves the product. admin/catalogue.test.js tries every kind.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { before, describe, it } from "node:test";
import { identityProvider } from "../harness/auth/scim.js";
import { company, PASSWORD, persist, post, setUp, signIn, user } from "../harness/company.js";
import { assign, flowOf, publish, step } from "../harness/flows.js";
import { parts } from "../harness/imports.js";
import { assignment } from "../harness/organisation.js";
import { folder, until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { runSql } from "../harness/store/sql.js";
import { apiClient, newKey } from "../integrations/rest-api.js";

const LIMITS = ["user_calls", "app_calls", "account_calls", "address_calls"].map((name) => `${name}=1000000`).join();
const ARGS = ["--web-proxies", "127.0.0.1", "--web-limits", LIMITS];

describe("the audit log", () => {
  const account = sharedAccount({ args: [...ARGS, "--log", "info,audit=debug"] });
  let firm;
  before(async () => {
    firm = await company(account);
  });

  const entries = async (filter = {}) => (await firm.admin.call("audit", filter)).rows;
  const values = ({ changes }) => changes.list.map(({ field, old, new: value }) => [field, old, value]);
  const lastValues = async () => values((await entries())[0]);

  it("an entry stays with the person who acted, when the address changes or passes on", async () => {
    const [scim, email] = [await identityProvider(account.web, firm.admin), `${randomUUID()}@example.com`];
    const signedIn = async (name) => {
      const { id } = await firm.admin.call("users/save", {
        user: { name, email, role: "administrator" },
        password: PASSWORD,
      });
      const cookie = await signIn(account.web, "password", { email, password: PASSWORD });
      return { id, ...user({ web: account.web, cookie }, firm.domain) };
    };
    const actionsOf = async ({ id }) => (await entries({ actor_id: id })).map(({ action }) => action);
    const leaver = await signedIn("Leaver");
    await leaver.call("teams/save", { team: { name: "North" } });
    await scim.succeed("DELETE", `/Users/${leaver.id}`);
    // As an earlier release has stored it.
    const old = `'0', (SELECT account FROM staff WHERE id = '${leaver.id}'), 1, '${email}'`;
    runSql(
      account.server,
      `INSERT INTO audit (id, account, made_at, actor, action, subject) VALUES (${old}, 'old', '${email}')`,
    );
    const newcomer = await signedIn("Newcomer");

    assert.deepEqual(
      [await actionsOf(leaver), await actionsOf(newcomer)],
      [["teams/save", "sign-in/password"], ["sign-in/password"]],
    );
    const { rows, names } = await firm.admin.call("audit", { actor: email });
    assert.deepEqual(rows.map(({ actor_id }) => names[actor_id]).sort(), ["Leaver", "Leaver", "Newcomer", undefined]);
    assert.equal(names[email], undefined);

    const moved = `${randomUUID()}@example.com`;
    await scim.patch(`/Users/${newcomer.id}`, { op: "replace", path: 'emails[type eq "work"].value', value: moved });
    assert.deepEqual(await lastValues(), [["email", email, moved]]);
    assert.deepEqual(await actionsOf(newcomer), ["sign-in/password"]);
  });

  it("settings outside the catalogue, the REST API, files and bulk changes have their old and new values", async () => {
    const own = await company(account);
    const [{ call }, api, ana] = [own.admin, await newKey(account.web, own), await own.agent("Ana")];
    const team = await api.post("/teams", { name: "East" });
    const { name } = (await call("Admin/GetDomain")).settings;
    await (await own.app()).begin("Carla", "Hello");
    await own.settle();
    const [ticket] = (await api.get("/cases")).data;
    for (const [act, expected] of [
      [() => call("settings/save", { settings: { retention_days: 30 } }), ["retention_days", 0, 30]],
      [() => call("Admin/ChangeDomain", { settings: { name: "Shop" }, mask: ["name"] }), ["name", name, "Shop"]],
      [() => api.patch(`/cases/${ticket.id}`, { priority: 7 }), ["priority", ticket.priority, 7]],
      [() => call("search/save", { is_enabled: true }), ["is_enabled", false, true]],
      [() => call("provisioning/save-claim", { claim: "groups" }), ["claim", "", "groups"]],
      [() => call("sign-in-limits/save", { longest_hours: 100 }), ["longest_hours", 168, 100]],
      [() => call("people/set-role", { people: [ana.id], role: "supervisor" }), ["role", "agent", "supervisor"]],
      [() => call("people/leave", { people: [ana.id], queues: [own.support] }), ["queues", [own.support], []]],
      [() => call("Admin/DeleteQueue", { id: own.billing }), ["name", "Billing", null]],
      [() => api.patch(`/teams/${team.id}`, { name: "West" }), ["name", "East", "West"]],
      [() => api.patch(`/people/${ana.id}`, { disabled: true }), ["disabled", false, true]],
      [
        () => api.patch("/configuration", { configuration: { settings: { retention_days: 9 } } }),
        ["retention_days", 30, 9],
      ],
    ]) {
      await act();
      const logged = values((await entries()).find(({ action }) => action !== "configuration/apply"));
      assert.deepEqual(
        logged.find(([field]) => field === expected[0]),
        expected,
        `${act}`,
      );
    }
    for await (const _ of parts(call, "imports/apply", "people", `email,name\n${ana.email},Anabel\n`));
    assert.deepEqual(await lastValues(), [["name", "Ana", "Anabel"]]);
    await api.get("/configuration");
    assert.equal((await entries())[0].action, "configuration/export");
  });

  it("no entry, line or file has a marked secret or a customer's value", async () => {
    const own = await company(account);
    const [{ call }, api] = [own.admin, await newKey(account.web, own)];
    const marked = () => `MARKED${randomUUID().replaceAll("-", "")}`;
    const url = () => `https://orders.example.com/${marked()}`;
    const twice = async (save) => save(await save({}));
    const shown = [api.secret, (await call("report-keys/create", { name: "Warehouse" })).secret];

    const connection = await twice(({ id }) =>
      call("connections/save", {
        id,
        name: "Orders",
        service: "http",
        settings: { address: url(), auth: "bearer" },
        credentials: { secret: marked() },
      }),
    );
    assert.deepEqual(await lastValues(), [
      ["address", "https://orders.example.com/…", "https://orders.example.com/…"],
      ["credentials.secret", null, "(hidden)"],
    ]);
    const action = (connection) => ({
      kind: "call",
      connection,
      path: `/x?code=${marked()}`,
      headers: { "X-Shop": marked() },
      body: { pin: marked() },
    });
    await twice(({ id, revision }) =>
      call("rules/save", {
        id,
        revision,
        rule: { name: "Tell", trigger: { kind: "manual" }, actions: [action(connection.id)] },
      }),
    );
    await publish(
      own,
      flowOf([step("first", "action", { action: action("Orders") }, { next: "last" }), assign("last", "Support")]),
    );
    await twice(({ id, revision }) => {
      const settings = { kind: "openai", address: url(), model: "any", extra_fields: { user: marked() } };
      const answers = [{ name: "Hours", text: "From nine", examples: [marked()] }];
      return call("bots/save", {
        bot: { id, revision, name: "Bot", settings, answers, out_of_scope: [marked()] },
        key: marked(),
      });
    });
    const server = () => ({ address: url(), model: "any" });
    await call("speech/save", {
      settings: { synthesis: { ...server(), voice: "any" } },
      keys: { synthesis: marked() },
    });
    await call("knowledge/settings/save", {
      settings: { language_model: server() },
      keys: { language_model: marked() },
    });
    const line = await call("Admin/CreateTouchpoint", {
      settings: { address: "Texts", channel: "CHANNEL_SMS", ...own.offered },
    });
    const sms = { number: "+14155550199", account_sid: `AC${"0".repeat(32)}`, server: account.web };
    await call("entrances/save", {
      touchpoint: line.id,
      channel: "sms",
      settings: sms,
      credentials: { token: marked() },
    });
    const { api_key, secret } = await own.app();
    shown.push(api_key, secret);
    await call("users/save", { user: { name: "Pat", email: `${randomUUID()}@example.com` }, password: marked() });
    await call("fields/save", { field: { entity: "company", name: "iban", label: "IBAN", kind: "text" } });
    await twice(({ id }) => call("companies/save", { company: { id, name: "Acme", fields: { iban: marked() } } }));
    await call("cases/save-view", { view: { name: "Hers", filter: { search: marked() } } });
    await call("contacts/create", { name: marked() });
    const connections = [
      { name: "Orders", settings: { address: url(), auth: "bearer" }, secrets: { secret: "CENTRALITA_SECRET_A" } },
    ];
    await api.patch("/configuration", { configuration: { connections }, secrets: { CENTRALITA_SECRET_A: marked() } });

    const stored = runSql(account.server, "SELECT * FROM audit");
    assert.match(stored, /secrets\.secret/);
    await account.server.printed(/secrets\.secret/);
    for (const text of [stored, account.server.output, await (await own.admin.download("audit-log")).text()]) {
      assert.equal(text.match(/.{0,200}MARKED/i)?.[0], undefined);
      for (const secret of shown) assert.ok(!text.includes(secret));
    }
  });

  it("refusals of users and keys are recorded with the client's address, within a limit", async () => {
    const [ana, key] = [await firm.agent("Ana"), await newKey(account.web, firm, assignment("read_only", "account"))];
    const from = { "x-forwarded-for": "10.9.9.9, 2001:db8::7" };
    const refuse = () =>
      assert.rejects(post(`${account.web}/api/roles/save`, {}, { cookie: ana.cookie, ...from }), { status: 403 });
    const summary = async ({ id }) =>
      (await entries({ actor_id: id, is_refused: true })).map(
        (one) => `${one.action} ${one.subject} ${one.outcome} ${one.client}`,
      );
    await refuse();
    await ana.download("history");
    assert.deepEqual(await summary(ana), [
      `download/history ${firm.domain} FORBIDDEN 127.0.0.1`,
      "roles/save roles.manage FORBIDDEN 2001:db8::7",
    ]);
    await key.send("GET", "/audit-log?limit=1");
    await fetch(`${account.web}/scim/v2/Users`, { headers: { authorization: `Bearer ${key.secret}` } });
    assert.deepEqual(await summary(key), [
      "GET /scim/v2/Users people.provision FORBIDDEN 127.0.0.1",
      "GET /api/v1/audit-log audit_log.view FORBIDDEN 127.0.0.1",
    ]);

    for (let count = 0; count < 40; count++) await refuse();
    const kept = await summary(ana);
    assert.equal(kept.length, 31);
    assert.match(kept[0], /further failures are left out/);
  });

  it("a period selects entries, and the file has all of them with no formula", async () => {
    const from = (await entries())[0].made_at + 1;
    await until(() => Date.now() > from);
    for (let count = 0; count < 101; count++) await firm.admin.call("teams/save", { team: { name: `=SUM(${count})` } });
    assert.ok((await entries({ until: from })).every(({ made_at }) => made_at < from));
    const file = await (await firm.admin.download("audit-log", { filter: JSON.stringify({ from }) })).text();
    const lines = file.trim().split("\r\n");
    assert.equal(lines[0], "time_utc,actor_id,actor_name,actor_email,ip_address,action,target,outcome,changes,id");
    assert.equal(
      lines.filter((line) => /,Admin,admin@example.com,127.0.0.1,teams\/save,.*null -> ""=SUM/.test(line)).length,
      101,
    );
    assert.deepEqual([lines.length, file.match(/(^|,)"?=/m)], [103, null]);
    assert.equal((await entries())[0].action, "download/audit-log");
  });

  it("a client with a cursor gets each entry once, while two instances write and one is killed", async () => {
    // AUDIT_CHANGES=10000 takes a few minutes.
    const [CHANGES, WRITERS] = [Number(process.env.AUDIT_CHANGES ?? 600), 16];
    const clock = join(folder(), "clock");
    const start = () => account.cluster.tier(ARGS, { TEST_CLOCK_FILE: clock });
    const instances = [await start(), await start()];
    const session = await setUp(instances[0].web, await account.cluster.link(), "siem@example.com");
    const own = await company(session);
    const { secret } = await newKey(session.web, own);
    const anyWeb = () => instances[Math.floor(Math.random() * 2)].web;

    let [started, isSettled] = [0, false];
    async function write(name) {
      const { id } = await own.admin.call("companies/save", { company: { name } });
      while (started < CHANGES) {
        const number = ++started;
        const company = { id, name: `${name} ${number}` };
        const saving = persist(() =>
          user({ ...session, web: anyWeb() }, own.domain).call("companies/save", { company }),
        );
        if (number === CHANGES / 2) instances[1] = await instances[1].stop("SIGKILL").then(start);
        await saving;
      }
    }
    async function follow() {
      const seen = [];
      for (let cursor = ""; ; ) {
        const isLast = isSettled;
        const page = await persist(() =>
          apiClient(anyWeb(), secret)
            .get(`/audit-log?limit=100${cursor}`)
            .catch(() => null),
        );
        seen.push(...page.data);
        cursor = `&cursor=${page.next_cursor}`;
        if (isLast && !page.has_more) return seen;
      }
    }
    const followers = [follow(), follow()];
    await Promise.all(Array.from({ length: WRITERS }, (_, number) => write(`Company ${number}`)));
    // A kill nearly always leaves entries without an outcome. They are listed once no request can be at work on them.
    const ofAccount = "account = (SELECT account FROM staff WHERE email = 'siem@example.com')";
    const row = `'unfinished', id, ${Date.now()}, '', '', '' FROM account WHERE ${ofAccount.replace("account", "id")}`;
    runSql(account.server, `INSERT INTO audit (id, account, made_at, actor, action, subject) SELECT ${row}`);
    writeFileSync(clock, "181000");
    await until(() => runSql(account.server, `SELECT COUNT(*) FROM audit WHERE position = 0 AND ${ofAccount}`) === "0");
    isSettled = true;

    const stored = runSql(account.server, `SELECT id, outcome FROM audit WHERE ${ofAccount}`).split("\n").sort();
    assert.ok(stored.length > CHANGES);
    for (const seen of await Promise.all(followers))
      assert.deepEqual(seen.map(({ id, outcome }) => `${id}|${outcome ?? ""}`).sort(), stored);
  });
});
