// Requests in the shapes that Entra ID and Okta send. Neither service takes part.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { before, describe, it } from "node:test";
import { ENTERPRISE, GROUP, identityProvider, scimClient, USER } from "../harness/auth/scim.js";
import { company, post } from "../harness/company.js";
import { sharedAccount } from "../harness/shared-account.js";

describe("the requests of identity providers", () => {
  const account = sharedAccount();
  let admin, scim;
  before(async () => {
    admin = (await company(account)).admin;
    scim = await identityProvider(account.web, admin);
  });

  const stored = async ({ id }) => (await admin.call("people/get", { id })).user;
  const found = async (path, filter) => (await scim.get(path, { filter })).Resources.map(({ id }) => id);
  const membersOf = async ({ id }) => (await scim.get(`/Groups/${id}`)).members.map(({ value }) => value);

  // The steps of the "SCIM 2.0 Spec Test" that Okta publishes for Runscope. The account has only its first administrator.
  it("Okta's published test passes on a new account", async () => {
    const LIST = "urn:ietf:params:scim:api:messages:2.0:ListResponse";
    const ERROR = "urn:ietf:params:scim:api:messages:2.0:Error";
    async function ask(status, schema, path, body) {
      const response = await scim.send(body ? "POST" : "GET", path, body, "application/scim+json; charset=utf-8");
      assert.deepEqual([response.status, response.body.schemas.includes(schema)], [status, true], path);
      return response.body;
    }
    const withName = (name) => ask(200, LIST, `/Users?${new URLSearchParams({ filter: `userName eq "${name}"` })}`);
    function assertWhole({ id, name, userName, active, emails }) {
      const required = { id, given: name.givenName, family: name.familyName, userName, active, email: emails[0].value };
      for (const [what, value] of Object.entries(required)) assert.ok(value, `${what} is empty`);
    }

    const page = await ask(200, LIST, "/Users?count=1&startIndex=1");
    assert.deepEqual([page.itemsPerPage, page.startIndex, page.totalResults], [1, 1, 1]);
    assertWhole(page.Resources[0]);
    const first = await ask(200, USER, `/Users/${page.Resources[0].id}`);
    assertWhole(first);
    assert.equal(first.id, page.Resources[0].id);
    const unknown = await ask(404, ERROR, "/Users/010101001010101011001010101011");
    assert.deepEqual([Boolean(unknown.detail), unknown.status], [true, "404"]);

    const [userName, name] = ["Runscope17Marta@example.com", { givenName: "Runscope17", familyName: "Marta" }];
    for (const absent of ["abcdefgh@example.com", userName]) assert.equal((await withName(absent)).totalResults, 0);
    const emails = [{ primary: true, value: userName, type: "work" }];
    const sent = { schemas: [USER], userName, name, emails, displayName: "Runscope17 Marta", active: true };
    const created = await ask(201, USER, "/Users", sent);
    for (const user of [created, await ask(200, USER, `/Users/${created.id}`)])
      assert.deepEqual([user.userName, user.name, user.active, user.emails], [userName, name, true, emails]);
    await ask(409, ERROR, "/Users", sent);
    assert.equal((await withName(userName.toUpperCase())).totalResults, 1);
    assert.deepEqual((await ask(200, LIST, "/Groups")).Resources, []);
    assert.equal((await scimClient(account.web, "wrong").send("GET", "/Users")).status, 401);
  });

  it("Entra ID creates, changes, deactivates and deletes a user", async () => {
    assert.deepEqual(await found("/Users", `userName eq "${randomUUID()}"`), []);
    const manager = await scim.user("Marta");
    const ana = await scim.succeed("POST", "/Users?aadOptscim062020", {
      schemas: [USER, ENTERPRISE],
      externalId: "aruiz",
      userName: "Ana.Ruiz@corp.example",
      active: true,
      meta: { resourceType: "User" },
      name: { formatted: "Ana Ruiz", familyName: "Ruiz", givenName: "Ana" },
      roles: [],
      title: null,
    });
    assert.deepEqual(await found("/Users", 'userName eq "ana.ruiz@CORP.example"'), [ana.id]);
    assert.deepEqual(await found("/Users", 'externalId eq "aruiz"'), [ana.id]);
    assert.equal((await stored(ana)).email, "ana.ruiz@corp.example");

    const path = `/Users/${ana.id}`;
    const changed = await scim.patch(
      path,
      { op: "Replace", path: 'emails[type eq "work"].value', value: "ana@corp.example" },
      { op: "Add", path: 'phoneNumbers[type eq "mobile"].value', value: "+34 600 111 222" },
      { op: "Add", path: 'addresses[type eq "work"].locality', value: "Vigo" },
      { op: "Add", path: 'roles[primary eq "True"].value', value: "staff" },
      { op: "Add", path: `${ENTERPRISE}:manager`, value: manager.id },
      { op: "Add", path: "urn:ietf:params:scim:schemas:extension:Corp:2.0:User:badge", value: "7" },
      { op: "replace", value: { "name.familyName": "Ruiz Gil", [`${ENTERPRISE}:department`]: "Care" } },
    );
    assert.deepEqual(changed.emails, [{ type: "work", value: "ana@corp.example" }]);
    assert.deepEqual(changed.phoneNumbers, [{ type: "mobile", value: "+34 600 111 222" }]);
    assert.deepEqual(changed.addresses, [{ type: "work", locality: "Vigo" }]);
    assert.deepEqual(changed.roles, [{ primary: true, value: "staff" }]);
    assert.deepEqual(changed[ENTERPRISE], { department: "Care", manager: { value: manager.id } });
    const { name, email, role } = await stored(ana);
    assert.deepEqual([name, email, role], ["Ana Ruiz Gil", "ana@corp.example", "none"]);
    assert.deepEqual(await found("/Users", 'emails[type eq "work"].value eq "ana@corp.example"'), [ana.id]);
    assert.deepEqual(await found("/Users", `id eq "${ana.id}" and manager eq "${manager.id}"`), [ana.id]);

    const withoutManager = await scim.patch(path, { op: "Remove", path: `${ENTERPRISE}:manager` });
    assert.deepEqual(withoutManager[ENTERPRISE], { department: "Care" });
    assert.equal((await scim.patch(path, { op: "Replace", path: "active", value: "False" })).active, false);
    assert.equal((await stored(ana)).disabled, true);
    assert.deepEqual(await found("/Users", 'externalId eq "aruiz"'), [ana.id]);

    assert.equal((await scim.send("DELETE", path)).status, 204);
    assert.equal((await scim.send("GET", path)).status, 404);
    assert.deepEqual(await found("/Users", 'externalId eq "aruiz"'), []);
  });

  it("Entra ID removes only the member that it names in the value", async () => {
    const [ana, ben] = [await scim.user("Ana"), await scim.user("Ben")];
    const schemas = [GROUP, "http://schemas.microsoft.com/2006/11/ResourceManagement/ADSCIM/2.0/Group"];
    const group = await scim.succeed("POST", "/Groups", { schemas, externalId: randomUUID(), displayName: "Care" });
    const path = `/Groups/${group.id}`;
    const member = ({ id }) => ({ $ref: null, value: id });
    await scim.patch(path, { op: "Add", path: "members", value: [member(ana), member(ben)] });
    await scim.patch(path, { op: "Remove", path: "members", value: [member(ana)] });
    await scim.patch(path, { op: "Remove", path: "members", value: [] });
    await scim.patch(path, { op: "Replace", path: "displayName", value: "Customer care" });
    assert.deepEqual(await membersOf(group), [ben.id]);

    const query = { excludedAttributes: "members", filter: 'displayName eq "customer care"' };
    const [listed] = (await scim.get("/Groups", query)).Resources;
    assert.deepEqual([listed.id, listed.members], [group.id, undefined]);
    assert.deepEqual(await found("/Groups", `id eq "${group.id}" and members[value eq "${ben.id}"]`), [group.id]);
    assert.deepEqual(await found("/Groups", `id eq "${group.id}" and members eq "${ana.id}"`), []);
  });

  it("Okta replaces a whole user, and deactivates without a path", async () => {
    const [email, password] = ["ben@okta.example", "a long enough password"];
    const resource = {
      schemas: [USER],
      userName: email,
      name: { givenName: "Ben", familyName: "Okafor" },
      emails: [{ primary: true, value: email, type: "work" }],
      externalId: "00u1",
      groups: [],
      password,
      active: true,
    };
    const { status, headers, body: ben } = await scim.send("POST", "/Users", resource, "application/json");
    assert.deepEqual([status, headers.get("location"), ben.password], [201, `${scim.url}/Users/${ben.id}`, undefined]);
    await assert.rejects(post(`${account.web}/sign-in/password`, { email, password }), { status: 401 });
    const repeated = await scim.send("POST", "/Users", resource);
    assert.deepEqual([repeated.status, repeated.body.scimType], [409, "uniqueness"]);

    await scim.succeed("PUT", `/Users/${ben.id}`, { ...ben, name: { givenName: "Benjamin", familyName: "Okafor" } });
    assert.equal((await stored(ben)).name, "Benjamin Okafor");
    for (const active of [false, true]) {
      await scim.patch(`/Users/${ben.id}`, { op: "replace", value: { active } });
      assert.equal((await stored(ben)).disabled, !active);
    }
  });

  it("Okta renames a group, and changes its members by filter and as a whole", async () => {
    const [ana, ben, eva] = [await scim.user("Ana"), await scim.user("Ben"), await scim.user("Eva")];
    const group = await scim.group("Pushed");
    const path = `/Groups/${group.id}`;
    await scim.join(group, ana, ben);
    const renamed = await scim.patch(path, { op: "replace", value: { id: group.id, displayName: "Renamed" } });
    assert.deepEqual([renamed.displayName, renamed.members.length], ["Renamed", 2]);
    await scim.patch(
      path,
      { op: "remove", path: `members[value eq "${ana.id}"]` },
      { op: "add", path: "members", value: [{ value: eva.id, display: eva.userName }] },
    );
    assert.deepEqual(await membersOf(group), [ben.id, eva.id]);
    await scim.succeed("PUT", path, { schemas: [GROUP], displayName: "Renamed", members: [{ value: ana.id }] });
    assert.deepEqual(await membersOf(group), [ana.id]);
    assert.equal((await scim.get(`/Users/${ana.id}`)).groups[0].display, "Renamed");
    await scim.succeed("DELETE", path);
    assert.equal((await scim.get(`/Users/${ana.id}`)).groups, undefined);
  });
});
