// Each part of a mixed story loses the answer to one of its commits, which has or has not taken effect.
// COMMITS=all tries every commit in turn. Otherwise SEED draws one for each part.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { after, before, describe, it } from "node:test";
import { action, connect, LOOPBACK, saveRule } from "../harness/automations/rules.js";
import { receiver } from "../harness/automations/webhook-receiver.js";
import { caseOf, simulatedMailbox } from "../harness/cases/company.js";
import { companyWithClock, JOB_LEASE_MS } from "../harness/clock.js";
import { PASSWORD, persist, request, user } from "../harness/company.js";
import { lineMailbox } from "../harness/mail/line-servers.js";
import { cleanUp, needsPostgres, postgres, until } from "../harness/processes.js";
import { commitProxy } from "../harness/store/commit-proxy.js";
import { agentAt, simulatedLine } from "../harness/voice/company.js";
import { caseOpening, importedCase, newKey } from "../integrations/rest-api.js";

const RECOVERY_MAX_S = 10;
const SEED = Number(process.env.SEED ?? 1);
/** No part has more commits. */
const COMMITS_MAX = 60;
const ARGS = [...LOOPBACK, "--web-proxies", "127.0.0.1"];

let database, proxy, firm, api, app, chat, agent, desk, mailbox, importTarget, hook, rule;
let lastAddress = 0;

const count = async (rows) => Number(await database.sql(`SELECT COUNT(*) FROM ${rows}`));
const casesOf = async (name) => (await firm.admin.call("cases", { filter: { search: name } })).rows;
const newName = () => `Customer${randomUUID().slice(0, 8)}`;

async function begin(name, text) {
  const { id: thread } = await persist(() => app.call("Start", { customer: { id: name, name } }));
  await persist(() => app.call("Send", { thread, id: "first", text }));
  return thread;
}

/** A command may have taken effect although it has failed, so its refusal says nothing. */
const finish = ({ routing: conversation }) =>
  until(async () => {
    await desk.command("EndContact", { conversation }).catch(() => {});
    await desk.command("Complete", { conversation, disposition: "Solved" }).catch(() => {});
    return !desk.work.some(({ routing }) => routing === conversation);
  });

