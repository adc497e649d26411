// The help at the desk: suggestions, drafts, tone, summaries and translations, and what erases them.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, afterEach, before, describe, it } from "node:test";
import {
  assertAccessible,
  button,
  closePages,
  editor,
  log,
  needsBrowser,
  press,
  see,
} from "../harness/browser/chromium.js";
import { automatic, choose, open } from "../harness/browser/desk.js";
import { eventuallyEqual, eventuallyMatch } from "../harness/browser/eventually.js";
import { modulesAt } from "../harness/browser/modules.js";
import { goTo } from "../harness/browser/navigation.js";
import { company, setUp } from "../harness/company.js";
import { LOOPBACK } from "../harness/messaging/mock-provider.js";
import { cleanUp, serve, until } from "../harness/processes.js";
import { runSql } from "../harness/store/sql.js";
import { assistedAgent, QUESTION, REFUNDS } from "./desk.js";
import { publish, setAudience } from "./library.js";
import { startModelServer, useModel } from "./model-server.js";

const INTERNAL = {
  title: "Refund exceptions",
  body: "A refund takes too long? Use the code word Quince.",
  audience: "staff",
};
const UNZIP = `import io, sys, zipfile
archive = zipfile.ZipFile(io.BytesIO(sys.stdin.buffer.read()))
for name in archive.namelist(): sys.stdout.buffer.write(archive.read(name))`;

