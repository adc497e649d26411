// The tests of a recorded store's second domain. They go on from each other.

import assert from "node:assert/strict";
import { it } from "node:test";
import { outcomes, settledRuns } from "../harness/automations/rules.js";
import { user } from "../harness/company.js";
import { until } from "../harness/processes.js";
import { settles } from "../harness/voice/company.js";
import { DUE_AFTER_S } from "./channel-history.js";
import { readChannels } from "./channel-reading.js";
import { verified } from "./clients.js";
import { visit } from "./history.js";
import { SERVICE_SECRET } from "./peers.js";
import { losses, visitorThread } from "./reading.js";

/** `store` is the result of `openStore` by the time that the tests run. */
export function checkRecordedChannels(store) {
  const known = () => store.known.channels;
  const admin = () => user({ web: store.web, cookie: store.known.cookie }, known().domain);
  const live = async (id) => (await admin().call("live")).conversations.rows.find((row) => row.id === id);
  const sentTexts = () => store.peers.sms.sent.map(({ text }) => text);
  const webhooksWith = (text) => store.peers.app.accepted.filter(({ body }) => body.includes(text));

  async function writeTo(name, text) {
    const run = known().runs[name];
    await (await visit(store.web, run, run)).say(text);
  }

  function hears(name, expected) {
    const run = known().runs[name];
    const isOfFlow = ({ author, text }) => author === "bot" && text;
    return settles(async () => (await visitorThread(store.web, run, run)).messages.findLast(isOfFlow)?.text, expected);
  }

  it("shows every mail, flow, run, bot, rule, failure and rating as the release did", async () => {
    const { runs, log, failures, ratings } = store.shown.channels;
    assert.ok(
      [runs, log, failures].every((rows) => Object.keys(rows).length >= 2),
      "the recording is whole",
    );
    assert.deepEqual(ratings, { ratings: 1, rating_mean: 5 });
    // The pending look-up has ended the outage of its connection.
    for (const connection of Object.values(store.shown.channels.connections)) delete connection.health;
    assert.deepEqual(losses(store.shown.channels, await readChannels(store.web, store.known)), []);
  });

  it("finds a conversation by the words and numbers that the release indexed", async () => {
    for (const search of ["derailleur", "58213"]) {
      const found = async () => (await admin().call("conversations/history", { filter: { search } })).rows;
      await settles(async () => (await found()).map(({ id }) => id), [known().conversations.rated]);
    }
  });

  it("goes on with the runs that wait at a question, a choice and a bot", async () => {
    for (const [name, text, answer] of [
      ["question", "12", "12 in Madrid"],
      ["choice", "Blue", "You chose Blue"],
      ["bot", "And on Sundays?", "You said: And on Sundays?"],
      ["builtInBot", "how do returns work", "Within 30 days."],
    ]) {
      await writeTo(name, text);
      await hears(name, answer);
    }
  });

  it("makes the pending requests of runs: a look-up and a bot's turn", async () => {
    await hears("lookUp", "It is shipped");
    await hears("botTurn", "You said: A pending turn");
  });

  it("finishes every pending job when it falls due, and gives none up", async () => {
    const { peers, clock, sql, jobs } = store;
    peers.whatsapp.files.set("77", () => "The floor plan");
    peers.messenger.names[4001] = { first_name: "Marta", last_name: "Sanz", name: "Marta Sanz" };
    assert.ok(jobs.length >= 19, "the recording is whole");
    clock.skip(DUE_AFTER_S + 60);
    await settles(() => sql(`SELECT kind, cause FROM job WHERE id IN ('${jobs.join("', '")}')`), []);
    const { rows } = await admin().call("failures");
    assert.deepEqual(
      rows.filter(({ id }) => !store.shown.channels.failures[id]),
      [],
    );
  });

  it("has sent each pending text, mail, webhook and receipt once, with the old credentials", () => {
    const { postbox, whatsapp } = store.peers;
    const mailsWith = (words) => postbox.mails.filter(({ text }) => text.includes(words));
    assert.deepEqual(sentTexts(), ["A pending text"]);
    assert.deepEqual(
      mailsWith("A pending mail").map(({ to }) => to),
      [["ana@customer.test"]],
    );
    assert.equal(mailsWith("receipt.txt").length, 1);
    assert.deepEqual(
      mailsWith("An unread answer").map(({ to }) => to),
      [["ines@example.com"]],
    );
    assert.equal(webhooksWith("A pending webhook").length, 1);
    assert.equal(whatsapp.read.length, 1);
  });

  it("has fetched the pending file and name, and read the stored webhook", async () => {
    const { whatsapp, messenger } = known().conversations;
    const { number } = store.shown.channels.staff[whatsapp].messages.find(({ author }) => author === "customer");
    const file = await admin().download("file", { conversation: whatsapp, number });
    assert.equal(await file.text(), "The floor plan");
    assert.equal((await live(messenger)).name, "Marta Sanz");
    const transcript = await admin().download("transcript", { conversation: messenger });
    assert.match(await transcript.text(), /A stored webhook/);
  });

  it("goes on with the runs that wait for a timer and for the cluster", async () => {
    await hears("timer", "The wait is over");
    await hears("queue", "Nobody was free");
    const { id } = known().runs.inbox;
    await settles(async () => (await live(id)).stage, "inbox");
    assert.deepEqual((await live(id)).tags, ["later"]);
  });

  it("carries out the pending actions of rules, signed with the old secret", async () => {
    const { requests } = store.peers.service;
    await settles(
      () => requests.map(({ path }) => path).sort(),
      ["/orders/order", "/orders/pending", "/orders/started"],
    );
    const { text, headers } = requests.find(({ path }) => path === "/orders/pending");
    assert.deepEqual(verified(known().peers.signingSecret, text, headers), { name: "Pablo" });
    assert.equal(headers.authorization, `Bearer ${SERVICE_SECRET}`);
    await settles(async () => (await live(known().conversations.urgent)).priority, 7);
  });

  it("repeats the failed deliveries and the failed action when an administrator asks", async () => {
    await admin().call("failures/retry");
    await settles(sentTexts, ["A pending text", "A refused thank-you"]);
    await until(() => webhooksWith("A refused webhook").length);
    const { rule } = known();
    assert.equal((await admin().call("rules/retry", { rule })).count, 1);
    const [run] = await settledRuns({ admin: admin() }, { rule });
    assert.deepEqual(outcomes(run), ["done", "done", "done"]);
  });
}
