// Walks the tier's table in docs/reference/access.md with the released roles, an app and another account.

import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { asker, ROWS, STAFF_ROWS } from "../harness/auth/access-table.js";
import { assertAccessible, needsBrowser } from "../harness/browser/chromium.js";
import { company, PASSWORD, setUp } from "../harness/company.js";
import { freeAddress, until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const publicAddress = await freeAddress();

describe("the table of access", () => {
  const account = sharedAccount({ args: ["--web-public", publicAddress, "--web-limits", "user_calls=1000000"] });
  let firm;
  before(async () => {
    assert.ok(ROWS.length > 80);
    firm = await company(account);
  });

  /** The reason of the refusal, or OK. */
  const ask = async (...request) => (await asker(account, firm.domain)(...request)).reason;
  const verdict = (reason) => (["UNAUTHENTICATED", "FORBIDDEN", "NO_ROUTE"].includes(reason) ? reason : "admitted");

  it("nothing is open without credentials, or with wrong ones", async () => {
    for (const row of ROWS)
      for (const credentials of [{}, { cookie: `${account.cookie}x`, authorization: "Bearer wrong" }])
        assert.equal(await ask(row, credentials), "UNAUTHENTICATED", row.path);
  });

  for (const role of ["agent", "supervisor", "administrator"])
    it(`role ${role} has its column, and leaves its entries in the audit log`, async () => {
      const { cookie, email } = await firm.agent(role, [], role);
      for (const row of ROWS) {
        const refusal = row.app ? "UNAUTHENTICATED" : "FORBIDDEN";
        assert.equal(verdict(await ask(row, { cookie })), row[role] ? "admitted" : refusal, row.path);
        if (!row[role]) continue;
        const [last] = (await firm.admin.call("audit")).rows;
        assert.equal(last.actor === email && `/api/${last.action}` === row.path, row.audited, row.path);
      }
    });

  it("an app has its column, and the customers' port has nothing of the staff", async () => {
    const authorization = `Bearer ${(await firm.app()).api_key}`;
    for (const row of ROWS) {
      assert.equal(verdict(await ask(row, { authorization })), row.app ? "admitted" : "UNAUTHENTICATED", row.path);
      const outside = await ask(row, { authorization, cookie: account.cookie }, { web: `http://${publicAddress}` });
      assert.equal(verdict(outside), row.app ? "admitted" : "NO_ROUTE", row.path);
    }
    for (const [method, path] of [
      ["GET", "/sign-in"],
      ["POST", "/sign-in/password"],
    ])
      assert.equal(await ask({ method, path }, {}, { web: `http://${publicAddress}` }), "NO_ROUTE");
    const session = { method: "POST", path: `/chat/${(await firm.chat()).public_key}/session` };
    assert.equal(
      await ask(session, {}, { web: `http://${publicAddress}`, input: { visitor: crypto.randomUUID() } }),
      "OK",
    );
  });

  it("another account's domain is refused, and its ids are answered like ones that do not exist", async () => {
    const [app, ana] = [await firm.app(), await firm.agent("Ana")];
    const thread = await app.begin("Xenia", "Hello");
    const one = await until(async () => (await firm.live()).find(({ routing }) => routing));
    const idOf = async (name, input) => (await firm.admin.call(name, input)).id;
    const team = await idOf("teams/save", { team: { name: "North" } });
    const role = await idOf("roles/save", { role: { name: "Watcher", rights: ["live.view"] } });
    const key = await idOf("api-keys/create", { name: "Key", days: 1, assignment: { role, scope: "account" } });
    const other = await company(await setUp(account.web, await account.cluster.link(), "other@example.com"));
    const stranger = {
      cookie: (await other.agent("Eve", [], "administrator")).cookie,
      authorization: `Bearer ${(await other.app()).api_key}`,
    };
    for (const row of STAFF_ROWS) assert.equal(await ask(row, stranger), "FORBIDDEN", row.path);
    // Only the first save needs no revision, so it would differ from the next for any id.
    for (const name of ["knowledge/settings/save", "speech/save", "queue-audio/save"]) await other.admin.call(name, {});
    const ids = {
      id: [one.root, ana.id, firm.billing, team, role, key],
      conversation: [one.id, one.routing],
      queue: [firm.billing],
      agent: [ana.agent],
      touchpoint: [app.touchpoint],
      thread: [thread],
      team: [team],
    };
    const pairs = Object.entries(ids).flatMap(([field, all]) => all.map((id) => [field, id]));
    // Those calls take no id, and their limits would run out.
    for (const row of ROWS.filter(({ path }) => !/^\/api\/me\/(password|second-factor)/.test(path)))
      await Promise.all(
        pairs.map(async ([field, id]) => {
          const about = (value) => ask(row, stranger, { domain: other.domain, input: { [field]: value } });
          assert.equal(await about(id), await about(`${id}99`), `${row.path} ${field} ${id}`);
        }),
      );
    assert.ok((await other.admin.call("audit")).rows.every(({ actor }) => actor !== "admin@example.com"));
  });

  it("an administrator reads who did what, and no password", needsBrowser, async () => {
    await firm.agent("Ben");
    const page = await firm.admin.page("/admin/audit");
    assert.match(
      await page.getByRole("row").filter({ hasText: "Saved a user" }).first().innerText(),
      /Ben.*admin@example.com.*Succeeded/s,
    );
    assert.ok(!(await page.content()).includes(PASSWORD));
    await assertAccessible(page);
  });
});
