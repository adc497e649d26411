// The search indexes, embeddings and the language model, across two instances where the store allows it.

import assert from "node:assert/strict";
import { before, beforeEach, describe, it } from "node:test";
import { assertAccessible, fill, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { saveForm } from "../harness/browser/page-form.js";
import { company, user } from "../harness/company.js";
import { LOOPBACK } from "../harness/messaging/mock-provider.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { publish, setAudience, unpublish } from "./library.js";
import { changeSettings, embeddingsSettled, startModelServer, useModel } from "./model-server.js";

const ARGS = [...LOOPBACK, "--web-limits", "knowledge_mib=1"];
const CARD = "4111 1111 1111 1111";
const RETURNS = { title: "Returns", body: "Return a bicycle within 30 days. Call +1 202 555 0100 first." };
const HELMETS = { title: "Helmets", body: "Helmets come in three sizes." };
const HOURS = { title: "Opening hours", body: "The shop opens at nine on weekdays." };

const account = sharedAccount({ args: ARGS });
let otherInstance;

/** The same user at the second instance. SQLite has only one. */
async function elsewhere({ cookie }, { domain }) {
  otherInstance ??= account.store.length ? await account.cluster.tier(ARGS) : account;
  return user({ web: otherInstance.web, cookie }, domain);
}

const search = (reader, text) => reader.call("knowledge/desk/search", { text });
const suggest = async (reader, question, more) =>
  (await reader.call("knowledge/desk/suggest", { question, ...more })).articles.map(({ title }) => title);

describe("an index", () => {
  it("follows every change of an article, also at another instance", async () => {
    const firm = await company(account);
    const { admin } = firm;
    const other = await elsewhere(admin, firm);
    const found = async (reader) =>
      (await search(reader, "bicycle")).map((hit) => `${hit.title} for ${hit.audience}`).join();
    async function expectFound(expected) {
      assert.deepEqual(await Promise.all([found(admin), found(admin)]), [expected, expected]);
      await until(async () => (await found(other)) === expected);
    }
    await expectFound("");
    const { id } = await publish(admin, RETURNS);
    await expectFound("Returns for public");
    await publish(admin, { ...RETURNS, id, title: "Refunds" });
    await expectFound("Refunds for public");
    await setAudience(admin, id, "staff");
    await expectFound("Refunds for staff");
    await unpublish(admin, id);
    await expectFound("");
  });

  it("that is too large names the limit, and works again once it fits", async () => {
    const { admin } = await company(account);
    await publish(admin, RETURNS);
    const large = [];
    for (const title of "ABCDEF") large.push(await publish(admin, { title, body: "Long text. ".repeat(4500) }));
    await assert.rejects(search(admin, "bicycle"), /raise knowledge_mib/);
    for (const { id } of large) await unpublish(admin, id);
    assert.equal((await search(admin, "bicycle")).length, 1);
  });
});

describe("embeddings", () => {
  async function withArticles() {
    const { admin, settle } = await company(account);
    const { id } = await publish(admin, RETURNS);
    await publish(admin, HOURS);
    return { admin, settle, id, model: await startModelServer() };
  }

  it("are fetched once for each text and model", async () => {
    const { admin, id, model } = await withArticles();
    async function fetchedCount() {
      assert.deepEqual(await embeddingsSettled(admin), { due_at: null, passages: 2, embedded: 2, failure: null });
      return model.embedded.splice(0).length;
    }
    await useModel(admin, model, { embeddings: true });
    assert.equal(await fetchedCount(), 2);
    await publish(admin, { ...RETURNS, id, body: "Return it within 60 days." });
    assert.equal(await fetchedCount(), 1);
    await useModel(admin, model, { embeddings: true, model: "another" });
    assert.equal(await fetchedCount(), 2);
  });

  it("go on past a refused passage, and show the error", async () => {
    const { admin, model } = await withArticles();
    model.embed = (text) => (text.includes("bicycle") ? { status: 400, body: {} } : [1, 2]);
    await useModel(admin, model, { embeddings: true });
    const { passages, embedded, failure } = await embeddingsSettled(admin);
    assert.deepEqual([passages, embedded, failure.cause], [2, 1, "refused"]);
  });

  it("use the start of a passage that is too long for the model", async () => {
    const { admin, model } = await withArticles();
    await publish(admin, { title: "Возврат", body: "Велосипед можно вернуть. ".repeat(15), language: "ru" });
    model.embed = (text) => (Buffer.byteLength(text) > 512 ? { status: 400, body: {} } : [1, 2]);
    await useModel(admin, model, { embeddings: true });
    assert.deepEqual(await embeddingsSettled(admin), { due_at: null, passages: 3, embedded: 3, failure: null });
  });

  it("that do not fit into memory leave the search by words", async () => {
    const { admin, settle, model } = await withArticles();
    const sections = Array.from({ length: 210 }, (_, number) => `## Part ${number}\n\n${"Some text. ".repeat(25)}`);
    await publish(admin, { title: "Parts", body: sections.join("\n\n") });
    model.embed = () => Array(4096).fill(1);
    await useModel(admin, model, { embeddings: true });
    await settle();
    await until(
      async () => (await search(admin, "bicycle")) && account.server.output.includes("without its embeddings"),
    );
    await publish(admin, HELMETS);
    assert.deepEqual(await suggest(admin, "helmet sizes"), ["Helmets"]);
  });

  it("find an article by its meaning, but not for a visitor who asks too often", async () => {
    const { admin, settle, model } = await withArticles();
    await publish(admin, HELMETS);
    model.embed = (text) => (/bicycle|reimbursement/.test(text) ? [1, 0] : [0, 1]);
    await admin.call("knowledge/help-centre/save", { is_on: true, address: "meanings" });
    async function finds(question) {
      const page = await fetch(`${account.web}/help/meanings/en/search?q=${question}`);
      assert.equal(page.status, 200);
      return (await page.text()).includes("within 30 days");
    }
    assert.equal(await finds("reimbursement"), false);
    await useModel(admin, model, { embeddings: true });
    await settle();
    // A search starts to load the new embeddings, and does not wait for them.
    await until(() => finds("reimbursement"));
    let count = 0;
    await until(async () => !(await finds(`reimbursement${++count}`)));
    assert.equal(await finds("bicycle"), true);
    await suggest(admin, "reimbursement for staff");
    assert.equal(model.embedded.at(-1), "reimbursement for staff");
  });

  it("of questions are masked and cached, and a hanging server leaves the search by words", async () => {
    const { admin, settle, model } = await withArticles();
    await useModel(admin, model, { embeddings: true });
    await settle();
    model.embedded.length = 0;
    await until(async () => (await suggest(admin, `Refund ${CARD}`)) && model.embedded.length);
    await suggest(admin, `Refund ${CARD}`);
    assert.deepEqual(model.embedded.splice(0), ["Refund [CARD_1]"]);

    model.embed = () => undefined;
    assert.deepEqual(await suggest(admin, "return a bicycle"), ["Returns"]);
    assert.deepEqual(await suggest(admin, "opening hours of the shop"), ["Opening hours"]);
    assert.deepEqual(model.embedded, ["return a bicycle"]);
  });
});

describe("the language model", () => {
  let firm, admin, agent, conversation, model;
  before(async () => {
    firm = await company(account);
    admin = firm.admin;
    await publish(admin, RETURNS);
    agent = await firm.agent("Ana");
    const desk = await agent.desk();
    const app = await firm.app();
    await app.begin("Carla", "Can I return a bicycle within 30 days? Call +1 202 555 0143.");
    await firm.settle();
    const [{ id, routing }] = await firm.live();
    conversation = id;
    await desk.command("Assign", { conversation: routing });
    await firm.settle();
    await desk.say(conversation, "One moment");
  });
  beforeEach(async () => {
    model = await startModelServer();
    model.reply = ({ messages }) => messages.at(-1).content;
    await useModel(admin, model);
  });
  const translate = (text, caller = agent) =>
    caller.call("knowledge/desk/translate-reply", { conversation, text, language: "es" });

  it("has a key that is never shown, and never goes to another address", async () => {
    const saved = await changeSettings(admin, {}, { keys: { language_model: " secret-key\n" } });
    assert.deepEqual(saved.servers_with_key, ["language_model"]);
    assert.doesNotMatch(JSON.stringify([saved, await admin.call("audit")]), /secret-key/);
    const other = await startModelServer();
    for (const server of [model, other]) {
      await admin.call("knowledge/settings/test", { server: { address: server.address, model: "new" } });
      await useModel(admin, server, { model: "new" });
      await translate("Good day");
    }
    assert.deepEqual(model.authorizations, ["Bearer secret-key", "Bearer secret-key"]);
    assert.deepEqual(other.authorizations, [undefined, undefined]);
  });

  it("refuses bad settings, an outdated form and an agent", async () => {
    await assert.rejects(useModel(admin, { address: "not a URL" }), { code: "bot_address" });
    await assert.rejects(useModel(admin, model, { masking: { patterns: ["POL-\\d+"] } }), { code: "masking_pattern" });
    await assert.rejects(changeSettings(admin, {}, { revision: "" }), { code: "model_settings_changed" });
    await assert.rejects(agent.call("knowledge/settings/get"), { status: 403 });
  });

  it("gets private text masked and passages as they are", async () => {
    await useModel(admin, model, { masking: { kinds: ["phone"] } });
    model.reply = () => "Tu tarjeta es [CARD_1].";
    assert.equal((await translate(`Your card is ${CARD}.`)).text, `Tu tarjeta es ${CARD}.`);
    model.reply = () => "Tu tarjeta es esa.";
    await assert.rejects(translate(`Your card is ${CARD}.`), { code: "model_unusable" });
    model.reply = () => "Return a bicycle within 30 days. [1]";
    await agent.call("knowledge/desk/draft", { id: conversation });
    const sent = JSON.stringify(model.requests);
    assert.doesNotMatch(sent, /4111|555 0143/);
    assert.match(sent, /\[PHONE_1\]/);
    assert.match(sent, /555 0100/);
  });

  it("is not asked where a use is switched off", async () => {
    for (const off of [{ is_on: false }, { off_in_queues: [firm.support] }]) {
      await useModel(admin, model, { uses: { translation: off, suggestions: off } });
      await assert.rejects(translate("Good day"), { code: "model_off" });
      assert.deepEqual(await suggest(agent, "return a bicycle", { queue: firm.support }), []);
    }
    assert.deepEqual(await suggest(agent, "return a bicycle", { queue: firm.billing }), ["Returns"]);
    await useModel(admin, model, { uses: { translation: { off_in_queues: [firm.billing] } } });
    await translate("Good day");
    assert.equal(model.requests.length, 1);
  });

  it("that hangs is given up at its time limit", async () => {
    await useModel(admin, model, { time_limit_s: 1 });
    model.hang();
    await assert.rejects(translate("Good day"), { code: "model_late" });
  });

  it("has a daily limit that all instances share", async () => {
    const limit = async () => (await admin.call("knowledge/settings/get")).daily_limits.translation;
    const { revision } = await changeSettings(admin, {}, { daily_limits: { translation: (await limit()).used + 3 } });
    const otherAdmin = await elsewhere(admin, firm);
    await firm.settle(otherInstance.web);
    assert.equal((await otherAdmin.call("knowledge/settings/get")).revision, revision);
    const other = await elsewhere(agent, firm);
    const outcomes = await Promise.allSettled(
      [agent, other, agent, other, agent].map((one) => translate("Good day", one)),
    );
    assert.deepEqual(
      outcomes.flatMap(({ reason }) => reason?.code ?? []),
      ["model_budget", "model_budget"],
    );
    assert.equal(model.requests.length, 3);
    assert.equal((await limit()).is_reached, true);
  });
});

it("an administrator connects a model, limits a use and tries a pattern", needsBrowser, async () => {
  const { admin } = await company(account);
  const model = await startModelServer();
  const page = await admin.page("/knowledge/settings");
  await page.getByRole("region", { name: "Language model" }).getByRole("link", { name: "Set up" }).click();
  await fill(page, { URL: model.address, Model: "small", "API key": "secret-key", Temperature: "0,2" });
  model.reply = () => ({ status: 401, body: {} });
  await press(page, "Test");
  await see(page, "The server rejects the API key");
  model.reply = () => "Hello";
  await press(page, "Test");
  await see(page, "The server works");
  assert.equal(model.requests.at(-1).temperature, 0.2);
  await saveForm(page);

  const drafts = page.getByRole("row", { name: "Drafts of replies" });
  await press(drafts, "Edit");
  await page.getByRole("dialog").getByLabel("Billing").check();
  await submit(page, { "Requests per day": "50" });
  await see(drafts, "except in Billing");
  await see(drafts, "0 of 50");
  await assertAccessible(page);

  await page.getByRole("region", { name: "Masking" }).getByRole("link", { name: "Edit" }).click();
  await fill(page, { "Your own words and patterns": "POL-######" });
  await see(page, "My card is [CARD_1] and my policy is [PRIVATE_1].");
  await assertAccessible(page);
  await saveForm(page);
  await see(page, "1 word or pattern of your own");
});
