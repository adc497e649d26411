import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { identityProvider, PATCH, USER } from "../harness/auth/scim.js";
import { company, PASSWORD, post } from "../harness/company.js";
import { withOrganisation } from "../harness/organisation.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const DEACTIVATE = { op: "replace", path: "active", value: false };

describe("provisioned users", () => {
  const account = sharedAccount();

  async function centre() {
    const firm = withOrganisation(account, await company(account));
    return { firm, admin: firm.admin, scim: await identityProvider(account.web, firm.admin) };
  }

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
