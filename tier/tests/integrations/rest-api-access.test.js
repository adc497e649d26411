// Every operation of the OpenAPI file is tried without its rights, and with the ids of another team and account.

import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { securedCluster } from "../harness/auth/secured-cluster.js";
import { setUp } from "../harness/company.js";
import { assignment } from "../harness/organisation.js";
import { cleanUp } from "../harness/processes.js";
import { runSql } from "../harness/store/sql.js";
import { addPicture } from "../knowledge/library.js";
import { apiClient, caseOpening, companyWithData, importedCase, newKey, submittedReview } from "./rest-api.js";

/** The operations with ids in their paths whose body has required fields. */
const BODIES = {
  create_message: { kind: "note", text: "Hello" },
  create_case_message: { kind: "note", text: "Hello" },
  redact_message: { passage: "Her" },
  update_recording: { is_paused: true },
};
/** The operations that need other ids than the company's. */
const OWN_IDS = {};
/** Contacts and companies belong to the account, articles to the workspace, and a replay to its key. */
const OF_NO_TEAM = /^\/(contacts|companies|configuration|article)/;

describe("each operation", () => {
  let [cluster, server, firm, operations] = [];
  before(async () => {
    cluster = await securedCluster();
    server = await cluster.tier();
    firm = await companyWithData(await setUp(server.web, await cluster.link()));
    const replay = await firm.api.post("/configuration/replays", { configuration: { routing: { miss_limit: 7 } } });
    firm.ids.replay_id = replay.id;
    const article = await firm.api.post("/articles", { language: "en", title: "Fees", body: "", audience: "public" });
    firm.ids.article_id = article.id;
    firm.ids.picture_id = await addPicture(firm.admin, Number(article.id));
    await firm.api.patch(`/articles/${article.id}`, { body: `![](picture:${firm.ids.picture_id})`, published: true });
    firm.ids.category_id = (await firm.api.post("/article-categories", { name: "Cards" })).id;
    // An empty recording is enough here. The tests of voice download a real one.
    const recording = `INSERT INTO recording SELECT id, 'call', thread, domain, '', 'finished', started_at, 0, 0, '{}', '', 0, 'null'
      FROM conversation WHERE id = '${firm.ids.conversation_id}'`;
    runSql(server, recording);
    firm.ids.recording_id = "call";
    firm.ids.review_id = await submittedReview(firm, firm.ids.team_id);
    const messages = [{ kind: "customer", text: "Hi", html: "<b>Hi</b>", sent_at: new Date().toISOString() }];
    const second = importedCase(firm.mailbox, { agent_id: firm.ana.agent_id, messages });
    const { id: into_case_id, conversation_id } = await firm.api.post("/cases/import", second);
    OWN_IDS.get_message_html = { conversation_id, number: 1 };
    BODIES.merge_case = { into_case_id };
    BODIES.merge_contact = { into_contact_id: (await firm.api.post("/contacts", { name: "Twin" })).id };
    const { paths } = await (await fetch(`${server.web}/api/v1/openapi.json`)).json();
    operations = Object.entries(paths).flatMap(([path, methods]) =>
      Object.entries(methods).map(([method, operation]) => ({ path, method: method.toUpperCase(), ...operation })),
    );
    assert.ok(operations.length >= 39);
  });
  after(cleanUp);

  function attempt(api, { method, path, operationId, requestBody }) {
    const ids = { ...firm.ids, ...OWN_IDS[operationId] };
    const filled = path.replace(/\{(\w+)\}/g, (_, name) => ids[name] ?? assert.fail(`no ${name}`));
    return api.send(method, filled, requestBody && (BODIES[operationId] ?? {}));
  }
  const withIds = () => operations.filter(({ path }) => path.includes("{"));

  /** The lists that show one of the company's ids to a key. */
  async function listsWithIds(api) {
    const { number, position, article_id, category_id, recording_id, ...ids } = firm.ids;
    const lists = operations.filter(({ method, path }) => method === "GET" && !path.includes("{"));
    const showing = [];
    for (const path of [...lists.map(({ path }) => path), "/conversations?list=ended"]) {
      const { text } = await api.send("GET", path);
      if ([...Object.values(ids), firm.liveConversation.id].some((id) => text.includes(id))) showing.push(path);
    }
    return showing;
  }

  it("refuses a wrong key", async () => {
    for (const operation of operations)
      assert.equal((await attempt(apiClient(server.web, "cak_wrong"), operation)).status, 401, operation.operationId);
  });

  it("refuses a key that has every right but one that it needs", async () => {
    const all = (await firm.api.get("/me")).rights;
    const keys = new Map();
    async function keyWithout(missing) {
      if (!keys.has(`${missing}`)) {
        const role = await firm.role(all.filter((right) => !missing.includes(right)));
        keys.set(`${missing}`, await newKey(server.web, firm, assignment(role, "account")));
      }
      return keys.get(`${missing}`);
    }
    const open = [];
    for (const operation of operations) {
      const { any_of, all_of } = operation["x-rights"];
      const lacks = any_of ? [any_of] : all_of.map((right) => [right]);
      if (!lacks.length) open.push(`${operation.method} ${operation.path}`);
      for (const missing of lacks)
        assert.equal((await attempt(await keyWithout(missing), operation)).code, "forbidden", operation.operationId);
    }
    const published = [
      "/articles/search",
      "/articles/{article_id}/pictures/{picture_id}",
      "/articles/{article_id}/published",
    ];
    const expected = [...published, "/fields", "/me", "/queues", "/statuses", "/tags", "/touchpoints"];
    assert.deepEqual(
      open.sort(),
      expected.map((path) => `GET ${path}`),
    );
  });

  it("hides another account's resources", async () => {
    const other = await companyWithData(await setUp(server.web, await cluster.link(), "other@example.com"));
    // First, because its audit log then has the ids that it has sent.
    assert.deepEqual(await listsWithIds(other.api), []);
    for (const operation of withIds())
      assert.equal((await attempt(other.api, operation)).code, "not_found", operation.operationId);
    for (const path of ["/articles", "/article-categories", "/articles/search?query=fees"])
      assert.deepEqual((await other.api.get(path)).data, []);

    const { ids } = firm;
    for (const [path, changes] of [
      [`/people/${other.ids.person_id}`, { team_id: ids.team_id }],
      [`/people/${other.ids.person_id}`, { queue_ids: [firm.support] }],
      [`/teams/${other.ids.team_id}`, { lead_ids: [ids.person_id] }],
      [`/contacts/${other.ids.contact_id}`, { company_id: ids.company_id }],
      [`/cases/${other.ids.case_id}`, { company_id: ids.company_id }],
      [`/cases/${other.ids.case_id}`, { agent_id: firm.ana.agent_id }],
      [`/cases/${other.ids.case_id}`, { queue_id: firm.support }],
    ]) {
      const { code, text } = await other.api.send("PATCH", path, changes);
      assert.ok(["invalid_value", "forbidden"].includes(code), `${path}: ${text}`);
    }
    const file_ids = [(await firm.api.upload("a.txt", "A")).id];
    for (const [path, body] of [
      ["/cases", caseOpening(firm.mailbox)],
      ["/cases", caseOpening(other.mailbox, { contact_id: ids.contact_id })],
      ["/cases", caseOpening(other.mailbox, { file_ids })],
      [`/cases/${other.ids.case_id}/merge`, { into_case_id: ids.case_id }],
      [`/contacts/${other.ids.contact_id}/merge`, { into_contact_id: ids.contact_id }],
    ]) {
      const { code, text } = await other.api.send("POST", path, body);
      assert.ok(["invalid_value", "forbidden"].includes(code), `${path}: ${text}`);
    }
  });

  it("keeps a key within its team", async () => {
    const keyFor = (team) => newKey(server.web, firm, assignment("administrator", "teams", team));
    const [own, foreign] = [await keyFor(firm.ids.team_id), await keyFor(await firm.team("Other"))];
    for (const operation of withIds().filter(({ path }) => !OF_NO_TEAM.test(path))) {
      const { code } = await attempt(foreign, operation);
      assert.ok(["forbidden", "not_found"].includes(code), operation.operationId);
      if (operation.method === "GET") assert.equal((await attempt(own, operation)).status, 200, operation.operationId);
    }
    assert.deepEqual(await listsWithIds(foreign), ["/companies", "/contacts"]);
    assert.ok((await listsWithIds(own)).includes("/conversations?list=ended"));

    const contact = `/contacts/${firm.ids.contact_id}`;
    assert.equal((await foreign.get(contact)).fields, null);
    assert.equal((await foreign.send("PATCH", contact, { name: "Changed" })).code, "forbidden");
  });

  it("opens a case only in the key's queues", async () => {
    const keyFor = (queue) => newKey(server.web, firm, assignment("supervisor", "queues", queue));
    const opening = caseOpening(firm.mailbox);
    assert.equal((await (await keyFor(firm.billing)).send("POST", "/cases", opening)).code, "forbidden");
    assert.deepEqual(await firm.api.all(`/contacts?email=${opening.customer_email}`), []);
    await (await keyFor(firm.support)).post("/cases", opening);
  });

  it("gives no right that the key lacks", async () => {
    const role = await firm.role(["people.manage"]);
    const api = await newKey(server.web, firm, assignment(role, "account"));
    const person = { name: "Eve", email: "eve@example.com", role: "none" };
    for (const more of [{ role: "administrator" }, { further_roles: [{ role_id: "planner", scope: "account" }] }])
      assert.equal((await api.send("POST", "/people", { ...person, ...more })).code, "forbidden");
    await api.post("/people", person);
  });

  it("succeeds with the rights and the right ids", async () => {
    const isDeletion = ({ method }) => method === "DELETE";
    for (const operation of withIds().sort((one, other) => isDeletion(one) - isDeletion(other))) {
      // It needs a live call, which voice/recording.test.js has.
      if (operation.operationId === "update_recording") continue;
      const { status, text } = await attempt(firm.api, operation);
      assert.ok(status < 300 && operation.responses[status], `${operation.operationId}: ${text}`);
    }
  });
});
