// Tries every call, download and socket of docs/reference/access.md with and without its rights.

import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { asker, STAFF_ROWS } from "../harness/auth/access-table.js";
import { company } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { sharedAccount } from "../harness/shared-account.js";

describe("rights", () => {
  // The walks make far more requests than a person does.
  const account = sharedAccount({ args: ["--web-limits", "user_calls=1000000"] });
  let firm, ask, allRights;
  before(async () => {
    firm = withOrganisation(account, await company(account));
    ask = asker(account, firm.domain);
    allRights = (await firm.admin.call("roles")).rights.map(({ id }) => id);
  });

  /** A user with a desk, whose one role gets the rights that `give` is called with. */
  async function walker() {
    const id = await firm.role(allRights);
    const person = await firm.agent("Walker", [], "none");
    await firm.change(person.id, { assignments: [assignment(id, "account")] });
    const give = (rights) => firm.admin.call("roles/save", { role: { id, name: id, rights } });
    return { cookie: person.cookie, give };
  }

  it("every right is in the table, except those that only widen other requests", () => {
    const named = new Set(STAFF_ROWS.flatMap(({ rights }) => rights));
    assert.deepEqual(
      allRights.filter((right) => !named.has(right)),
      ["recordings.play", "recordings.read_transcripts", "reports.manage", "people.provision"],
    );
  });

  it("a user with all other rights is refused each request that lacks its own", async () => {
    const { cookie, give } = await walker();
    for (const needed of new Set(STAFF_ROWS.map(({ rights }) => rights.join()).filter(Boolean))) {
      const rows = STAFF_ROWS.filter(({ rights }) => rights.join() === needed);
      await give(allRights.filter((right) => !rows[0].rights.includes(right)));
      for (const row of rows) assert.equal((await ask(row, { cookie })).code, "needs_right", row.path);
    }
  });

  it("each right alone opens its requests", async () => {
    const { cookie, give } = await walker();
    const needMore = [];
    for (const right of allRights) {
      await give([right]);
      for (const row of STAFF_ROWS.filter(({ rights }) => rights.includes(right))) {
        const { code, about } = await ask(row, { cookie });
        if (code === "needs_right") needMore.push(`${row.path} ${about}`);
      }
    }
    // An import needs the right for its kind, and the others show or pass on what another right protects.
    assert.deepEqual([...new Set(needMore)].sort(), [
      "/api/conversations/change-customer desk.use",
      "/api/conversations/confirm desk.use",
      "/api/conversations/leave-flow desk.use",
      "/api/flows/replay conversations.view",
      "/api/imports/apply people.manage",
      "/api/imports/preview people.manage",
      "/api/report-keys/change reports.view",
      "/api/report-keys/create reports.view",
      "/api/wallboard-links/create live.view",
    ]);
  });
});
