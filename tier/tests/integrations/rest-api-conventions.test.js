// What all operations share: paging, errors, idempotency keys, rate limits, and the life of a key.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { after, before, describe, it } from "node:test";
import { simulatedMailbox } from "../harness/cases/company.js";
import { companyWithClock, HOUR_MS } from "../harness/clock.js";
import { company, setUp } from "../harness/company.js";
import { cleanUp, serve, until } from "../harness/processes.js";
import { caseOpening, importedCase, newKey } from "./rest-api.js";

after(cleanUp);

describe("the REST API", () => {
  let [firm, api] = [];
  before(async () => {
    firm = await companyWithClock();
    api = await newKey(firm.web, firm);
  });
  const idsOf = (rows) => rows.map(({ id }) => id);
  const once = (key, path, body, client = api) => client.send("POST", path, body, { "idempotency-key": key });

  for (const path of ["/teams", "/companies", "/contacts"])
    it(`pages ${path} without a gap or a repeat while rows are renamed and deleted`, async () => {
      const created = [];
      for (const letter of "BCDEFGH") created.push(await api.post(path, { name: letter }));
      const rows = await api.all(path, 2, async (seen) => {
        await api.delete(`${path}/${seen.at(-1).id}`);
        await api.patch(`${path}/${seen.at(-2).id}`, { name: `Z${seen.length}` });
      });
      assert.deepEqual(idsOf(rows).sort(), idsOf(created).sort());
    });

  it("pages cases, conversations that ended at one time, and more messages than the store reads at once", async () => {
    const mailbox = await simulatedMailbox(firm);
    const sent_at = new Date(Date.now() - HOUR_MS).toISOString();
    const texts = Array.from({ length: 130 }, (_, index) => `Text ${index}`);
    const cases = [];
    for (const count of [1, 1, 1, 1, texts.length]) {
      const messages = texts.slice(0, count).map((text) => ({ kind: "customer", text, sent_at }));
      cases.unshift(await api.post("/cases/import", importedCase(mailbox, { created_at: sent_at, messages })));
    }
    const solveLast = (seen) => api.patch(`/cases/${seen.at(-1).id}`, { state: "solved" });
    assert.deepEqual(idsOf(await api.all("/cases?state=unsolved", 2, solveLast)), idsOf(cases));
    assert.equal((await api.all("/cases?state=solved", 1)).length, 2);
    assert.equal((await api.all("/cases", 3)).length, 5);

    const ended = idsOf(await api.all("/conversations?list=ended", 2));
    assert.deepEqual(ended.toSorted(), idsOf(cases).sort());
    assert.deepEqual(idsOf(await api.all("/conversations?list=ended&order=newest_first", 2)), ended.toReversed());
    assert.deepEqual(await api.all(`/conversations?list=ended&until=${sent_at}`), []);
    assert.equal((await api.all(`/conversations?list=ended&since=${sent_at}&until=9999-12-31T23:59:59Z`)).length, 5);

    for (const limit of [60, 100]) {
      const messages = await api.all(`/conversations/${cases[0].conversation_id}/messages`, limit);
      assert.deepEqual(
        messages.map(({ text }) => text),
        texts,
      );
    }
  });

  it("names what is wrong with a request", async () => {
    const { next_cursor } = await api.get("/queues?limit=1");
    for (const [method, path, body, status, code, message] of [
      ["GET", "/teams?colour=red", undefined, 400, "invalid_request", /colour/],
      ["GET", "/teams?limit=101", undefined, 400, "invalid_request", /limit.*100/],
      ["GET", "/conversations?since=yesterday", undefined, 400, "invalid_request", /since/],
      ["POST", "/teams", { name: "A", colour: "red" }, 400, "invalid_request", /colour/],
      ["POST", "/teams", { name: null }, 400, "invalid_request", /name/],
      ["POST", "/teams", [], 400, "invalid_request", /object/],
      ["POST", "/teams", { name: "A\0" }, 422, "invalid_value", /NUL/],
      ["POST", "/teams", { name: "A", lead_ids: ["nobody"] }, 422, "invalid_value", /user/],
      ["GET", "/contacts?email=", undefined, 422, "invalid_value", /email/],
      ["GET", `/teams?cursor=${next_cursor}`, undefined, 422, "invalid_value", /cursor/],
      ["GET", "/teams/nothing", undefined, 404, "not_found", /team/],
      ["POST", "/nothing", {}, 404, "not_found", /no such/],
      ["PUT", "/teams", {}, 405, "method_not_allowed", /GET, POST/],
    ]) {
      const response = await api.send(method, path, body);
      assert.deepEqual([response.status, response.code], [status, code], `${method} ${path}`);
      assert.match(response.body.error.message, message);
    }
    assert.equal((await api.send("PATCH", "/contacts/search", {})).headers.get("allow"), "GET");
  });

  it("performs a POST once for each idempotency key, however many are sent at once", async () => {
    const [key, contact] = [randomUUID(), { name: "Olga", link: "https://crm.example.com/1" }];
    const responses = await Promise.all(Array.from({ length: 12 }, () => once(key, "/contacts", contact)));
    assert.ok(responses.every(({ status, code }) => status === 201 || code === "request_in_progress"));
    const { data } = await api.get("/contacts/search?query=Olga");
    assert.equal(data.length, 1);

    const renamed = await api.patch(`/contacts/${data[0].id}`, { name: "Olga Lind" });
    const replay = await once(key, "/contacts", { link: contact.link, name: contact.name });
    assert.deepEqual([replay.status, replay.headers.get("idempotent-replayed"), replay.body], [201, "true", renamed]);
    assert.equal((await once(key, "/contacts", { name: "Other" })).code, "idempotency_key_reused");
    assert.notEqual((await once(key, "/contacts", contact, await newKey(firm.web, firm))).body.id, renamed.id);

    await api.delete(`/contacts/${renamed.id}`);
    assert.equal((await once(key, "/contacts", contact)).code, "not_found");
  });

  it("opens a case and replies once for each idempotency key, although their files are used up", async () => {
    const mailbox = await simulatedMailbox(firm, "orders@centre.test");
    async function twice(path, body) {
      const [key, file_ids] = [randomUUID(), [(await api.upload("a.txt", "A")).id]];
      const [first, retry] = [
        await once(key, path, { ...body, file_ids }),
        await once(key, path, { ...body, file_ids }),
      ];
      assert.deepEqual([first.status, retry.status, retry.headers.get("idempotent-replayed")], [201, 201, "true"]);
      assert.equal(retry.body.number, first.body.number);
      return first.body;
    }
    const { id, conversation_id } = await twice("/cases", caseOpening(mailbox));
    await twice(`/cases/${id}/messages`, { kind: "message", text: "We are sorry" });
    const messages = await api.all(`/conversations/${conversation_id}/messages`);
    assert.equal(messages.filter(({ files }) => files.length).length, 2);
  });

  it("takes an upload once, within an hour", async () => {
    const { id } = await api.post("/cases/import", importedCase(await simulatedMailbox(firm, "files@centre.test")));
    const note = (...file_ids) => api.send("POST", `/cases/${id}/messages`, { kind: "note", text: "", file_ids });
    const [large, late] = [await api.upload("large.txt", Buffer.alloc(1 << 20)), await api.upload("late.txt", "A")];
    assert.deepEqual(
      [large.name, large.media_type, large.size_bytes],
      ["large.txt", "application/octet-stream", 1 << 20],
    );
    assert.match((await note(large.id, large.id)).text, /invalid_value.*given twice/);
    assert.equal((await note(large.id)).status, 201);
    assert.match((await note(large.id)).text, /invalid_value.*sent before/);
    assert.match((await note("nothing")).text, /invalid_value.*no upload/);
    await firm.advance(2 * HOUR_MS);
    assert.match((await note(late.id)).text, /invalid_value.*expired/);

    for (const [query, bytes, refusal] of [
      ["", 1, /invalid_request.*name/],
      ["?name=empty.txt", 0, /invalid_value.*empty/],
      ["?name=huge.bin", (25 << 20) + 1, /invalid_value.*bytes/],
    ])
      assert.match((await api.send("POST", `/files${query}`, Buffer.alloc(bytes))).text, refusal);
  });

  it("starts one replay of a configuration for each idempotency key", async () => {
    for (const configuration of [{ routing: { miss_limit: 7 } }, {}]) {
      const key = randomUUID();
      const first = await once(key, "/configuration/replays", { configuration });
      const retry = await once(key, "/configuration/replays", { configuration });
      assert.deepEqual([retry.status, retry.headers.get("idempotent-replayed"), retry.body], [202, "true", first.body]);
    }
  });

  it("frees the idempotency key of a refused request", async () => {
    const key = randomUUID();
    assert.equal((await once(key, "/teams", { name: " " })).code, "invalid_value");
    const response = await once(key, "/teams", { name: "Weekend" });
    assert.deepEqual([response.status, response.headers.get("idempotent-replayed")], [201, null]);
  });

  it("refuses a revoked key at once", async () => {
    const other = await newKey(firm.web, firm);
    assert.equal((await other.get("/me")).workspace.id, firm.domain);
    await firm.admin.call("api-keys/revoke", { id: other.id });
    assert.equal((await other.send("GET", "/me")).code, "unauthenticated");
  });

  it("forgets idempotency keys after a day, and refuses a key that has expired", async () => {
    const [key, brief] = [randomUUID(), await newKey(firm.web, firm, undefined, 1)];
    const first = await once(key, "/contacts", { name: "Per" });
    await firm.advance(23 * HOUR_MS);
    await brief.get("/me");
    assert.equal((await once(key, "/contacts", { name: "Per" })).body.id, first.body.id);
    await firm.advance(2 * HOUR_MS);
    assert.match((await brief.send("GET", "/me")).body.error.message, /expired/);
    assert.equal((await once(key, "/contacts", { name: "Pia" })).status, 201);
  });
});

it("the rate headers count a key's requests down to a refusal", async () => {
  const server = await serve({ args: ["--web-limits", "app_calls=3"] });
  const firm = await company(await setUp(server.web, await server.link()));
  const [api, other] = [await newKey(server.web, firm), await newKey(server.web, firm)];
  const rate = ({ headers }) => ["limit", "remaining"].map((name) => Number(headers.get(`x-ratelimit-${name}`)));
  assert.deepEqual(rate(await api.send("GET", "/teams/nothing")), [3, 2]);
  const refused = await until(() => api.send("GET", "/me").then((response) => response.status !== 200 && response));
  assert.deepEqual([refused.status, refused.code, rate(refused)], [429, "rate_limited", [3, 0]]);
  assert.ok(refused.headers.get("retry-after") >= 1);
  assert.ok(refused.headers.get("x-ratelimit-reset") > Date.parse(refused.headers.get("date")) / 1000);
  assert.deepEqual(rate(await other.send("GET", "/me")), [3, 2]);
});