describe("the help at the desk", () => {
  let server, account, firm, model, arrive;
  before(async () => {
    server = await serve({ args: LOOPBACK });
    account = await setUp(server.web, await server.link());
    [firm, model] = [await company(account), await startModelServer()];
    await equip(firm);
    arrive = await assistedAgent(firm);
  });
  afterEach(closePages);
  after(cleanUp);

  async function equip({ admin }) {
    for (const [name, channel] of [
      ["Refund sent", ""],
      ["Refund by SMS", "sms"],
    ]) {
      const texts = [{ channel, text: "{contact.name}, your refund will not take long." }];
      await admin.call("templates/save", { template: { name, texts } });
    }
    await publish(admin, REFUNDS);
    await publish(admin, INTERNAL);
    await useModel(admin, model);
  }

  function modelSays(text) {
    model.reply = () => text;
  }

  /** The model answers only when the returned function is called. */
  function holdModel() {
    let release;
    modelSays(
      new Promise((resolve) => {
        release = resolve;
      }),
    );
    model.requests.length = 0;
    return release;
  }

  const lastPrompt = () => JSON.stringify(model.requests.at(-1));
  const storedRows = ({ id }) => runSql(server, `SELECT * FROM message_translation WHERE conversation = '${id}'`);

  it("suggests articles and the channel's templates, and inserts only what is public now", async () => {
    const suggest = (question) => firm.admin.call("knowledge/desk/suggest", { question, channel: "chat" });
    const { articles, templates } = await suggest(QUESTION);
    assert.deepEqual(articles.map(({ audience }) => audience).sort(), ["public", "staff"]);
    assert.deepEqual(
      templates.map(({ name }) => name),
      ["Refund sent"],
    );
    assert.deepEqual(await suggest("Hello!"), { articles: [], templates: [] });

    const parking = await publish(firm.admin, { title: "Parking", body: "Park behind the shop." });
    await firm.admin.call("knowledge/desk/use-article", parking);
    await setAudience(firm.admin, parking.id, "staff");
    await assert.rejects(firm.admin.call("knowledge/desk/use-article", parking), { code: "article_not_for_customers" });
  });

  it("a draft is checked, and its model sees no note, staff article or card number", async () => {
    const chat = await arrive(`${QUESTION} My card is 4111 1111 1111 1111.`);
    await chat.say("A known fraudster", { note: true });
    modelSays("A refund takes 5 days [1].");
    const { text, sources, rejection } = await chat.ask("draft");
    assert.deepEqual([text, sources[0].title, rejection], ["A refund takes 5 days.", "Refunds", null]);
    assert.match(lastPrompt(), /How long/);
    assert.doesNotMatch(lastPrompt(), /fraudster|Quince|4111/);
    modelSays("A refund takes 2 days [1].");
    assert.deepEqual((await chat.ask("draft")).rejection, { reason: "number", detail: "2" });
    await chat.end();
    assert.equal(chat.messages().filter(({ kind }) => kind === "text").length, 1);
  });

  it("refuses strangers, excluded queues, nonsense and silence, and stores nothing", async (test) => {
    test.after(() => useModel(firm.admin, model));
    const chat = await arrive();
    const endpoints = ["draft", "change-tone", "translate-reply", "translate-message", "summarise"];
    const allFail = async (expected, user) => {
      for (const name of endpoints) await assert.rejects(chat.ask(name, { text: "Wait." }, user), expected, name);
    };
    const stranger = await firm.agent("Ben", [firm.billing]);
    await allFail({ reason: "NOT_OWNER" }, stranger);
    await assert.rejects(chat.ask("translations", {}, stranger), { reason: "NOT_OWNER" });
    for (const nonsense of ["?!? ---", "and so on ".repeat(500), { status: 200, body: "<html>" }]) {
      modelSays(nonsense);
      await allFail({ code: /^model_/ });
    }
    await useModel(firm.admin, model, { time_limit_s: 1 });
    model.hang();
    await Promise.all(
      endpoints.map((name) => assert.rejects(chat.ask(name, { text: "Wait." }), { code: /^model_(late|busy)/ })),
    );
    const off = { is_on: true, off_in_queues: [firm.support] };
    await useModel(firm.admin, model, { uses: { draft: off, tone: off, summary: off, translation: off } });
    await allFail({ code: "model_off" });
    assert.equal(storedRows(chat), "");
    await chat.end();
  });

  it("a redaction removes translations and summaries that have the passage in other words", async () => {
    const chat = await arrive("Tengo una enfermedad grave");
    modelSays("A serious illness");
    await chat.ask("translate-message");
    const { text, summarised_change } = await chat.ask("summarise");
    await chat.say(text, { note: true, summarised_change });
    await chat.say("Call her back", { note: true });
    const reply = await chat.say("Lo siento", { before_translation: "I am sorry" });
    const translations = async () => (await chat.ask("translations")).map(({ text }) => text);
    assert.deepEqual(await translations(), ["A serious illness", "I am sorry"]);

    await chat.redact({ passage: "enfermedad grave" });
    assert.deepEqual(await translations(), ["I am sorry"]);
    const notes = () => chat.messages().filter(({ kind }) => kind === "note");
    await until(() => notes()[0]?.redacted_by);
    assert.deepEqual(
      notes().map(({ text }) => text),
      ["████", "Call her back"],
    );
    await assert.rejects(chat.say(text, { note: true, summarised_change }), { code: "redacted_meanwhile" });
    await chat.redact(reply);
    assert.deepEqual(await translations(), []);

    modelSays("She wrote");
    const fresh = await chat.ask("summarise");
    assert.doesNotMatch(lastPrompt(), /enfermedad|illness/);
    await chat.say(fresh.text, { note: true, summarised_change: fresh.summarised_change });
    await chat.end();
  });

  it("a result that arrives after a redaction or an erasure is neither shown nor stored", async () => {
    const chat = await arrive(`${QUESTION} apple pear plum`);
    async function interrupt(name, action, expected) {
      const release = holdModel();
      const refusal = assert.rejects(chat.ask(name, {}, firm.admin), expected, name);
      await until(() => model.requests.length);
      await action();
      release("A refund takes 5 days [1].");
      await refusal;
      assert.equal(storedRows(chat), "");
    }
    for (const [name, passage] of Object.entries({ draft: "apple", summarise: "pear", "translate-message": "plum" }))
      await interrupt(name, () => chat.redact({ passage }), { code: "redacted_meanwhile" });
    await chat.end();
    await interrupt("translate-message", () => firm.admin.call("contacts/erase", { id: chat.root }), { status: 404 });
  });

  it("a summary or a translation of an ended conversation is in the audit log", async () => {
    const chat = await arrive();
    modelSays("The customer asks about a refund.");
    const read = async (user) => {
      for (const name of ["summarise", "translate-message", "translations"]) await chat.ask(name, {}, user);
      const { rows } = await firm.admin.call("audit");
      return rows.filter(({ subject }) => subject.includes(chat.id)).map(({ action }) => action);
    };
    assert.deepEqual(await read(), []);
    await chat.end();
    assert.deepEqual(await read(firm.admin), [
      "conversations/translate",
      "conversations/translate",
      "conversations/summarise",
    ]);
  });

  it("translations are made once, encrypted, exported after a merge, and erased", async () => {
    const chat = await arrive();
    modelSays("Zanzibar");
    await chat.ask("translate-message");
    modelSays("A second request");
    assert.equal((await chat.ask("translate-message")).text, "Zanzibar");
    await chat.end();
    assert.notEqual(storedRows(chat), "");
    assert.doesNotMatch(storedRows(chat), /Zanzibar|5a616e7a69626172/);

    const other = await arrive();
    await other.end();
    await firm.admin.call("contacts/merge", { id: chat.root, into: other.root });
    const input = Buffer.from(await (await firm.admin.download("person", { id: other.root })).arrayBuffer());
    assert.match(`${execFileSync("python3", ["-c", UNZIP], { input })}`, /Zanzibar/);
    await firm.admin.call("contacts/erase", { id: other.root });
    assert.equal(storedRows(chat), "");
  });

  it("an agent serves a customer with it, and loses no text", needsBrowser, async () => {
    const own = await company(account);
    const app = await own.app({}, automatic(own.support));
    const page = await (await own.agent("Eva")).page();
    const requested = [];
    page.on("request", (request) => requested.push(request));
    const holds = (text) => eventuallyEqual(() => editor(page).inputValue(), text);
    await app.begin("Diego", "Hello");
    await app.begin("Carla", QUESTION);
    await open(page, "Carla");
    await editor(page).fill("Hello.");
    const addresses = requested.map((request) => request.url());
    assert.doesNotMatch([...addresses, ...(await modulesAt(addresses))].join(), /knowledge\//);

    await equip(own);
    await see(page, "Staff only");
    assert.equal(await button(page, `Insert: ${INTERNAL.title}`).count(), 0);
    await page.keyboard.press("Alt+I");
    await eventuallyMatch(() => editor(page).inputValue(), /^Hello\.\n\nA refund takes 5 days\./);
    await editor(page).fill("");
    await press(page, "Insert: Refund sent");
    await holds("Carla, your refund will not take long.");

    // Waiting ends with Cancel, and with a move to another conversation.
    await editor(page).fill("");
    const release = holdModel();
    for (const stop of [() => button(page, "Cancel").click(), () => open(page, "Diego")]) {
      await press(page, "Draft a reply");
      await Promise.all([page.waitForEvent("requestfailed", (request) => request.url().includes("/draft")), stop()]);
    }
    release("A refund takes 2 days [1].");
    await open(page, "Carla");
    await press(page, "Draft a reply");
    await see(page, "do not contain the number 2");
    await assertAccessible(page);
    await holds("");
    await press(page, "Discard");
    modelSays("A refund takes 5 days [1].");
    for (const keys of ["\n", " Sorry.\n"]) {
      await press(page, "Draft a reply");
      await press(page, "Insert");
      await page.keyboard.type(keys);
    }
    await see(log(page), "5 days. Sorry.");
    const outcomes = requested.filter((request) => request.url().includes("draft-outcome"));
    assert.deepEqual(
      outcomes.map((request) => request.postDataJSON().outcome),
      ["dropped", "taken", "edited"],
    );

    await editor(page).fill("Wait 5 days");
    modelSays("Kindly wait 6 days.");
    await choose(page, "More formal", "Change tone");
    await see(page, "Numbers or links added: “6”");
    await editor(page).fill("Wait 5 days more");
    await press(page, "Replace my text");
    await press(page, "Ask again");
    await press(page, "Replace my text");
    await holds("Kindly wait 6 days.");
    await press(page, "Undo");
    await holds("Wait 5 days more");

    modelSays("Espera 5 días más");
    await choose(page, "Translate my reply into…", "Translate");
    await press(page, "Spanish");
    await press(page, "Replace my text");
    await page.reload();
    await button(page, "Undo").waitFor();
    await editor(page).press("Enter");
    await see(log(page), "Wait 5 days more");
    modelSays("When is my money back?");
    await choose(page, "Translate the customer's messages", "Translate");
    await see(log(page), "When is my money back?");

    const id = new URL(page.url()).pathname.split("/").at(-1);
    await page.keyboard.press("Alt+W");
    await page.getByLabel("Notes", { exact: true }).fill("My own note");
    modelSays("Carla asked about a refund.\nDisposition: solved");
    await press(page, "Summarise the conversation");
    await button(page, "Use the proposed disposition: Solved").waitFor();
    assert.equal(await page.locator(".wrap-up select").inputValue(), "");
    await press(page, "Use the proposed disposition: Solved");
    await eventuallyEqual(() => page.locator(".wrap-up select").inputValue(), "Solved");
    await assertAccessible(page);
    await press(page, "Finish wrap-up");

    await open(page, "Diego");
    const transferred = new URL(page.url()).pathname.split("/").at(-1);
    modelSays("Diego only said hello.");
    await press(page, "Transfer");
    await press(page, "Summarise the conversation");
    await button(page, "Discard the summary").waitFor();
    await press(page, "Billing Inbox");

    const history = await own.admin.page(`/history/${id}`);
    for (const text of [QUESTION, "When is my money", "Espera 5", "Wait 5 days more", "Carla asked", "My own note"])
      await see(log(history), text);
    await goTo(history, `/history/${transferred}`);
    await see(log(history), "Diego only said hello.");
  });

  it("retention removes translations with their conversation", async () => {
    const chat = await arrive();
    await chat.say("Adiós", { before_translation: "Goodbye" });
    await chat.end();
    assert.notEqual(storedRows(chat), "");
    await firm.admin.call("settings/save", { settings: { retention_days: 10 } });
    runSql(server, `UPDATE conversation SET ended_at = 1 WHERE id = '${chat.id}'`);
    await firm.settle();
    assert.equal(storedRows(chat), "");
  });
});
