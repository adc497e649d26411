// Tries every call, download and socket of docs/reference/access.md without its rights, and with another team's ids.

import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { asker, distinctInputs, STAFF_ROWS } from "../harness/auth/access-table.js";
import { company } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

/** It is in a message of the other team. */
const SECRET = "Zanzibar";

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

  it("with all rights for one team, no id of another team is read or changed", async () => {
    const [ana, ben] = [await firm.agent("Ana", [firm.billing]), await firm.agent("Ben")];
    const [north, south] = [await firm.team("North", [ana]), await firm.team("South", [ben])];
    const lead = await firm.person("Lena", assignment("administrator", "teams", north));
    await firm.admin.call("settings/save", { settings: { tags: ["VIP"] } });
    const [desk, app] = [await ben.desk(), await firm.app({}, firm.offered)];
    await app.begin("Xenia", `My password is ${SECRET}`);
    const one = await until(() => desk.work[0]);

    const inputs = [
      { id: one.id, conversation: one.id, number: 1, text: "Note", note: true, add: ["VIP"], days: 1 },
      { id: one.case_id, into: one.case_id, other: one.case_id, update: { priority: 9 } },
      { id: one.root, name: "Changed", filter: { contact: one.root } },
      { id: ben.id, user: ben.id, people: [ben.id], team: north, phone: "201" },
      { id: south, filter: { team: south, teams: [south], agent: ben.agent, owners: [ben.agent] } },
      { conversation: one.routing },
      { conversation: one.routing, priority: 9 },
      { conversation: one.routing, target: { queue: firm.billing } },
      { agent: ben.agent },
      { agent: ben.agent, intent: { draining: {} } },
      { agent: ben.agent, queues: [firm.billing] },
      { queue: firm.support, paused: true },
    ];
    const state = async () => {
      const { call } = firm.admin;
      return [
        await call("cases/get", { id: one.case_id }),
        await call("cases/messages", { conversation: one.id }),
        await call("contacts/get", { id: one.root }),
        await call("people/get", { id: ben.id }),
        (await call("Admin/ListQueues")).queues.map(({ paused }) => paused),
        (await call("Admin/ListAgents")).agents.find(({ id }) => id === ben.agent).intent,
      ];
    };
    const before = await state();
    assert.ok(JSON.stringify(before).includes(SECRET));
    // The limits of these would run out.
    for (const row of STAFF_ROWS.filter(({ path }) => !path.startsWith("/api/me/"))) {
      const send = (input) => ask(row, { cookie: lead.cookie }, { input });
      const answers = await Promise.all((await distinctInputs(row, inputs, send)).map(send));
      for (const { text } of answers) assert.ok(!text.includes(SECRET), `${row.path}: ${text}`);
    }
    assert.deepEqual(await state(), before);
  });
});
