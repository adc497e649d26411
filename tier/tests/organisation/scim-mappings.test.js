import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { describe, it } from "node:test";
import { mockProvider } from "../harness/auth/oidc-provider.js";
import { identityProvider, mappingsApplied } from "../harness/auth/scim.js";
import { company } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { sharedAccount } from "../harness/shared-account.js";

describe("group mappings", () => {
  const account = sharedAccount();

  /** Groups belong to the whole account, so each test's names have their own `prefix`. */
  async function centre() {
    const firm = withOrganisation(account, await company(account));
    const { admin, domain } = firm;
    const [scim, prefix] = [await identityProvider(account.web, admin), randomUUID().slice(0, 8)];

    /** What a person has once the mappings are applied. */
    async function stateOf({ id }) {
      const { refused } = await mappingsApplied(admin);
      const [{ user, desk }, teams] = await Promise.all([admin.call("people/get", { id }), admin.call("teams")]);
      return {
        roles: [user.role, ...user.assignments.map(({ role }) => role)],
        team: teams.find((team) => team.id === user.team)?.name,
        leads: teams.filter((team) => team.leads.includes(id)).map(({ name }) => name),
        queues: desk?.queues.toSorted(),
        skills: desk?.skills.map(({ name, level }) => `${name} ${level}`).sort(),
        refusal: refused.find((one) => one.id === id)?.refusal.code,
      };
    }

    return {
      ...firm,
      scim,
      prefix,
      stateOf,
      role: (role) => assignment(role, "domains", domain),
      customRole: firm.role,
      group: (name, users) => scim.group(`${prefix} ${name}`, users),
      map: (name, mapping, caller = admin) =>
        caller.call("provisioning/save-mapping", { mapping: { group_name: `${prefix} ${name}`, ...mapping } }),
    };
  }

  const NOTHING = {
    roles: ["none"],
    team: undefined,
    leads: [],
    queues: undefined,
    skills: undefined,
    refusal: undefined,
  };

  it("groups give roles, teams and a desk, and take them away again", async () => {
    const { admin, scim, prefix, group, map, role, stateOf, support } = await centre();
    const [ana, eva] = [await scim.user("Ana"), await scim.user("Eva")];
    const [north, south, leads] = [
      await group("Team North", [ana]),
      await group("Team South"),
      await group("Leads North", [eva]),
    ];
    const skills = [{ name: "german", level: 40 }];
    const { id } = await map("team *", {
      assignment: role("agent"),
      team_position: "member",
      queues: [support],
      skills,
    });
    await map("Leads *", { team_position: "lead" });
    const agent = { ...NOTHING, roles: ["none", "agent"], team: "North", queues: [support], skills: ["german 40"] };
    assert.deepEqual(await stateOf(ana), agent);
    assert.deepEqual(await stateOf(eva), { ...NOTHING, leads: ["North"] });

    await scim.join(south, ana);
    assert.deepEqual(await stateOf(ana), { ...agent, refusal: "several_teams" });
    await scim.leave(north, ana);
    assert.deepEqual(await stateOf(ana), { ...agent, team: "South" });
    const { rows } = await admin.call("audit", { actor: "provisioning" });
    const [moved] = rows[0].changes.list;
    assert.deepEqual([moved.id, moved.field, moved.old !== moved.new], [ana.id, "team", true]);

    await scim.patch(`/Groups/${leads.id}`, { op: "replace", path: "displayName", value: `${prefix} Leads South` });
    assert.deepEqual((await stateOf(eva)).leads, ["South"]);
    await scim.succeed("DELETE", `/Groups/${leads.id}`);
    assert.deepEqual(await stateOf(eva), NOTHING);
    await admin.call("provisioning/delete-mapping", { id });
    assert.deepEqual(await stateOf(ana), { ...NOTHING, queues: [], skills: [] });
  });

  it("what was set manually stays", async () => {
    const { admin, scim, group, map, role, stateOf, support, billing, agent, team, change } = await centre();
    const ana = await agent("Ana");
    const north = await team("North", [ana], [ana]);
    await change(ana.id, { assignments: [role("author")] });
    await admin.call("people/set-skills", { people: [ana.id], set: [{ name: "german", level: 90 }] });
    const manual = await stateOf(ana);

    const skills = ["german", "french"].map((name) => ({ name, level: 10 }));
    await map("All", {
      assignment: role("author"),
      team_position: "member",
      team: north,
      queues: [support, billing],
      skills,
    });
    await map("All", { team_position: "lead", team: north });
    const all = await group("All", [ana]);
    const withGroup = await stateOf(ana);
    assert.deepEqual([withGroup.queues, withGroup.skills], [[support, billing].sort(), ["french 10", "german 90"]]);
    await scim.leave(all, ana);
    assert.deepEqual(await stateOf(ana), manual);
  });

  it("one person's refusal is shown, stops nobody else, and can be tried again", async () => {
    const { admin, scim, group, map, role, stateOf, team, move } = await centre();
    const [ana, ben] = [await scim.user("Ana"), await scim.user("Ben")];
    await team("Chosen manually", [ana]);
    await map("Team *", { assignment: role("reviewer"), team_position: "member" });
    await group("Team North", [ana, ben]);
    const inNorth = { ...NOTHING, roles: ["none", "reviewer"], team: "North" };
    assert.deepEqual(await stateOf(ben), inNorth);
    assert.deepEqual(await stateOf(ana), { ...inNorth, team: "Chosen manually", refusal: "team_set_manually" });
    await move([ana], "");
    await admin.call("provisioning/retry");
    assert.deepEqual(await stateOf(ana), inNorth);
  });

  it("a mapping for everybody reaches only those whom the provider has sent", async () => {
    const { admin, scim, map, role, stateOf, person } = await centre();
    const [manual, earlier] = [await person("Ana"), await scim.user("Ben")];
    const { id } = await map("", { group_name: "", assignment: role("read_only") });
    const later = await scim.user("Eva");
    for (const sent of [earlier, later]) assert.deepEqual((await stateOf(sent)).roles, ["none", "read_only"]);
    assert.deepEqual(await stateOf(manual), NOTHING);
    await admin.call("provisioning/delete-mapping", { id });
  });

  it("nobody maps what they could not give directly", async () => {
    const { map, role, customRole, person, support } = await centre();
    const rights = ["sign_in.manage", "flows.manage", "templates.manage", "knowledge.write", "knowledge.publish"];
    const eva = await person("Eva", assignment(await customRole(rights), "account"));
    await map("Authors", { assignment: role("author") }, eva);
    for (const mapping of [{ assignment: role("supervisor") }, { team_position: "lead" }, { queues: [support] }])
      await assert.rejects(map("More *", mapping, eva), { status: 403 });

    const { id } = await map("Supervisors", { assignment: role("supervisor") });
    await assert.rejects(map("Supervisors", { id, assignment: role("author") }, eva), { status: 403 });
    await assert.rejects(eva.call("provisioning/delete-mapping", { id }), { status: 403 });
    await assert.rejects(eva.call("provisioning/save-claim", { claim: "name" }), { status: 403 });
    await assert.rejects(map("Idle", {}), { code: "mapping_gives_nothing" });
    await assert.rejects(map("Experts", { skills: [{ name: "german", level: 101 }] }), { code: "mapping_skill" });
    await assert.rejects(map("No star", { team_position: "member" }), { code: "mapping_without_team" });
    await assert.rejects(map("Far", { queues: [(await company(account)).support] }), { status: 404 });
  });

  it("a claim of single sign-on gives the same before the session starts", async () => {
    const { admin, scim, prefix, map, role, stateOf, support } = await centre();
    const provider = await mockProvider(account);
    const ana = await scim.user("Ana");
    await map("Team *", { assignment: role("agent"), team_position: "member", queues: [support] });
    await map("Authors", { assignment: role("author") });
    const [north, authors] = [`${prefix} Team North`, `${prefix} Authors`];

    /** The roles from groups, read without waiting. */
    async function rolesAfter(claims) {
      const email = ana.userName;
      assert.equal(await provider.signIn({ sub: ana.id, email, email_verified: true, ...claims }), email);
      return (await admin.call("people/get", { id: ana.id })).user.assignments.map(({ role }) => role);
    }

    assert.deepEqual(await rolesAfter({ groups: [north] }), []);
    await admin.call("provisioning/save-claim", { claim: "groups" });
    assert.deepEqual(await rolesAfter({ groups: [north, "Unmapped"] }), ["agent"]);
    const { team, queues } = await stateOf(ana);
    assert.deepEqual([team, queues], ["North", [support]]);
    assert.deepEqual(await rolesAfter({ _claim_names: { groups: "src1" } }), ["agent"]);
    assert.deepEqual(await rolesAfter({ userInfo: { groups: authors } }), ["author"]);
    assert.deepEqual(await rolesAfter({}), ["author"], "a missing claim takes nothing away");
    assert.deepEqual(await rolesAfter({ groups: [] }), []);

    await admin.call("provisioning/save-claim", { claim: "groups", missing_claim_removes_groups: true });
    assert.deepEqual(await rolesAfter({ groups: authors }), ["author"]);
    assert.deepEqual(await rolesAfter({ _claim_names: { groups: "src1" } }), ["author"]);
    assert.deepEqual(await rolesAfter({}), []);

    assert.deepEqual(await rolesAfter({ groups: authors }), ["author"]);
    await admin.call("provisioning/save-claim", { claim: "" });
    assert.deepEqual((await stateOf(ana)).roles, ["none"]);
    assert.equal(await provider.signIn({ email: "new@example.com", email_verified: true, groups: [north] }), null);
  });

  it("two instances give people of the same name one desk each", async () => {
    const { admin, scim, group, map, support } = await centre();
    await account.cluster.tier();
    await map("Shift *", { queues: [support] });
    const people = [];
    for (let shift = 0; shift < 8; shift++) {
      const namesakes = await Promise.all([1, 2, 3].map(() => scim.user("Ana Ruiz")));
      await group(`Shift ${shift}`, namesakes);
      people.push(...namesakes);
    }
    await mappingsApplied(admin);
    const users = (await admin.call("users")).filter(({ id }) => people.some((one) => one.id === id));
    const { agents } = await admin.call("Admin/ListAgents", { limit: 100 });
    assert.deepEqual(agents.map(({ id }) => id).sort(), users.map(({ agent }) => agent).sort());
  });
});
