// The server's side of a day at the desk: waits, snoozes, tags, mentions, redaction, blocks, silence and search.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { after, before, describe, it } from "node:test";
import { companyWithClock } from "../harness/clock.js";
import { company, setUp, user } from "../harness/company.js";
import { LOOPBACK, newNumber } from "../harness/messaging/mock-provider.js";
import { smsLine } from "../harness/messaging/twilio.js";
import { cleanUp, folder, freeAddress, needsPostgres, postgres, start, until } from "../harness/processes.js";
import { visit } from "./set-up.js";

const MINUTE_MS = 60_000;
after(cleanUp);

/** The minute of a time, the minutes after it and those before it, each with whether it includes that time. */
function periodsAround(time) {
  const minute = time - (time % MINUTE_MS);
  return [
    [{ from: minute, until: minute + MINUTE_MS }, true],
    [{ from: minute + MINUTE_MS }, false],
    [{ until: minute }, false],
  ];
}

for (const store of ["SQLite", "PostgreSQL"]) {
  describe(`on ${store}`, store === "SQLite" ? {} : needsPostgres, () => {
    let firm, chat, ana, desk;
    const configure = (settings) => firm.admin.call("settings/save", { settings });
    const summary = (id) => desk.work.find((one) => one.id === id);
    const thread = (id) => desk.threads.find((one) => one.id === id);
    const act = (name, conversation, more, who = ana) => who.call(`conversations/${name}`, { conversation, ...more });
    const found = async (filter, who = firm.admin, list = "history") =>
      (await who.call(`conversations/${list}`, { filter })).rows.map(({ id }) => id);

    async function assigned(text) {
      const { id } = await until(() => desk.work.find(({ preview }) => preview === text));
      await until(() => thread(id).summary);
      return id;
    }

    async function talk(text) {
      const visitor = await visit(chat);
      await visitor.write(text);
      return { visitor, id: await assigned(text) };
    }

    async function finish(id, more) {
      const conversation = summary(id).routing;
      if (thread(id).open) await desk.command("EndContact", { conversation });
      await until(() => summary(id).stage === "wrapping");
      await desk.command("Complete", { conversation, ...more });
      await until(() => !summary(id));
    }

    before(async () => {
      const flags = store === "SQLite" ? [] : ["--store", (await postgres()).url];
      firm = await companyWithClock(LOOPBACK, flags);
      chat = await firm.chat();
      ana = await firm.agent("Ana Ruiz");
      desk = await ana.desk();
    });

    it("tags and an early disposition stay with a conversation, and its agent finds it in her history", async () => {
      await configure({ tags: ["Refund", " refund ", "100 %"] });
      const { id } = await talk("Money back");
      await assert.rejects(act("tag", id, { add: ["Typed freely"] }), /no such tag/);
      await act("tag", id, { add: ["Refund", "100 %"] });
      await until(() => summary(id).tags.length === 2);
      await assert.rejects(act("dispose", id, { disposition: "Other" }), /no such disposition/);
      await act("dispose", id, { disposition: "Solved" });
      await finish(id);
      await act("tag", id, { remove: ["100 %"] });
      assert.deepEqual(await found({ tag: "Refund", disposition: "Solved" }, ana, "own-history"), [id]);
      assert.deepEqual(await found({ tag: "100 %" }), []);
      const [{ ended_at }] = (await firm.admin.call("conversations/history", { filter: { tag: "Refund" } })).rows;
      for (const [period, isFound] of periodsAround(ended_at))
        assert.deepEqual(await found({ tag: "Refund", ...period }), isFound ? [id] : []);
      await act("claim", id);

      const ben = await firm.agent("Ben", [firm.billing]);
      assert.deepEqual(await found({ agent: ana.agent }, ben, "own-history"), []);
      await assert.rejects(act("tag", id, { add: ["Refund"] }, ben), { reason: "NOT_OWNER" });
      await configure({ own_history: false });
      await assert.rejects(found({}, ana, "own-history"), { status: 403 });
      await assert.rejects(act("claim", id), { reason: "ENDED" });
      await configure({});
    });

    it("a mention opens one conversation to a colleague, for notes alone", async () => {
      const zoe = await firm.agent("Zoë Núñez", [firm.billing]);
      const { id } = await talk("A hard one");
      const note = (text, more) => act("send", id, { id: randomUUID(), text, note: true, ...more }, zoe);
      await assert.rejects(note("Too early"), { reason: "NOT_OWNER" });
      assert.deepEqual(await ana.call("colleagues", { query: "nun zoe" }), [{ id: zoe.id, name: "Zoë Núñez" }]);
      const { number } = await desk.say(id, "@Zoë Núñez, do you know?", { note: true, mentions: [zoe.id] });
      desk.see(id, number);
      const [{ by, excerpt, is_seen }] = await zoe.call("mentions");
      assert.deepEqual([by, excerpt, is_seen], ["Ana Ruiz", "@Zoë Núñez, do you know?", false]);
      await note("I do");
      await until(() => thread(id).messages.at(-1).text === "I do" && summary(id).unread_notes === 1);
      await assert.rejects(note("Hello", { note: false }), { reason: "NOT_OWNER" });
      await assert.rejects(act("redact", id, { number: 1 }, zoe), { reason: "NOT_OWNER" });
      await zoe.call("mentions/see", { conversation: id });
      assert.equal((await zoe.call("mentions"))[0].is_seen, true);
      await finish(id);
    });

    it("words are found once the account allows it, and not after redaction, erasure or disabling", async () => {
      const app = await firm.app({}, firm.offered);
      await app.begin("Pepe Gil", "La devolución del sillín", { subject: "Order 58213" });
      const id = await assigned("La devolución del sillín");
      const contact = summary(id).root;
      await finish(id);
      async function finds(search, ids) {
        await firm.settle();
        assert.deepEqual(await found({ search }), ids, search);
      }
      await finds("58213", [id]);
      await finds("pep", [id]);
      await finds("sillin", []);

      await firm.admin.call("search/save", { is_enabled: true });
      await finds("DEVOLUCION, sillin 58213", [id]);
      assert.ok(!(await firm.admin.call("search/settings")).pending);
      await finds("devol sill", [id]);
      for (const search of ["sil", "illin", "5821", "sillin manillar"]) assert.deepEqual(await found({ search }), []);
      await act("redact", id, { number: 1, passage: "sillín" }, firm.admin);
      assert.deepEqual(await found({ search: "sillin" }), []);
      await finds("devolucion", [id]);
      for (const search of ["sillin", "sill"]) assert.deepEqual(await found({ search }), []);

      await firm.admin.call("search/save", { is_enabled: false });
      assert.deepEqual(await found({ search: "devolucion" }), []);
      await firm.admin.call("contacts/erase", { id: contact });
      assert.deepEqual(await found({ search: "58213" }), []);
    });

    it("a redacted passage or file is gone for agent and visitor", async () => {
      const { visitor, id } = await talk("My card is 4111 1111, yes 4111 1111");
      const file = { name: "card.txt", data: btoa("4111") };
      const { number } = await visitor.call("upload", { id: randomUUID(), text: "A picture", file });
      await assert.rejects(act("redact", id, { number: 1, passage: "5500" }), /does not have this passage/);
      await act("redact", id, { number: 1, passage: "4111 1111" });
      await act("redact", id, { number });
      const written = (messages) => messages.filter(({ kind }) => kind === "text").map(({ text }) => text);
      for (const side of [thread(id), visitor])
        await until(() => `${written(side.messages)}` === "My card is ████, yes ████,████");
      await assert.rejects(visitor.call("file", { number }), { status: 404 });
      assert.ok((await firm.admin.call("audit")).rows.some(({ action }) => action === "conversations/redact"));
      await finish(id);
    });

    it("a blocked visitor is refused until the block ends, and a blocked number's texts reach no agent", async () => {
      const { visitor, id } = await talk("Abuse");
      await act("block", id, { days: 0 });
      await until(() => !thread(id).open);
      await finish(id);
      await assert.rejects(visitor.write("More abuse"), { reason: "CONTACT_BLOCKED" });
      const [{ contact, by }] = await firm.admin.call("contacts/blocked");
      assert.equal(by, "Ana Ruiz");
      await assert.rejects(ana.call("contacts/unblock", { id: contact }), { status: 403 });
      await firm.admin.call("contacts/unblock", { id: contact });
      await visitor.write("Sorry");
      await finish(await assigned("Sorry"));

      const [line, number] = [await smsLine(firm), newNumber()];
      await line.write(number, "Spam");
      const texted = await assigned("Spam");
      await act("block", texted, { days: 1 });
      await until(() => !thread(texted).open);
      await finish(texted);
      await line.write(number, "More spam");
      await until(() => thread(texted).messages.some(({ text, kind }) => text === "More spam" && kind === "aside"));
      assert.deepEqual(await firm.live(), []);
    });

    // These come last: with the tier's clock ahead of the cluster's, messages seem to come after their end.
    it("thanks after the end start nothing, while a request or late thanks do", async () => {
      const { visitor, id } = await talk("One question");
      await finish(id);
      await visitor.write("Thanks, bye!");
      assert.deepEqual(await firm.live(), []);
      await visitor.write("Thanks, but one more");
      await finish(await assigned("Thanks, but one more"));
      await firm.advance(3 * MINUTE_MS);
      await visitor.write("Thank you");
      await finish(await assigned("Thank you"));
    });

    it("a customer waits from the first unanswered message; a snooze ends by time or by a message", async () => {
      const { visitor, id } = await talk("Where is it?");
      const since = summary(id).waits_since;
      await visitor.write("Hello?");
      await until(() => summary(id).preview === "Hello?");
      assert.equal(summary(id).waits_since, since);
      assert.ok(since >= thread(id).messages[0].sent_at);
      await desk.say(id, "A note is no answer", { note: true });
      assert.equal((await firm.admin.call("live", { filter: { waiting: true } })).conversations.rows[0].id, id);
      await desk.say(id, "I will ask the depot");
      await until(() => summary(id).waits_since === null);

      await assert.rejects(act("snooze", id, { until: firm.now() - 1 }), /within the next 30 days/);
      await act("snooze", id, { until: firm.now() + 5 * MINUTE_MS });
      await until(() => summary(id).snoozed_until);
      await firm.advance(5 * MINUTE_MS);
      await until(() => !summary(id).snoozed_until && summary(id).waits_since > since);
      await act("snooze", id, { until: firm.now() + 5 * MINUTE_MS });
      await until(() => summary(id).snoozed_until);
      await visitor.write("Any news?");
      await until(() => !summary(id).snoozed_until);
    });

    it("silence ends a chat after a warning, and one whose visitor left the queue is abandoned", async () => {
      await assert.rejects(configure({ silence_minutes: { chat: 1 } }), /2 minutes or more/);
      await configure({ silence_minutes: { chat: 5 } });
      const [quiet, unanswered] = [await talk("I will be quiet"), await talk("Nobody answers me")];
      await desk.say(quiet.id, "Anything else?");
      const unstaffed = await firm.chat({}, { to_queue: { ...firm.offered.to_queue, queues: [firm.billing] } });
      const [gone, patient] = [await visit(unstaffed), await visit(unstaffed)];
      await gone.write("Gone");
      await patient.write("Patient");
      const states = async () =>
        Object.fromEntries((await firm.live()).map(({ preview, attendance }) => [preview, attendance?.state]));
      await until(async () => (await states()).Gone === "here");
      gone.send.close();
      await until(async () => (await states()).Gone === "left");

      await firm.advance(4 * MINUTE_MS);
      await quiet.visitor.hears("silence");
      assert.equal(thread(quiet.id).open, true);
      await firm.advance(MINUTE_MS);
      await quiet.visitor.hears("timed_out");
      const { rows } = await firm.admin.call("conversations/history");
      assert.equal(rows.find(({ preview }) => preview === "Gone")?.ending, "abandoned");
      assert.equal((await states()).Patient, "here");
      assert.equal(thread(unanswered.id).open, true);
    });

    it("an inbox counts what it lists while conversations arrive", async () => {
      const [ARRIVALS, READERS] = [20, 4];
      const app = await firm.app({}, { simplified: { queues: [firm.billing] } });
      const ben = await firm.agent("Ben", [firm.billing]);
      let [isArriving, from] = [true, 0];
      // Requests with the same filter would share one read.
      const inbox = () => ben.call("conversations/inbox", { filter: { from: from++ } });
      async function arrive() {
        for (let number = 0; number < ARRIVALS; number++) await app.begin(`Customer ${number}`, "Hello");
        await firm.settle();
        assert.equal((await inbox()).count, ARRIVALS);
      }
      const mismatches = [];
      async function read() {
        while (isArriving) {
          const { count, rows } = await inbox();
          if (count !== rows.length) mismatches.push(`${rows.length} listed, ${count} counted`);
        }
      }
      const arrivals = arrive().finally(() => (isArriving = false));
      await Promise.all([arrivals, ...Array.from({ length: READERS }, read)]);
      assert.deepEqual(mismatches, []);
    });

    it("an inbox is searched and filtered by time, and of two agents who assign at once, one succeeds", async () => {
      const { id: queue } = await firm.admin.call("Admin/CreateQueue", { settings: { name: "Returns" } });
      const app = await firm.app({}, { simplified: { queues: [queue] } });
      const agents = [await firm.agent("Eva", [queue]), await firm.agent("Ida", [queue])];
      await app.begin("Carla", "Where is it?");
      await app.begin("", "Otra talla", { customer: { id: "7", name: "José Núñez", phone: "+34 600 111 222" } });
      await firm.settle();
      const [carla, jose] = (await agents[0].call("conversations/inbox")).rows;
      const listed = (filter) => found(filter, agents[0], "inbox");
      for (const [search, { id }] of Object.entries({ nunez: jose, carl: carla, "600 111": jose }))
        assert.deepEqual(await listed({ search }), [id], search);
      for (const [period, isFound] of periodsAround(carla.started_at))
        assert.deepEqual(await listed({ search: "carl", ...period }), isFound ? [carla.id] : []);

      const desks = await Promise.all(agents.map((agent) => agent.desk()));
      const results = await Promise.allSettled(
        desks.map((one) => one.command("Assign", { conversation: carla.routing })),
      );
      const winners = agents.filter((_, at) => results[at].status === "fulfilled").map(({ agent }) => agent);
      await firm.settle();
      assert.deepEqual(winners, [(await firm.live()).find(({ id }) => id === carla.id).owner]);
    });
  });
}