/** `act` runs while a commit is lost. `check` gets its result, once all background work has ended. */
const PARTS = {
  chat: {
    commits: 8,
    async act(name) {
      const visitor = await persist(() =>
        chat.visitor(undefined, { "x-forwarded-for": `10.0.0.${++lastAddress % 250}` }),
      );
      await persist(() => visitor.call("send", { id: name, text: name }));
      const thread = await until(() => desk.threads.find((one) => one.summary?.owner && one.summary.preview === name));
      await persist(() => desk.say(thread.id, "Answer", { id: "answer" }));
      await finish(thread.summary);
      return thread.id;
    },
    async check(name, conversation) {
      const { messages } = await firm.admin.call("cases/messages", { conversation });
      assert.deepEqual(messages.map(({ text }) => text).filter(Boolean), [name, "Answer"]);
    },
  },
  mail: {
    commits: 6,
    async act(name) {
      const sent = mailbox.smtp.taken;
      mailbox.imap.add({
        raw: `From: ${name}@customer.test\r\nSubject: ${name}\r\nMessage-ID: <${name}@x>\r\n\r\nHi\r\n`,
      });
      await until(() =>
        casesOf(name).then(
          (rows) => rows.length,
          () => false,
        ),
      );
      await firm.settle().catch(() => {});
      return sent;
    },
    async check(name, sentBefore) {
      const [found, ...more] = await casesOf(name);
      assert.deepEqual(more, []);
      const { messages } = await firm.admin.call("cases/messages", { conversation: found.conversation });
      assert.equal(messages.filter(({ author }) => author === "customer").length, 1);
      const { delivery } = messages.find((message) => message.delivery);
      const sent = mailbox.smtp.taken - sentBefore;
      assert.ok(sent === 1 || (sent === 0 && delivery.cause), `${sent} replies: ${JSON.stringify(delivery)}`);
    },
  },
  case: {
    commits: 4,
    async act(name) {
      const thread = await begin(name, "Hello");
      const [{ id }] = await persist(() => casesOf(name));
      await persist(() => firm.admin.call("cases/update", { id, update: { priority: 7 } }));
      return thread;
    },
    async check(name, thread) {
      assert.deepEqual(
        (await casesOf(name)).map(({ priority }) => priority),
        [7],
      );
      assert.equal((await app.call("ListMessages", { thread })).messages.filter(({ text }) => text).length, 1);
    },
  },
  call: {
    commits: 8,
    // A jump of the clock would end the lease of its line.
    isOnRealTime: true,
    prepare: () => count("call"),
    async act() {
      // A person would see whether the call has begun, before dialling again.
      const call = await agent.call("calls/start", { number: "+34611000002", epoch: desk.epoch }).catch(() => null);
      if (call) await finish(await until(() => desk.work.find((one) => one.call?.state === "talking")));
      return call;
    },
    async check(_, call, callsBefore) {
      await until(async () => {
        for (const one of desk.work) await finish(one);
        return (await count("conversation WHERE is_call = 1 AND ended_at IS NULL")) === 0;
      });
      const calls = (await count("call")) - callsBefore;
      assert.ok(calls === 1 || (calls === 0 && !call), `${calls} calls`);
    },
  },
  "sign-in": {
    commits: 2,
    prepare: (name) => firm.agent(name, []),
    act: (_, { email }) =>
      until(async () => {
        const response = await request(`${firm.web}/sign-in/password`, { email, password: PASSWORD });
        assert.ok([200, 503].includes(response.status), await response.text());
        return response.headers.get("set-cookie")?.split(";")[0];
      }),
    check: (_, cookie) => user({ web: firm.web, cookie }, firm.domain).call("me/sessions"),
  },
  import: {
    commits: 3,
    act(name) {
      const created_at = Date.now() - 60_000;
      const imported = (number) => ({
        ...{ external_id: `${name} ${number}`, state: "solved", queue: firm.billing, created_at },
        ...{ customer_name: name, customer_email: `${name}@customer.test` },
        messages: [{ sent_at: created_at, author: "customer", text: "Hello" }],
      });
      const cases = [1, 2].map(imported);
      return until(async () => {
        const outcomes = await persist(() => firm.admin.call("cases/import", { touchpoint: importTarget, cases }));
        return outcomes.every(({ problem }) => !problem);
      });
    },
    check: async (name) => assert.equal(await count(`support_case WHERE external_id LIKE '${name} %'`), 2),
  },
  job: {
    commits: 4,
    async prepare(name) {
      await begin(name, "Hello");
      await firm.settle();
      hook.requests.length = 0;
      return (await casesOf(name))[0].conversation;
    },
    async act(_, conversation) {
      const isAcknowledged = await firm.admin.call("conversations/run-rule", { conversation, rule }).catch(() => false);
      await firm.settle().catch(() => {});
      return isAcknowledged;
    },
    check(_, isAcknowledged) {
      const keys = new Set(hook.requests.map(({ headers }) => headers["idempotency-key"]));
      assert.ok(keys.size === 1 || (keys.size === 0 && !isAcknowledged), `${keys.size} requests`);
    },
  },
  "import through the API": {
    commits: 5,
    async act(name) {
      const send = (path, body) =>
        until(() => api.send("POST", path, body).then((answer) => answer.status < 500 && answer.body));
      const file = await send("/files?name=invoice.txt", Buffer.from(name));
      const common = { state: "solved", contact_source_id: name, customer_email: `${name}@customer.test` };
      const first = importedCase(importTarget, { ...common, external_id: `${name} 1` });
      first.messages[0].file_ids = [file.id];
      const second = importedCase(importTarget, {
        ...common,
        external_id: `${name} 2`,
        linked_external_ids: [first.external_id],
      });
      await send("/imports/contacts", { contacts: [{ source_id: name, name }] });
      return (await send("/imports/cases", { cases: [first, second] })).data;
    },
    async check(name, results) {
      assert.deepEqual(
        results.flatMap(({ warnings }) => warnings),
        [],
      );
      const [first, second] = await Promise.all(results.map(({ id }) => caseOf(firm, id)));
      assert.deepEqual([first.linked.length, second.linked.length], [1, 1]);
      assert.equal(await count(`support_case WHERE external_id LIKE '${name} %'`), 2);
      const path = `/conversations/${first.id}/messages`;
      const [message, ...more] = (await api.all(path)).filter(({ kind }) => kind === "message");
      assert.deepEqual([(await api.send("GET", `${path}/${message.number}/files/0`)).text, more], [name, []]);
    },
  },
};

