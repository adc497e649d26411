// Replays of recent questions, missing articles, and the measures of the knowledge base.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { ANSWERS, chatWith, newBot } from "../harness/bots/bots.js";
import { assertAccessible, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { eventuallyMatch } from "../harness/browser/eventually.js";
import { company, post } from "../harness/company.js";
import { chatVisitor } from "../harness/flows.js";
import { LOOPBACK } from "../harness/messaging/mock-provider.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { sharedAccount } from "../harness/shared-account.js";
import { publish } from "./library.js";
import { startModelServer, useModel } from "./model-server.js";

const account = sharedAccount({ args: LOOPBACK });

const CARD = { title: "Replace a lost card", body: "Order a replacement card in the app. It costs $25." };
const VOUCHERS = { title: "Gift vouchers", body: "You can buy gift vouchers online. We sell them in every branch." };
const LOST_CARD = "How do I replace a lost card?";

/** A workspace with a help centre and one article. */
async function bank() {
  const firm = withOrganisation(account, await company(account));
  const address = `bank-${randomUUID().slice(0, 8)}`;
  const card = await publish(firm.admin, CARD);
  await firm.admin.call("knowledge/help-centre/save", { is_on: true, address });
  async function visit(path, web = account.web) {
    const response = await fetch(`${web}/help/${address}/en/${path}`);
    assert.equal(response.status, 200, await response.text());
  }
  return Object.assign(firm, {
    card: card.id,
    visit,
    search: (q) => visit(`search?${new URLSearchParams({ q })}`),
    rate: (id, is_helpful) => post(`${account.web}/help/${address}/api/articles/${id}/rating`, { is_helpful }),
  });
}

const groupsOf = async (person, request) => (await person.call("knowledge/missing", request)).groups;
const missingTexts = async (person) => (await groupsOf(person)).flatMap(({ examples }) => examples).sort();
const replay = (person, draft) => person.call("knowledge/replay", { language: "en", audience: "public", ...draft });
const changeCounts = (result) => [result.newly_answered.count, result.changed.count, result.no_longer_answered.count];

/** Adds up a part of each day's measures, so that a test may cross midnight. */
async function totals(person, part) {
  const { days } = await person.call("knowledge/measures", {});
  const sums = {};
  for (const [name, value] of days.flatMap((day) => Object.entries(day[part] ?? {})))
    sums[name] = (sums[name] ?? 0) + value;
  return sums;
}

describe("recent questions", () => {
  it("are replayed against a draft, also where there is no bot", async () => {
    const firm = await bank();
    const visitor = await chatVisitor(await firm.chat());
    for (const text of ["Hello", LOST_CARD, "Can I buy gift vouchers?"]) await visitor.write(text);
    for (const text of ["gift vouchers", "Gift vouchers"]) await firm.search(text);

    const added = await replay(firm.admin, VOUCHERS);
    assert.deepEqual([added.coverage.checked, ...changeCounts(added)], [3, 2, 0, 0]);
    const dearer = await replay(firm.admin, { ...CARD, id: firm.card, body: CARD.body.replace("25", "30") });
    const [{ question, before, after }] = dearer.changed.examples;
    assert.deepEqual([question, before.quote.slice(-4), after.quote.slice(-4)], [LOST_CARD, "$25.", "$30."]);
    assert.deepEqual(changeCounts(await replay(firm.admin, { ...VOUCHERS, id: firm.card })), [2, 0, 1]);
    assert.deepEqual(changeCounts(await replay(firm.admin, { ...CARD, id: firm.card, audience: "staff" })), [0, 0, 1]);
    assert.deepEqual(changeCounts(await replay(firm.admin, { ...CARD, id: firm.card })), [0, 0, 0]);
  });

  it("are grouped as missing articles, until they are dismissed or a public article answers them", async () => {
    const firm = await bank();
    const chat = await chatWith(firm, await newBot(firm, { articles: "quote" }));
    await (await chatVisitor(chat)).ask("Can I buy gift vouchers?");
    const personal = "parcel 4111 1111 1111 1111 for eva@example.com or 612 34 56 78";
    for (const text of ["gift vouchers", "gift vouchers online", LOST_CARD, personal]) await firm.search(text);
    const [vouchers, parcel, ...others] = await groupsOf(firm.admin);
    assert.deepEqual([vouchers.examples[0], vouchers.sources], ["gift vouchers", { search: 2, bot: 1 }]);
    assert.deepEqual([parcel.examples, others], [["parcel ••• for ••• or •••"], []]);

    await firm.admin.call("knowledge/missing/dismiss", parcel);
    // It stays dismissed only if the first search lost its personal data before it was stored.
    await firm.search("Parcels");
    assert.deepEqual(await groupsOf(firm.admin), [vouchers]);
    assert.equal((await groupsOf(firm.admin, { is_dismissed: true }))[0].count, 2);

    await publish(firm.admin, { ...VOUCHERS, audience: "staff" });
    assert.deepEqual(await groupsOf(firm.admin), [vouchers]);
    await publish(firm.admin, VOUCHERS);
    assert.deepEqual(await groupsOf(firm.admin), []);

    await (await chatVisitor(chat)).ask("card declined");
    const [declined] = await groupsOf(firm.admin);
    assert.deepEqual([declined.closest, vouchers.closest], [{ id: firm.card, title: CARD.title }, null]);
  });

  it("reach only those who may read their conversations, and go with a redaction or an erasure", async () => {
    const firm = await bank();
    const chat = await chatWith(firm, await newBot(firm, { articles: "quote" }));
    const [eva, ben] = [await chatVisitor(chat), await chatVisitor(chat)];
    const texts = ["Can I buy gift vouchers?", "Why do owls hunt at night?"];
    await Promise.all([eva.ask(texts[0]), ben.ask(texts[1])]);
    await firm.settle();
    assert.equal((await firm.live()).filter(({ queue }) => queue === firm.support).length, 2);

    const writer = assignment(await firm.role(["knowledge.write"]), "domains", firm.domain);
    const reader = await firm.role(["conversations.view"]);
    const inSupport = await firm.person("Sara", writer, assignment(reader, "queues", firm.support));
    const inBilling = await firm.person("Bill", writer, assignment(reader, "queues", firm.billing));
    assert.deepEqual([await missingTexts(inSupport), await missingTexts(inBilling)], [texts, []]);
    assert.deepEqual((await replay(inBilling, VOUCHERS)).coverage, { checked: 0, unchecked: 0, has_hidden: true });
    assert.deepEqual(await totals(inBilling, "self_service"), {});

    const { conversation, number } = eva.messages.find(({ author }) => author === "customer");
    await firm.admin.call("conversations/redact", { conversation, number, passage: "gift" });
    assert.deepEqual(await missingTexts(inSupport), [texts[1]]);
    const { root } = (await firm.live()).find(({ id }) => id !== conversation);
    await ben.call("end", {});
    await firm.settle();
    await firm.admin.call("contacts/erase", { id: root });
    assert.deepEqual(await missingTexts(inSupport), []);
  });
});

describe("the measures", () => {
  it("count as self-service only what a bot solved, among all conversations", async () => {
    const firm = await bank();
    const answers = ANSWERS.filter(({ name }) => name === "Thanks");
    const chat = await chatWith(firm, await newBot(firm, { articles: "quote" }, { answers }));
    const [solved, leaving, handedOver] = [await chatVisitor(chat), await chatVisitor(chat), await chatVisitor(chat)];
    await Promise.all([solved.ask(LOST_CARD), leaving.ask(LOST_CARD), handedOver.ask("Why do owls hunt at night?")]);
    await solved.ask("thank you");
    await leaving.call("end", {});
    await (await chatVisitor(await firm.chat())).write("A chat without a flow");

    await firm.settle();
    assert.deepEqual(await totals(firm.admin, "self_service"), { solved: 1, unsolved: 1, to_agents: 2 });
    assert.deepEqual(await totals(firm.admin, "counts"), {
      bot_uses: 2,
      answered_questions: 2,
      unanswered_questions: 1,
    });
  });

  it("add up the counts of all instances, including one that stops", async (test) => {
    const firm = await bank();
    const other = await account.cluster.tier();
    for (const web of [account.web, other.web, other.web]) await firm.visit(`articles/${firm.card}`, web);
    await other.stop("SIGTERM");
    await firm.rate(firm.card, false);
    const agent = await firm.agent("Ana");
    await agent.call("knowledge/desk/use-article", { id: firm.card, language: "en" });
    const model = await startModelServer();
    test.after(() => model.close());
    await useModel(firm.admin, model);
    const choices = [{ message: { content: "It costs $25. [1]" }, finish_reason: "stop" }];
    model.reply = () => ({ status: 200, body: { choices, usage: { prompt_tokens: 120, completion_tokens: 7 } } });
    await (await newBot(firm, { articles: "write" })).ask(LOST_CARD);

    const { articles, model_uses } = await firm.admin.call("knowledge/measures", {});
    assert.deepEqual(articles, [
      { id: firm.card, title: CARD.title, counts: { views: 3, not_helpful: 1, desk_uses: 1 } },
    ]);
    const tokens = { model_requests: 1, input_tokens: 120, output_tokens: 7 };
    assert.deepEqual(model_uses, [{ purpose: "bot_answers", counts: tokens }]);
    assert.deepEqual(
      (await firm.admin.call("knowledge/measures", { from: "2020-01-01", to: "2020-01-31" })).articles,
      [],
    );
    const backwards = { from: "2020-02-01", to: "2020-01-01" };
    await assert.rejects(firm.admin.call("knowledge/measures", backwards), { code: "report_period" });
  });
});

it("an author reads the measures, and starts a missing article", needsBrowser, async () => {
  const firm = await bank();
  const formula = await publish(firm.admin, { title: "=1+1", body: "Two." });
  await firm.visit(`articles/${formula.id}`);
  for (const text of ["gift vouchers", "buy gift vouchers", "<b>owls</b>", LOST_CARD]) await firm.search(text);

  const page = await firm.admin.page("/knowledge/measures");
  await see(page, "25.0%");
  await assertAccessible(page);
  const [file] = await Promise.all([page.waitForEvent("download"), press(page, "CSV by article")]);
  assert.equal(readFileSync(await file.path(), "utf8").split("\r\n")[1], `${formula.id},'=1+1,1,0,0,0,0`);
  await page.getByLabel("First day").fill("2020-01-01");
  await page.getByLabel("Last day").fill("2020-01-31");
  await see(page, "No article was used or rated in this period.");

  await page.getByRole("link", { name: "Missing articles" }).click();
  const owls = page.getByRole("group", { name: "<b>owls</b>" });
  await press(owls, "Dismiss");
  await owls.waitFor({ state: "detached" });
  await assertAccessible(page);
  await page.getByLabel("Questions shown").selectOption("Dismissed");
  await press(owls, "Restore");
  await see(page, "No recent question is dismissed");
  await page.getByLabel("Questions shown").selectOption("Unanswered");
  await page.getByRole("link", { name: "Write article" }).first().click();
  await eventuallyMatch(() => page.getByLabel("Title").inputValue(), /gift vouchers$/i);
});
