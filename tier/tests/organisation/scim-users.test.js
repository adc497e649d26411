import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { ENTERPRISE, identityProvider, PATCH, scimClient, USER } from "../harness/auth/scim.js";
import { company, PASSWORD, post } from "../harness/company.js";
import { withOrganisation } from "../harness/organisation.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { runSql } from "../harness/store/sql.js";

const DEACTIVATE = { op: "replace", path: "active", value: false };
const replace = (path, value) => ({ op: "replace", path, value });
const patchOf = (...Operations) => ({ schemas: [PATCH], Operations });

describe("provisioned users", () => {
  const account = sharedAccount();

  async function centre() {
    const firm = withOrganisation(account, await company(account));
    return { firm, admin: firm.admin, scim: await identityProvider(account.web, firm.admin) };
  }

  const refusalsOf = async (admin, { id }) =>
    (await admin.call("provisioning/status")).refused_deactivations?.filter((one) => one.id === id);
  const outcomesOf = async (admin, { id }) =>
    (await admin.call("audit")).rows
      .filter(({ action, subject, outcome }) => action.startsWith("scim/") && subject === id && outcome !== "OK")
      .map(({ action, outcome }) => `${action} ${outcome}`);
  const userOf = async (admin, { id }) => (await admin.call("people/get", { id })).user;

  it("a deactivation ends the session and returns a live conversation before it is answered", async () => {
    const { firm, admin, scim } = await centre();
    const ana = await firm.agent("Ana");
    const desk = await ana.desk();
    const app = await firm.app({}, firm.offered);
    await app.begin("Carla", "Hello");
    const { id } = await until(() => desk.work[0]);

    await scim.patch(`/Users/${ana.id}`, DEACTIVATE);
    await assert.rejects(ana.call("me/sessions"), { status: 401 });
    const [agent] = (await admin.call("Admin/ListAgents")).agents;
    assert.notEqual(agent.lease, "live");
    const colleague = await (await firm.agent("Ben")).desk();
    await until(() => colleague.work.some((one) => one.id === id));

    const { rows } = await admin.call("audit");
    assert.ok(rows.some(({ action, subject }) => action === "scim/deactivate-user" && subject === ana.id));
    await scim.patch(`/Users/${ana.id}`, { ...DEACTIVATE, value: true });
    await assert.rejects(ana.call("me/sessions"), { status: 401 });
  });

  it("the provider takes over a user who was added manually, who keeps role and desk", async () => {
    const { firm, admin, scim } = await centre();
    const ana = await firm.agent("Ana");
    const [found] = (await scim.get("/Users", { filter: `userName eq "${ana.email}"` })).Resources;
    assert.deepEqual([found.id, found.displayName, found.active], [ana.id, "Ana", true]);
    await scim.succeed("PUT", `/Users/${ana.id}`, { schemas: [USER], userName: "aruiz", displayName: "Ana Ruiz" });
    const { user, desk } = await admin.call("people/get", { id: ana.id });
    assert.deepEqual([user.email, user.role, user.name, desk.name], [ana.email, "agent", "Ana Ruiz", "Ana Ruiz"]);
  });

  it("a user without an address gets a placeholder", async () => {
    const { admin, scim } = await centre();
    const { id } = await scim.user(undefined, { userName: "no-address" });
    const { user } = await admin.call("people/get", { id });
    assert.equal(user.name, "no-address");
    assert.match(user.email, /\.invalid$/);
  });

  it("the last administrator is neither deactivated nor deleted", async () => {
    const { admin, scim } = await centre();
    const [{ id }] = (await scim.get("/Users", { filter: 'userName eq "admin@example.com"' })).Resources;
    for (const [method, body] of [["PATCH", { schemas: [PATCH], Operations: [DEACTIVATE] }], ["DELETE"]]) {
      const response = await scim.send(method, `/Users/${id}`, body);
      assert.equal(response.status, 400);
      assert.match(response.body.detail, /last administrator/);
    }
    assert.equal((await admin.call("people/get", { id })).user.disabled, false);
  });

  it("a refused deactivation is reported once however often it is sent, until it is put right", async () => {
    const { admin, scim } = await centre();
    const [last] = (await scim.get("/Users", { filter: 'userName eq "admin@example.com"' })).Resources;
    const path = `/Users/${last.id}`;
    for (const [method, body, action] of [
      ["PATCH", patchOf(DEACTIVATE, replace("title", 5)), "deactivate"],
      ["PUT", { ...last, active: false }, "deactivate"],
      ["DELETE", undefined, "delete"],
    ]) {
      await scim.patch(path, { ...DEACTIVATE, value: true });
      assert.deepEqual(await refusalsOf(admin, last), []);
      const earlier = await outcomesOf(admin, last);
      for (let retry = 0; retry < 3; retry++) assert.equal((await scim.send(method, path, body)).status, 400);
      assert.deepEqual(await outcomesOf(admin, last), [`scim/${action}-user LAST_ADMINISTRATOR`, ...earlier]);
      await scim.patch(path, replace("title", "Founder"));
      const [{ is_shut_out, reason }] = await refusalsOf(admin, last);
      assert.deepEqual([is_shut_out, reason], [false, "LAST_ADMINISTRATOR"]);
    }
    await account.server.printed(new RegExp(`a deactivation was refused.*${last.id}`));
    await admin.call("provisioning/dismiss-refusal", { id: last.id });
    assert.deepEqual(await refusalsOf(admin, last), []);
  });

  it("a malformed part of a deactivation is passed over and reported, and the rest applies", async () => {
    const { admin, scim } = await centre();
    const title = replace("title", "Gone");
    const patches = [
      replace('phoneNumbers[type eq "ipPhone"].value', "17"),
      replace(`${ENTERPRISE}:employeeNumber`, 4711),
      replace("shoeSize", "42"),
      replace("id", "mine"),
      replace("emails[type eq", "a@example.com"),
      replace(17, "x"),
      { op: "remove", path: "userName" },
      { op: "move", path: "nickName", value: "x" },
      { op: "add", path: "nickName" },
      { op: "remove" },
      null,
    ].flatMap((bad) => [patchOf(bad, title, DEACTIVATE), patchOf(replace("Active", "False"), title, bad)]);
    const requests = [
      ...patches.map((body) => ["PATCH", () => body]),
      ["PATCH", () => patchOf({ op: "Replace", value: { "emails[": 1, title: "Gone", [`${USER}:active`]: false } })],
      ["PATCH", () => patchOf(replace("active", 0), title, replace("shoeSize", "42"))],
      ["PUT", (user) => ({ ...user, title: "Gone", active: false, displayName: 7, phoneNumbers: "17" })],
    ];
    for (const [method, bodyFor] of requests) {
      const user = await scim.user("Ana");
      const { status, body } = await scim.send(method, `/Users/${user.id}`, bodyFor(user));
      const about = JSON.stringify(bodyFor(user));
      assert.deepEqual([status, body.active, body.title, body.displayName], [200, false, "Gone", "Ana"], about);
      assert.equal((await userOf(admin, user)).disabled, true, about);
      assert.deepEqual(await outcomesOf(admin, user), ["scim/change-user INVALID"], about);
      const log = await admin.call("audit");
      assert.equal((await scim.send(method, `/Users/${user.id}`, bodyFor(user))).status, 200);
      assert.deepEqual(await admin.call("audit"), log, `repeating ${about}`);
    }
  });

  it("a deactivation shuts the person out even if the rest of its request is refused", async () => {
    const { firm, admin, scim } = await centre();
    const boss = await scim.user("Boss");
    const handOver = replace('emails[type eq "work"].value', boss.userName);
    for (const [status, method, body, query = ""] of [
      [409, "PATCH", patchOf(handOver, DEACTIVATE)],
      [409, "PATCH", patchOf(DEACTIVATE, replace("userName", boss.userName), replace("title", 5))],
      [409, "PUT", { schemas: [USER], userName: boss.userName, active: false }],
      [400, "PUT", { active: false }],
      [400, "PATCH", patchOf(DEACTIVATE, replace("title", "x".repeat(70_000)))],
      [400, "PATCH", patchOf(DEACTIVATE), "?count=many"],
    ]) {
      const ana = await firm.agent("Ana");
      for (let retry = 0; retry < 2; retry++)
        assert.equal((await scim.send(method, `/Users/${ana.id}${query}`, body)).status, status);
      await assert.rejects(ana.call("me/sessions"), { status: 401 });
      const { disabled, email } = await userOf(admin, ana);
      assert.deepEqual([disabled, email], [true, ana.email]);
      assert.deepEqual(await outcomesOf(admin, ana), [`scim/change-user ${status === 409 ? "CONFLICT" : "INVALID"}`]);
      assert.equal((await refusalsOf(admin, ana))[0].is_shut_out, true);
      await scim.patch(`/Users/${ana.id}`, replace("title", "Gone"));
      assert.deepEqual(await refusalsOf(admin, ana), []);
    }
  });

  it("neither a stored conflict nor a later operation holds up a deactivation, and only that is exempt", async () => {
    const { firm, admin, scim } = await centre();
    const [ana, ben, carla, boss] = await Promise.all(["Ana", "Ben", "Carla", "Boss"].map((name) => scim.user(name)));
    await firm.change(ana.id, { email: `${randomUUID()}@example.com` });
    await firm.change(boss.id, { email: ana.userName });
    assert.equal((await scim.send("PATCH", `/Users/${ana.id}`, patchOf(DEACTIVATE))).status, 409);
    assert.equal((await scim.get(`/Users/${ana.id}`)).active, false);
    await scim.patch(`/Users/${ben.id}`, DEACTIVATE, { op: "remove", path: "active" });
    assert.equal((await userOf(admin, ben)).disabled, true);

    const staying = patchOf(DEACTIVATE, replace("active", true), replace("title", 5));
    assert.equal((await scim.send("PATCH", `/Users/${carla.id}`, staying)).status, 400);
    assert.equal((await userOf(admin, carla)).disabled, false);
    assert.equal((await scim.send("PATCH", "/Users/nobody", patchOf(DEACTIVATE, null))).status, 404);
    await scim.succeed("DELETE", `/Users/${carla.id}?count=many`);
  });

  it("a made-up display name follows the provider's surname, and the provider's own does not", async () => {
    const { firm, admin, scim } = await centre();
    const [ana, ben] = [await firm.agent("Ana Ruiz"), await firm.agent("Ben")];
    const nameAfter = async (user, ...operations) => {
      await scim.patch(`/Users/${user.id}`, ...operations);
      return (await userOf(admin, user)).name;
    };
    assert.equal(await nameAfter(ana, replace("title", "Agent")), "Ana Ruiz");
    assert.equal(await nameAfter(ana, replace("name.familyName", "Vega")), "Ana Vega");
    // Okta sends back what it has read.
    const read = await scim.get(`/Users/${ana.id}`);
    await scim.succeed("PUT", `/Users/${ana.id}`, { ...read, name: { ...read.name, familyName: "Sol" } });
    assert.equal((await userOf(admin, ana)).name, "Ana Sol");
    await nameAfter(ana, replace("displayName", "Ana Sol"));
    assert.equal(await nameAfter(ana, replace("name.familyName", "Luna")), "Ana Sol");

    assert.equal(await nameAfter(ben, replace("title", "Agent")), "Ben");
    assert.equal(await nameAfter(ben, replace("name.familyName", "Okafor")), "Ben Okafor");
  });

  it("a filter on an address reads only its users, also those that the last release stored", async () => {
    const { firm, admin, scim } = await centre();
    const [work, home, later] = [1, 2, 3].map(() => `${randomUUID()}@Example.com`);
    const emails = [
      { type: "work", value: work },
      { type: "home", value: home },
    ];
    const ana = await scim.user("Ana", { emails });
    const ben = await scim.user("Ben", { emails: emails.slice(1) });
    const [carla, dora] = [await firm.agent("Carla"), await firm.agent("Dora Gil")];
    await scim.patch(`/Users/${dora.id}`, replace("title", "Agent"));

    // The rows as release 64c82415 left them, and one that no search may read.
    const other = await scim.user("Other");
    for (const sql of [
      "DELETE FROM scim_email",
      "DELETE FROM mark WHERE name = 'complete provisioned users'",
      `UPDATE scim_user SET is_name_made_up = 0, attributes = '${JSON.stringify({
        userName: dora.email,
        displayName: "Dora Gil",
        name: { formatted: "Dora Gil" },
      })}' WHERE staff = '${dora.id}'`,
    ])
      runSql(account.server, sql);
    const upgraded = await account.cluster.tier();
    const client = scimClient(upgraded.web, scim.key);
    const setAttributes = (json) =>
      runSql(account.server, `UPDATE scim_user SET attributes = '${json}' WHERE staff = '${other.id}'`);
    setAttributes("unreadable");
    try {
      const found = async (filter) => (await client.get("/Users", { filter })).Resources.map(({ id }) => id);
      for (const [filter, users] of [
        [`emails.value eq "${work.toUpperCase()}"`, [ana]],
        [`emails eq "${home}"`, [ana, ben]],
        [`emails[value eq "${home}"] and displayName eq "Ben"`, [ben]],
        [`emails[type eq "work"].value eq "${work}"`, [ana]],
        [`emails[type eq "work" and value eq "${home}"]`, []],
        [`emails[type eq "work"].value eq "${carla.email}"`, [carla]],
      ])
        assert.deepEqual(
          await found(filter),
          users.map(({ id }) => id),
          filter,
        );
      await client.patch(`/Users/${ana.id}`, replace("emails", [{ value: later }]));
      assert.deepEqual(await found(`emails.value eq "${later}"`), [ana.id]);
      assert.deepEqual(await found(`emails.value eq "${home}"`), [ben.id]);
    } finally {
      setAttributes("{}");
    }
    const either = await client.get("/Users", { filter: `emails[value eq "${later}" or value eq "${home}"]` });
    assert.equal(either.totalResults, 2);
    await client.patch(`/Users/${dora.id}`, replace("name.familyName", "Paz"));
    assert.equal((await userOf(admin, dora)).name, "Dora Paz");
    await upgraded.stop("SIGTERM");
  });

  it("a deletion takes everything but the name, and frees the address", async () => {
    const { firm, admin, scim } = await centre();
    const ana = await firm.agent("Ana");
    await firm.team("North", [ana], [ana]);
    const group = await scim.group("Leavers", [ana]);
    const portrait = new URL("../../web/example/src/appearance/ana.png", import.meta.url);
    const picture = await ana.call("me/picture", { content: readFileSync(portrait, "base64") });
    await scim.succeed("DELETE", `/Users/${ana.id}`);

    assert.equal((await fetch(`${account.web}/pictures/${picture.id}`)).status, 404);
    await assert.rejects(ana.call("me/sessions"), { status: 401 });
    assert.deepEqual((await admin.call("Admin/ListAgents")).agents, []);
    const [team] = await admin.call("teams");
    assert.deepEqual([team.members, team.leads], [0, []]);
    assert.deepEqual((await scim.get(`/Groups/${group.id}`)).members, []);
    assert.ok(!(await admin.call("users")).some(({ id }) => id === ana.id));
    assert.equal((await admin.call("audit")).names[ana.id], "Ana");

    const successor = await scim.user("Another Ana", { userName: ana.email });
    assert.notEqual(successor.id, ana.id);
    const credentials = { email: ana.email, password: PASSWORD };
    await assert.rejects(post(`${account.web}/sign-in/password`, credentials), { status: 401 });
  });
});
