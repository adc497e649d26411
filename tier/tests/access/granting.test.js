// Nobody gives a right that they lack, and an account keeps an administrator.

import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { company, PASSWORD } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { sharedAccount } from "../harness/shared-account.js";

const AGENT_RIGHTS = ["desk.use", "contacts.search", "contacts.edit", "reports.view_own"];
const CANNOT_GRANT = { status: 403, code: "cannot_grant" };

describe("granting", () => {
  const account = sharedAccount();
  let firm, administrator, here;
  before(async () => {
    firm = withOrganisation(account, await company(account));
    [administrator] = await firm.admin.call("users");
    here = (role) => assignment(role, "domains", firm.domain);
  });
  const refusals = (leftOut) => leftOut.map(({ refusal }) => refusal?.code);

  it("a manager of people gives only her own rights, and changes nobody who has more", async () => {
    const hr = await firm.person("Hana", here(await firm.role(["people.manage", ...AGENT_RIGHTS])));
    const ana = await firm.agent("Ana");
    await firm.change(ana.id, { name: "Ana María" }, hr);

    for (const id of [ana.id, hr.id]) {
      await assert.rejects(firm.change(id, { role: "supervisor" }, hr), CANNOT_GRANT);
      await assert.rejects(firm.change(id, { assignments: [here("author")] }, hr), CANNOT_GRANT);
      await assert.rejects(firm.change(id, { team: await firm.team(id) }, hr), CANNOT_GRANT);
    }
    const people = [ana.id];
    await assert.rejects(hr.call("people/add-role", { people, assignment: here("planner") }), CANNOT_GRANT);
    assert.deepEqual(refusals(await hr.call("people/set-role", { people, role: "administrator" })), ["cannot_grant"]);
    const newcomer = { name: "New", email: "new@example.com", role: "administrator" };
    await assert.rejects(hr.call("users/save", { user: newcomer, password: PASSWORD }), CANNOT_GRANT);

    const { id } = administrator;
    await assert.rejects(hr.call("users/save", { user: { ...administrator, role: "agent" } }), CANNOT_GRANT);
    await assert.rejects(hr.call("users/save", { user: administrator, password: PASSWORD }), CANNOT_GRANT);
    for (const name of ["users/sign-out", "people/reset-second-factor"])
      await assert.rejects(hr.call(name, { id }), CANNOT_GRANT, name);
    await assert.rejects(hr.call("phones/save", { user: id, phone: "201" }), CANNOT_GRANT);
    for (const name of ["people/reset", "people/disable"])
      assert.deepEqual(refusals(await hr.call(name, { people: [id] })), ["cannot_grant"], name);
  });

  it("a role that only claims to come from a group is not given", async () => {
    const { id } = await firm.person("Gus");
    await firm.change(id, { assignments: [{ ...here("author"), is_from_group: true }] });
    assert.deepEqual((await firm.admin.call("people/get", { id })).user.assignments, []);
  });

  it("the administrator of one workspace has neither the account nor another workspace", async () => {
    const local = await firm.person("Lou", here("administrator"));
    const other = withOrganisation(account, await company(account));
    await local.call("Admin/CreateQueue", { settings: { name: "Returns" } });
    for (const name of ["audit", "roles/save", "sign-in-rule/save", "Admin/CreateDomain", "contacts/erase"])
      await assert.rejects(local.call(name), { code: "needs_right" }, name);

    const elsewhere = await other.person("Olga");
    await assert.rejects(local.call("people/get", { id: elsewhere.id }), { status: 404 });
    await assert.rejects(local.call("users/sign-out", { id: elsewhere.id }), { code: "person_elsewhere" });
    assert.ok(!(await local.call("users")).some(({ id }) => id === elsewhere.id));
    await assert.rejects(firm.change(local.id, { domains: [firm.domain, other.domain] }, local), { status: 403 });

    const key = (assignment) => local.call("api-keys/create", { name: assignment.role, days: 30, assignment });
    await key(here("read_only"));
    await assert.rejects(key(assignment("provisioning", "account")), CANNOT_GRANT);
    await assert.rejects(key(assignment("agent", "domains", other.domain)), CANNOT_GRANT);
  });

  it("the author of a role needs its rights, before and after the change", async () => {
    const own = await firm.role(["roles.manage", "live.view"]);
    const author = await firm.person("Rita", assignment(own, "account"));
    const save = (role) => author.call("roles/save", { role });
    await save({ name: "Watcher", rights: ["live.view"] });
    await assert.rejects(save({ id: own, name: "More", rights: ["roles.manage", "people.manage"] }), CANNOT_GRANT);
    const stronger = await firm.role(["audit_log.view"]);
    await assert.rejects(save({ id: stronger, name: "Less", rights: ["live.view"] }), CANNOT_GRANT);
    await assert.rejects(author.call("roles/delete", { id: stronger }), CANNOT_GRANT);
    await assert.rejects(save({ name: "Team Lead", rights: ["live.view"] }), { code: "role_name_taken" });
  });

  it("a reporting key reads no more than its creator", async () => {
    const keeper = await firm.person("Kim", here(await firm.role(["api_keys.manage", "reports.view"])));
    const { id } = await keeper.call("report-keys/create", { name: "Figures", access: "figures" });
    const wider = { id, name: "Customers", access: "customers" };
    for (const name of ["report-keys/create", "report-keys/change"])
      await assert.rejects(keeper.call(name, wider), { about: "conversations.view" }, name);
  });

  it("a change of a role applies at once, and a role that is held cannot be deleted", async () => {
    const id = await firm.role(["live.view"]);
    const holder = await firm.person("Vera", here(id));
    await holder.call("live");
    await firm.admin.call("roles/save", { role: { id, name: "Reader", rights: ["conversations.view"] } });
    await assert.rejects(holder.call("live"), { about: "live.view" });
    await assert.rejects(firm.admin.call("roles/delete", { id }), { code: "role_in_use" });
    await firm.admin.call("people/remove-role", { people: [holder.id], assignment: { role: id } });
    await firm.admin.call("roles/delete", { id });
  });

  it("a released client's save keeps the further roles and the team", async () => {
    const { id, email } = await firm.person("Noor", here("planner"));
    const team = await firm.team("West", [{ id }]);
    await firm.admin.call("users/save", { user: { id, email, name: "Noor", role: "agent" } });
    const { user } = await firm.admin.call("people/get", { id });
    assert.deepEqual([user.team, user.assignments.map(({ role }) => role)], [team, ["planner"]]);
  });

  it("the last administrator stays, even for a user who has all rights", async () => {
    const deputy = await firm.person("Dana", assignment("administrator", "account"));
    for (const change of [{ role: "none" }, { disabled: true }])
      await assert.rejects(firm.change(administrator.id, change, deputy), { code: "last_administrator" });
  });
});
