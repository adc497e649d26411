// Walks the tier's table in docs/reference/access.md, which src/staff/table.rs makes from the code.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { before, describe, it } from "node:test";
import WebSocket from "ws";
import { assertAccessible, needsBrowser } from "../harness/browser/chromium.js";
import { company, PASSWORD, setUp } from "../harness/company.js";
import { freeAddress, ROOT, until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const ROWS = [
  ...readFileSync(`${ROOT}docs/reference/access.md`, "utf8").matchAll(/^\| `(GET|POST) (\S+)` \| (.*) \|$/gm),
].map(([, method, path, cells]) => {
  const [agent, supervisor, administrator, app, audited] = cells.split(" | ").map((cell) => cell === "yes");
  return { method, path, agent, supervisor, administrator, app, audited };
});
const STAFF = ROWS.filter(({ app }) => !app);
const publicAddress = await freeAddress();

describe("the table of access", () => {
  const account = sharedAccount({ args: ["--web-public", publicAddress] });
  let firm;
  before(async () => {
    assert.ok(ROWS.length > 80);
    firm = await company(account);
  });

  /** The reason of the refusal, or OK. */
  async function ask({ method, path }, credentials, { web = account.web, domain = firm.domain, input } = {}) {
    const url = `${web}${path}?${new URLSearchParams({ domain, filter: "{}", ...input })}`;
    const headers = { origin: web, ...credentials };
    if (path.endsWith("/socket") && web === account.web) {
      const socket = new WebSocket(url, { headers });
      const [first] = await once(socket, "message");
      socket.close();
      return JSON.parse(first).problem?.reason ?? "OK";
    }
    // Without these the calls would wait, or end the walker's session.
    const usual = { "/apps/v1/Poll": { after: 1000 }, "/api/me/end-session": { id: "none" } }[path];
    const body = method === "POST" ? JSON.stringify({ ...usual, ...input }) : null;
    const response = await fetch(url, { method, headers, body, redirect: "manual" });
    const text = await response.text();
    if (response.headers.get("location")?.startsWith("/sign-in")) return "UNAUTHENTICATED";
    if (response.status === 403) return "FORBIDDEN";
    if (text.includes("no such page")) return "NO_ROUTE";
    assert.ok(response.status < 500, `${path}: ${text}`);
    return response.ok ? "OK" : JSON.parse(text).reason;
  }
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
    const other = await company(await setUp(account.web, await account.cluster.link(), "other@example.com"));
    const stranger = {
      cookie: (await other.agent("Eve", [], "administrator")).cookie,
      authorization: `Bearer ${(await other.app()).api_key}`,
    };
    for (const row of STAFF) assert.equal(await ask(row, stranger), "FORBIDDEN", row.path);
    const ids = {
      id: [one.root, ana.id, firm.billing],
      conversation: [one.id, one.routing],
      queue: [firm.billing],
      agent: [ana.agent],
      touchpoint: [app.touchpoint],
      thread: [thread],
    };
    const pairs = Object.entries(ids).flatMap(([field, all]) => all.map((id) => [field, id]));
    // That call takes no id, and its limit would run out.
    for (const row of ROWS.filter(({ path }) => path !== "/api/me/password"))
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