/** A new conversation gets its case, and reaches its queue. */
async function assertNewWorkSucceeds() {
  const name = newName();
  async function start() {
    const { id: thread } = await app.call("Start", { customer: { id: name, name } });
    await app.call("Send", { thread, id: "first", text: "Hello" });
    return thread;
  }
  const began = performance.now();
  const thread = await until(() => start().catch(() => false), RECOVERY_MAX_S);
  await until(() => count(`conversation WHERE thread = '${thread}' AND stage = 'inbox'`), RECOVERY_MAX_S);
  return (performance.now() - began) / 1000;
}

/** Gives the seconds until new work succeeded, or nothing if the part has fewer commits. */
async function loseCommit({ prepare, act, check, isOnRealTime }, number, takesEffect) {
  const name = newName();
  const prepared = await prepare?.(name);
  const recovery = proxy.lose(number, takesEffect).then(async (isLost) => {
    if (!isLost) return;
    const seconds = await assertNewWorkSucceeds();
    // A job that the lost commit has taken waits for the end of its lease.
    if (!isOnRealTime) await firm.advance(JOB_LEASE_MS);
    return seconds;
  });
  const acting = act(name, prepared).finally(proxy.disarm);
  const [result, seconds] = await Promise.all([acting, recovery]);
  await firm.advance(JOB_LEASE_MS);
  await check(name, result, prepared);
  assert.ok(!(seconds > RECOVERY_MAX_S), `${seconds} s`);
  return seconds;
}

describe("a commit whose answer is lost", needsPostgres, () => {
  before(async () => {
    database = await postgres({ isMigrated: true });
    proxy = await commitProxy(database);
    firm = await companyWithClock(ARGS, ["--store", proxy.url]);
    const inbox = { simplified: { queues: [firm.billing] } };
    [app, chat, importTarget] = [await firm.app({}, inbox), await firm.chat(), await simulatedMailbox(firm)];
    mailbox = await lineMailbox(firm, { mode: inbox, auto_reply: "We have your mail" });
    await simulatedLine(firm, firm.support);
    agent = await agentAt(firm, "Ana", "204", [firm.support]);
    desk = await agent.desk();
    api = await newKey(firm.web, firm);
    hook = await connect(firm, await receiver());
    rule = await saveRule(firm, "manual", [action("call", hook)], { is_manual: true });
    await firm.settle();
  });
  after(cleanUp);

  it("gives up the number of a case that it has stored", async () => {
    const name = newName();
    const loss = proxy.lose(1, true, name);
    await assert.rejects(app.call("Start", { customer: { id: "carla", name } }), { status: 503 });
    assert.ok(await loss);
    assert.equal(await count("support_case"), 1);
    await assertNewWorkSucceeds();
  });

  it("opens one case for a request of the REST API that is repeated", async () => {
    for (const takesEffect of [true, false]) {
      const [opening, headers] = [
        caseOpening(importTarget, { customer_name: newName() }),
        { "idempotency-key": randomUUID() },
      ];
      const loss = proxy.lose(1, takesEffect, opening.customer_name);
      assert.equal((await api.send("POST", "/cases", opening, headers)).status, 503);
      assert.ok(await loss);
      assert.equal((await api.send("POST", "/cases", opening, headers)).status, 201);
      assert.equal((await casesOf(opening.customer_name)).length, 1);
    }
  });

  for (const [position, [name, part]] of Object.entries(PARTS).entries())
    it(`loses and doubles nothing in the part "${name}"`, async (test) => {
      if (process.env.COMMITS !== "all") {
        const drawn = (SEED * 7919 + position * 104_729) % (2 * part.commits);
        return loseCommit(part, 1 + (drawn >> 1), drawn % 2 === 1);
      }
      const times = [];
      for (const takesEffect of [true, false])
        for (let number = 1; number <= COMMITS_MAX; number++) {
          const seconds = await loseCommit(part, number, takesEffect).catch((cause) => {
            throw new Error(`commit ${number}, which ${takesEffect ? "took" : "did not take"} effect`, { cause });
          });
          if (seconds === undefined) break;
          times.push(seconds);
        }
      assert.ok(times.length > 0);
      test.diagnostic(`${times.length} commits; new work after at most ${Math.max(...times).toFixed(1)} s`);
    });
});
