import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { GROUP, identityProvider, PATCH, scimClient, USER } from "../harness/auth/scim.js";
import { company, setUp } from "../harness/company.js";
import { assignment } from "../harness/organisation.js";
import { sharedAccount } from "../harness/shared-account.js";

describe("the SCIM protocol", () => {
  const account = sharedAccount();
  let firm, scim;
  before(async () => {
    firm = await company(account);
    scim = await identityProvider(account.web, firm.admin);
  });

  /** The status and `scimType` of an error. */
  async function refusal(request) {
    const { status, headers, body } = await request;
    assert.equal(headers.get("content-type"), "application/scim+json");
    assert.deepEqual(body.schemas, ["urn:ietf:params:scim:api:messages:2.0:Error"]);
    assert.equal(body.status, String(status));
    return [status, body.scimType].join(" ").trim();
  }

  it("refuses a large body, an unreadable path and too many requests in SCIM's form", async () => {
    const large = { schemas: [USER], userName: "large@example.com", title: "x".repeat(2 << 20) };
    const limited = await account.cluster.tier(["--web-limits", "address_calls=1"]);
    const hasty = scimClient(limited.web, scim.key);
    await hasty.get("/ServiceProviderConfig");
    const tooSoon = await hasty.send("GET", "/Users");
    assert.equal(await refusal(tooSoon), "429");
    assert.ok(Number(tooSoon.headers.get("retry-after")) > 0);
    assert.equal(await refusal(scim.send("POST", "/Users", large)), "413");
    assert.equal(await refusal(scim.send("GET", "/Users/%FF")), "404");
    await limited.stop("SIGTERM");
  });

  it("needs a key with the right to provision for the whole account", async () => {
    assert.equal(await refusal(scimClient(account.web, "cak_wrong").send("GET", "/Users")), "401");
    const ofDomain = await identityProvider(
      account.web,
      firm.admin,
      assignment("administrator", "domains", firm.domain),
    );
    assert.equal(await refusal(ofDomain.send("GET", "/Users")), "403");
  });

  it("shows and changes nothing of another account", async () => {
    const ana = await scim.user("Ana");
    const group = await scim.group("Ours", [ana]);
    const other = await setUp(account.web, await account.cluster.link(), "admin@other.example");
    const theirs = await identityProvider(account.web, (await company(other)).admin);
    const rename = { schemas: [PATCH], Operations: [{ op: "replace", path: "displayName", value: "Theirs" }] };
    for (const path of [`/Users/${ana.id}`, `/Groups/${group.id}`])
      for (const [method, body] of [["GET"], ["PATCH", rename], ["DELETE"]])
        assert.equal(await refusal(theirs.send(method, path, body)), "404", `${method} ${path}`);
    assert.deepEqual((await theirs.group("Ours", [ana])).members, []);
    for (const filter of [`id eq "${ana.id}"`, `userName eq "${ana.userName}"`, 'userName eq "admin@example.com"'])
      assert.equal((await theirs.get("/Users", { filter })).totalResults, 0, filter);
  });

  it("names each mistake, and applies nothing of a refused PATCH", async () => {
    const ana = await scim.user("Ana", { emails: [{ type: "work", value: "ana@mistakes.example" }] });
    const first = { op: "replace", path: "title", value: "Changed" };
    for (const [operation, expected] of [
      [{ op: "move", path: "title" }, "400 invalidSyntax"],
      [{ op: "remove" }, "400 noTarget"],
      [{ op: "add", path: "title" }, "400 invalidValue"],
      [{ op: "add", path: "shoeSize", value: "38" }, "400 invalidPath"],
      [{ op: "add", path: "emails[type eq", value: "a" }, "400 invalidPath"],
      [{ op: "replace", path: "id", value: "1" }, "400 mutability"],
      [{ op: "remove", path: "userName" }, "400 mutability"],
      [{ op: "replace", path: "active", value: "perhaps" }, "400 invalidValue"],
      [{ op: "replace", path: "name", value: 7 }, "400 invalidValue"],
      [{ op: "replace", path: 'emails[value eq "b@example.com"].type', value: "home" }, "400 noTarget"],
      [{ op: "replace", path: "nickName", value: "a".repeat(70_000) }, "400 invalidValue"],
      [{ op: "replace", path: "userName", value: "ADMIN@example.com" }, "409 uniqueness"],
      [{ op: "replace", path: "emails.value", value: "admin@example.com" }, "409 uniqueness"],
    ]) {
      const request = scim.send("PATCH", `/Users/${ana.id}`, { schemas: [PATCH], Operations: [first, operation] });
      assert.equal(await refusal(request), expected, `${operation.op} ${operation.path}`);
    }
    assert.deepEqual(await scim.get(`/Users/${ana.id}`), ana);

    await scim.group("Taken");
    assert.equal(
      await refusal(scim.send("POST", "/Groups", { schemas: [GROUP], displayName: "TAKEN" })),
      "409 uniqueness",
    );
    assert.equal(await refusal(scim.send("GET", "/Users?filter=userName+is+1")), "400 invalidFilter");
    assert.equal(await refusal(scim.send("GET", "/Users?count=many")), "400 invalidValue");
    assert.equal(await refusal(scim.send("DELETE", "/Users")), "405");
    assert.equal(await refusal(scim.send("GET", "/Devices")), "404");
  });

  it("keeps one primary address, which is the user's", async () => {
    const [old, next] = ["old@primary.example", "next@primary.example"];
    const { id } = await scim.user("Ana", { emails: [{ value: old, primary: true }] });
    const add = { op: "add", path: "EMAILS", value: [{ VALUE: next, primary: true }] };
    assert.deepEqual((await scim.patch(`/Users/${id}`, add, add)).emails, [
      { value: old, primary: false },
      { value: next, primary: true },
    ]);
    assert.equal((await firm.admin.call("people/get", { id })).user.email, next);
    const { emails } = await scim.patch(`/Users/${id}`, { op: "remove", path: "emails[primary eq false]" });
    assert.deepEqual(emails, [{ value: next, primary: true }]);
  });

  it("pages through the matches of a filter, with the wanted attributes", async () => {
    const ids = [];
    for (const givenName of ["A", "B", "C"])
      ids.push((await scim.user(givenName, { title: "Paged", name: { givenName, familyName: "Gil" } })).id);
    const query = { filter: 'title eq "paged"', startIndex: 2, count: 1, attributes: "name.givenName" };
    const page = await scim.get("/Users", query);
    assert.deepEqual([page.totalResults, page.startIndex, page.itemsPerPage], [3, 2, 1]);
    assert.deepEqual(page.Resources, [{ schemas: [USER], id: ids[1], name: { givenName: "B" } }]);
    assert.deepEqual((await scim.get("/Users", { ...query, count: -1 })).Resources, []);

    const group = await scim.group("Paged");
    const filter = 'title eq "Paged" or displayName eq "Paged"';
    const both = await scim.succeed("POST", "/.search", { filter, startIndex: 3 });
    assert.deepEqual([both.totalResults, ...both.Resources.map(({ id }) => id)], [4, ids[2], group.id]);
  });
});
