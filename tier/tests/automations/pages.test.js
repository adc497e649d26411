// The screens of rules and of their log in a browser.

import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { Answer } from "../harness/automations/mock-service.js";
import { action, connect, LOOPBACK, saveRule, settledRuns } from "../harness/automations/rules.js";
import { notOk, slack } from "../harness/automations/slack.js";
import { zendesk } from "../harness/automations/zendesk.js";
import { assertAccessible, button, fill, idle, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { eventuallyEqual } from "../harness/browser/eventually.js";
import { company } from "../harness/company.js";
import { directoryOf, importModules } from "../harness/pages/import-modules.js";
import { sharedAccount } from "../harness/shared-account.js";

const HOSTILE = '<img src=x onerror="alert(1)"> {link}';

const dialog = (page) => page.getByRole("dialog").last();
const link = (scope, name) => scope.getByRole("link", { name, exact: typeof name === "string" });
const labelled = (scope, label) => scope.getByLabel(label, { exact: true });
const hasFocus = (locator) => locator.and(locator.page().locator(":focus")).waitFor();
const stored = async ({ admin }) => (await admin.call("rules")).rules;
const note = (text) => ({ kind: "note", text });

/** Presses a control with the keyboard. */
const enter = (locator) => locator.press("Enter");

async function problemsButConnections({ admin }, rule) {
  const { problems } = await admin.call("rules/check", { rule });
  return problems.filter(({ field }) => field !== "connection");
}

const account = sharedAccount({ args: LOOPBACK });

describe("automations in a browser", needsBrowser, () => {
  it("an empty account gets a connection and a rule from a recipe; a failure is seen, and retried", async () => {
    const firm = await company(account);
    const [service, app] = await Promise.all([zendesk(), firm.app()]);
    await app.begin("Ana", "Where is my bike?");
    const page = await firm.admin.page("/admin/rules");
    await link(page, /A ticket for each case/).click();
    await press(page, "Save");
    await see(page, "Choose a connection, or create one.");
    await hasFocus(labelled(page, "Connection"));

    await press(page, "Connect Zendesk");
    const { id, secret } = service.client;
    await submit(page, { "Zendesk URL": service.url, "Client identifier": id, "Client secret": secret });
    await page.getByText("Choose a connection").waitFor({ state: "detached" });
    await assertAccessible(page);

    await press(page, "Test");
    await see(dialog(page), "Nothing is sent");
    await see(dialog(page), '"subject": "Conversation with Ana"');
    await page.keyboard.press("Escape");
    assert.deepEqual(service.writes(), []);

    // A rule can get a problem between its check and its dry run.
    await page.route("**/rules/try?*", (route) => route.fulfill({ json: { problems: [{ field: "connection" }] } }));
    await press(page, "Test");
    await dialog(page).getByText("1 problem", { exact: true }).waitFor();
    await page.keyboard.press("Escape");

    await press(page, "Save");
    await see(page, "Create or update the ticket in Zendesk");
    await app.begin("Ben", "Hello");
    await settledRuns(firm);
    assert.deepEqual(
      service.tickets.map(({ subject }) => subject),
      ["Conversation with Ben"],
    );

    service.fail(new Answer(422, { error: "RecordInvalid", description: HOSTILE }), {
      when: ({ body }) => body?.ticket,
    });
    await app.begin(HOSTILE, HOSTILE);
    await settledRuns(firm, {}, 2);
    await link(page, "Automation log").click();
    await link(page, HOSTILE).waitFor();
    await page.goBack();
    await link(page, "1 failed").click();
    await link(page, HOSTILE).waitFor();
    await press(page, "A ticket for each case");
    await see(dialog(page), '"error": "RecordInvalid"');
    await see(dialog(page), `"description": ${JSON.stringify(HOSTILE)}`);
    assert.equal(await page.locator("img").count(), 0);
    await assertAccessible(page);

    await press(dialog(page), "Retry");
    await link(dialog(page), /^Ticket #/).waitFor();
    assert.equal(service.tickets.length, 2);
    await page.keyboard.press("Escape");
    await see(page, "Nothing matches.");
  });

  it("Failures leads to a failed post; an unclear one is repeated only after a warning, and not with all that failed", async () => {
    const firm = await company(account);
    const [service, app] = await Promise.all([connect(firm, await slack()), firm.app()]);
    const rule = await saveRule(firm, "started", [action("slack", service, { text: "{contact.name}" })], {
      name: "Tell",
    });
    service.fail("lost");
    await app.begin("Ana", "Hello");
    await settledRuns(firm, { rule });
    service.fail(notOk("channel_not_found"));
    await app.begin("Ben", "Hello");
    await settledRuns(firm, { rule }, 2);
    const told = () => service.posts.map(({ read }) => read);

    const page = await firm.admin.page("/admin/failures");
    const failing = page.getByRole("row").filter({ hasText: service.name });
    await failing.waitFor();
    await assertAccessible(page);
    await failing.locator(".tag.bad", { hasText: "1" }).click();
    await link(page, "Ben").waitFor();
    assert.equal(await link(page, "Ana").count(), 0);
    await press(page, "Tell");
    await see(dialog(page).locator(".run-cause"), /channel cannot be posted to.*Invite the bot/);
    await page.keyboard.press("Escape");

    await link(page, "Automation log").click();
    await link(page, "Ana").waitFor();
    await press(page, "Retry all failed");
    await submit(page, {}, "Retry");
    await see(page.getByRole("row", { name: /Ben/ }), "Done");
    assert.deepEqual(told(), ["Ana", "Ben"]);

    await fill(page, { Status: "Unconfirmed" });
    await link(page, "Ben").waitFor({ state: "detached" });
    await press(page, "Tell");
    await dialog(page).waitFor();
    await page.reload();
    await see(dialog(page), "It may have arrived");
    await eventuallyEqual(() => labelled(page, "Status").inputValue(), "unclear");
    await press(dialog(page), "Retry");
    await see(dialog(page), "creates a duplicate");
    assert.deepEqual(told(), ["Ana", "Ben"]);
    await press(dialog(page), "Send it again");
    await idle(page);
    await firm.settle();
    assert.deepEqual(told(), ["Ana", "Ben", "Ana"]);
  });

  it("a rule is built with keys, and its changes outlast a reload and another administrator's", async () => {
    const firm = await company(account);
    const page = await firm.admin.page("/admin/rules");
    const { keyboard } = page;
    await enter(button(page, "New rule"));
    await hasFocus(labelled(page, "Name"));
    await keyboard.insertText(HOSTILE);
    await fill(page, { Trigger: "A conversation ends" });
    await enter(button(page, "Add a row"));
    await fill(page, { Operator: "is one of" });
    await page.getByRole("checkbox", { name: "Support" }).press("Space");
    await enter(button(page, "Add a row"));
    await fill(page, { Field: "Disposition", Value: "Spam" });

    async function choose(opener, typed) {
      await enter(button(page, opener));
      await hasFocus(dialog(page).getByRole("searchbox"));
      await keyboard.insertText(typed);
      await keyboard.press("Enter");
      await dialog(page).waitFor({ state: "detached" });
    }
    await choose("Add an action", "a note");
    await hasFocus(labelled(page, "Text"));
    await keyboard.insertText("{rating.score}");
    await see(page.getByRole("listitem"), "rating.score");
    await labelled(page, "Text").and(page.locator("[aria-invalid]")).fill("By ");
    await choose("Insert variable", "agent’s name");
    await choose("Add an action", "change tags");
    await enter(button(page, "New tag"));
    await submit(page, { Name: "Junk" });
    await page.getByRole("checkbox", { name: "Junk", checked: true }).waitFor();
    await enter(button(page, "Move up"));

    await page.reload();
    await see(page, "not saved yet");
    await keyboard.press("Alt+S");
    await see(page, "Queue is one of “Billing”, “Support” and Disposition is “Spam”");
    const [{ id, revision, rule }] = await stored(firm);
    assert.deepEqual(rule, {
      name: HOSTILE,
      trigger: { kind: "ended" },
      condition: '(conversation.queue in ["Billing", "Support"]) && (disposition == "Spam")',
      actions: [{ kind: "tag", add: ["Junk"], remove: [] }, note("By {agent.name}")],
    });

    await enter(link(page, HOSTILE));
    await fill(page, { Name: "Mine" });
    await firm.admin.call("rules/save", { id, revision, rule: { ...rule, name: "Theirs" }, is_enabled: true });
    await keyboard.press("Alt+S");
    await hasFocus(button(page, "Load that version"));
    assert.equal((await stored(firm))[0].rule.name, "Theirs");
    await enter(button(page, "Replace it with mine"));
    await link(page, "Mine").waitFor();
    assert.deepEqual((await stored(firm))[0].rule, { ...rule, name: "Mine" });
  });

  it("the list switches, orders, copies, finds and deletes rules on a phone", async () => {
    const firm = await company(account);
    await saveRule(firm, "started", [note("1")], { name: "One", condition: 'conversation.queue == "Sales"' });
    await saveRule(firm, { kind: "overdue", after_s: 90 }, [note("2")], { name: "Two" });
    const page = await firm.admin.page("/admin/rules", { viewport: { width: 390, height: 800 } });
    const row = (name) => page.getByRole("listitem").filter({ has: link(page, name) });
    await see(row("One"), "Deleted: Sales (Queue)");
    await enter(row("One").getByRole("switch"));
    await see(row("One"), "Off");
    await enter(button(row("Two"), "Move up"));
    await button(row("Two"), "Position 1").waitFor();
    await hasFocus(button(row("Two"), "Move up"));
    await assertAccessible(page);

    await enter(button(row("Two"), "Duplicate"));
    await press(page, "Save");
    await enter(button(row("Two (copy)"), "Position 3"));
    await submit(page, { Position: "2" });
    await fill(page, { Search: "1 min 30" });
    await row("One").waitFor({ state: "detached" });
    await enter(button(row("Two"), "Delete"));
    await submit(page, {}, "Delete");
    assert.deepEqual(
      (await stored(firm)).map(({ rule, is_enabled }) => [rule.name, is_enabled]),
      [
        ["Two (copy)", false],
        ["One", false],
      ],
    );
  });
});

describe("the editor's modules", () => {
  // A workspace that offers every variable.
  let firm;
  before(async () => {
    firm = await company(account);
    await firm.admin.call("companies/save", { company: { name: "Acme" } });
    for (const entity of ["case", "company"])
      await firm.admin.call("fields/save", { field: { entity, label: "A", kind: "text" } });
  });

  /** The modules, with the workspace's directory. */
  async function editorOf(language, tags = []) {
    await firm.admin.call("settings/save", { settings: { tags } });
    const { directory } = await importModules(language, "shell/session.js");
    Object.assign(directory, await directoryOf(account, firm));
    const modules = await importModules(language, "rules/recipes.js", "rules/variables.js", "flows/condition-rows.js");
    const { names } = await firm.admin.call("rules");
    return { names, ...modules };
  }

  for (const [language, tags] of Object.entries({ en: [], es: ["Cliente VIP"] }))
    it(`recipes pass the server's check, and each name has a label, in ${language}`, async () => {
      const { names, fromRecipe, RECIPE_NAMES, OF_RULES } = await editorOf(language, tags);
      const unlabelled = names.filter(({ name }) => OF_RULES.labelOf(name) === name);
      assert.deepEqual(unlabelled, []);
      const recipes = RECIPE_NAMES.map(fromRecipe);
      assert.equal(recipes.length, 17);
      const added = recipes.flatMap(({ actions }) => actions.flatMap(({ add = [] }) => add));
      assert.deepEqual(added, tags);
      for (const rule of recipes) assert.deepEqual(await problemsButConnections(firm, rule), [], rule.name);
    });

  it("the rows of each field are read back, and pass the server's check", async () => {
    const { names, namesAt, termsFor, OF_RULES, OPERATORS, readRows, writeRows } = await editorOf("en");
    for (const kind of ["rated", "deadline", "queue"])
      for (const field of termsFor(namesAt(names, kind)).offered) {
        // The flows' tests cover the further operators of texts.
        const operators = OPERATORS[OF_RULES.sorts[field]].slice(0, 5);
        const rows = operators.map((operator) => ({ field, key: "a", operator, value: "1", values: ['a")', "b"] }));
        const condition = writeRows({ join: "any", rows }, OF_RULES);
        assert.equal(readRows(condition, OF_RULES)?.rows.length, rows.length, condition);
        const rule = { name: "Rows", trigger: { kind }, condition, actions: [{ kind: "call" }] };
        assert.deepEqual(await problemsButConnections(firm, rule), [], condition);
      }
  });
});