it("typing and presence cross instances, and write nothing to the store or the log", needsPostgres, async () => {
  const database = await postgres();
  const node = await start(["serve", "--data", folder(), "--shards", "1", "--listen", await freeAddress()]);
  const shared = ["web", "--cluster", node.address, "--store", database.url, "--data", folder(), "--web"];
  const [one, other] = [await start([...shared, await freeAddress()]), await start([...shared, await freeAddress()])];
  const firm = await company(await setUp(one.web, await one.link()));
  const [chat, ana] = [await firm.chat(), await firm.agent("Ana")];
  const desk = await user({ web: other.web, cookie: ana.cookie }, firm.domain).desk();
  const visitor = await visit(chat);
  await visitor.write("Hello");
  await visitor.hears("joined");
  const state = () => desk.work[0]?.attendance?.state;
  await until(() => state() === "here" && desk.threads[0].summary);
  await firm.settle(other.web);
  assert.equal(await database.sql("SELECT MIN(is_indexed) FROM conversation"), "1");

  // Any write gives a row a new `xmin`. Leases are renewed and health is probed all the time, which are commits too.
  const tables = `SELECT tablename FROM pg_tables WHERE schemaname = 'public'
    AND tablename NOT IN ('lease', 'last_commit', 'mark', 'sum_state', 'sum_pending', 'fact_sum', 'fact_change')`;
  const rows = (await database.sql(tables)).split("\n").map((name) => `SELECT '${name}', xmin::text FROM ${name}`);
  const stored = () =>
    database.sql(
      `${rows.join(" UNION ALL ")} ORDER BY 1, 2`,
      "SELECT position FROM lease WHERE position LIKE '%next_event%' ORDER BY 1",
    );
  assert.equal(await database.sql("SELECT COUNT(*) FROM job"), "0");
  const before = await stored();

  visitor.send({ type: "typing" });
  await until(() => desk.signs);
  desk.showTyping(desk.work[0].id);
  await until(() => visitor.signs);
  visitor.send.close();
  await until(() => state() === "left");
  visitor.connect();
  await until(() => state() === "here");
  assert.deepEqual([desk.signs, visitor.signs], [1, 1]);
  // The follower's cursor would show an event of the cluster.
  assert.equal(await stored(), before);
});
