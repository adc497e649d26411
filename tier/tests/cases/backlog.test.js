// The Cases screen and the backlog in Live.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { saveRule } from "../harness/automations/rules.js";
import { button, fill, idle, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { assertUsable, choose, focused } from "../harness/browser/desk.js";
import { eventuallyEqual, eventuallyMatch } from "../harness/browser/eventually.js";
import { goTo, redraw } from "../harness/browser/navigation.js";
import { companyWithMailbox, listsCases, pickByKeys, pressKeys, subjects } from "../harness/cases/backlog.js";
import { calendarTime, caseOf, DAY_MS, MINUTE_MS, settledCase } from "../harness/cases/company.js";
import { allowEditing, body } from "../harness/mail/desk.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const LAPTOP = { viewport: { width: 1366, height: 768 } };
const account = sharedAccount();

const link = (page, name) => page.getByRole("link", { name, exact: true });
const subjectAt = async (page, row) => (await subjects(page))[row];
const titled = (...titles) => titles.map((subject) => ({ subject }));

describe("an agent's lists of cases", () => {
  it("leave out other queues, and a number tells nothing of what such a case says", async () => {
    const firm = await companyWithMailbox(account);
    const ana = await firm.agent("Ana");
    await firm.admin.call("fields/save", { field: { entity: "case", label: "Diagnosis", kind: "text" } });
    const [, secret, solved] = await firm.addCases([
      { subject: "Flat tyre" },
      { subject: "Unpaid invoice", queue: firm.billing, fields: { diagnosis: "Insolvent" } },
      { subject: "Old repair", state: "solved" },
    ]);
    const everyState = { states: ["open", "pending", "on_hold", "solved", "closed"] };
    const listed = async (filter) => (await ana.call("cases", { filter })).rows.map(({ subject }) => subject);
    assert.deepEqual(await listed(everyState), ["Flat tyre"]);
    const probes = [
      { queues: [firm.billing] },
      { search: "invoice" },
      { contact: (await caseOf(firm, secret.id)).contact, search: "invoice" },
    ];
    for (const filter of probes) assert.deepEqual(await listed(filter), []);
    assert.deepEqual(await ana.call("cases/count", { filters: [everyState, ...probes] }), [1, 0, 0, 0]);

    for (const { number } of [secret, solved]) {
      const { rows } = await ana.call("cases", { filter: { search: `#${number}` } });
      assert.equal(rows[0].number, number);
      assert.doesNotMatch(JSON.stringify(rows), /Unpaid|Insolvent|Old repair|Dear Sir/);
    }
    await assert.rejects(ana.call("cases/update", { id: secret.id, update: { priority: 9 } }), {
      code: "case_not_yours",
    });
    await assert.rejects(ana.call("cases/backlog"), { status: 403 });
    const { epoch } = await ana.desk();
    await assert.rejects(ana.call("cases/take", { id: secret.id, epoch }), { code: "case_not_yours" });
    const next = await ana.call("cases/take-next", { list: { filter: { queues: [firm.billing] } }, epoch });
    assert.equal(next.id, "");
  });
});

describe("the Cases screen", needsBrowser, () => {
  it("has 25 subjects on a laptop, the urgent one first, and keeps its place", async () => {
    const firm = await companyWithMailbox(account);
    const policy = { name: "Standard", first_reply: calendarTime(45 * MINUTE_MS) };
    await firm.admin.call("sla-policies/save", { policy });
    const mails = Array.from({ length: 59 }, (_, at) => ({ subject: `Order ${at + 1}`, customer: `Buyer ${at % 7}` }));
    const stored = await firm.addCases([...mails, { subject: "Brakes failed", priority: 9 }]);
    const page = await (await firm.agent("Ana")).page("/cases", LAPTOP);
    await focused(link(page, "Brakes failed"));
    await link(page, "Waiting for an agent 60").waitFor();
    await see(page, "1–50 of 60");
    const list = await page.locator(".case-rows").boundingBox();
    const last = await page.locator("tbody tr").nth(24).boundingBox();
    assert.ok(last.y + last.height <= list.y + list.height, `the 25th row ends at ${last.y + last.height}`);
    await see(page.getByRole("row", { name: /Order 1 / }), "overdue");
    await assertUsable(page);

    await pressKeys(page, "ArrowDown", "ArrowDown", "x");
    await firm.admin.call("cases/update", { id: stored[1].id, update: { priority: 20 } });
    await pressKeys(page, "r");
    await eventuallyEqual(() => subjectAt(page, 0), "Order 2");
    await focused(link(page, "Order 2"));
    await idle(page);
    assert.ok(await page.getByLabel("Select Order 2", { exact: true }).isChecked());

    await page.locator(".case-rows").evaluate((rows) => rows.scrollTo(0, 400));
    await firm.admin.call("cases/update", { id: stored[29].id, update: { subject: "Renamed" } });
    await pressKeys(page, "r");
    await link(page, "Renamed").waitFor();
    await idle(page);
    assert.equal(await page.locator(".case-rows").evaluate((rows) => rows.scrollTop), 400);

    await pressKeys(page, "ArrowRight");
    await see(page, "51–60 of 60");
    await focused(link(page, "Order 50"));
    await pressKeys(page, "ArrowDown", "Enter");
    await page.getByRole("heading", { name: /Order 51/ }).waitFor();
    await page.goBack();
    await focused(link(page, "Order 51"));

    await press(page, "Age");
    await eventuallyEqual(() => subjectAt(page, 0), "Order 1");
    await fill(page, { Order: "Newest first" });
    await page.waitForURL(/view=.*order=newest/);
    await redraw(page);
    await eventuallyEqual(() => subjectAt(page, 1), "Order 59");
    await page.setViewportSize({ width: 390, height: 740 });
    await assertUsable(page);
    await pressKeys(page, "/");
    await page.keyboard.type(`#${stored[6].number}`);
    await pressKeys(page, "Enter");
    await page.getByRole("heading", { name: /Order 7$/ }).waitFor();
  });

  it("saves filters and columns as a view, which agents cannot change if it is shared", async () => {
    const firm = await companyWithMailbox(account);
    const field = { entity: "case", label: "Product", kind: "choice", choices: ["Bicycle", "Helmet"] };
    await firm.admin.call("fields/save", { field });
    await firm.addCases([
      { subject: "Cracked shell", fields: { product: "Helmet" } },
      { subject: "Bent wheel", fields: { product: "Bicycle" } },
      { subject: "Helmet refund", fields: { product: "Helmet" }, queue: firm.billing },
    ]);
    const page = await firm.admin.page("/cases", LAPTOP);
    await focused(link(page, "Cracked shell"));
    await idle(page);
    assert.equal(await page.getByRole("columnheader", { name: "Due" }).count(), 0);
    await pressKeys(page, "f");
    await pickByKeys(page, "Filter by", "prod");
    await pickByKeys(page, "Product", "hel");
    await listsCases(page, "Cracked shell", "Helmet refund");
    await choose(page, "Columns", "View options");
    await submit(page, { Product: true, Owner: false });
    await press(page, "Save as a new view");
    await submit(page, { Name: "Helmets", "Share with everyone in this workspace": true });
    await link(page, "Helmets 2").waitFor();

    const ana = await (await firm.agent("Ana")).page("/cases", LAPTOP);
    await link(ana, "Helmets 1").waitFor();
    await focused(link(ana, "Cracked shell"));
    await pressKeys(ana, "v", "End", "Enter");
    await listsCases(ana, "Cracked shell");
    await ana.getByRole("cell", { name: "Helmet", exact: true }).waitFor();
    assert.equal(await ana.getByRole("columnheader", { name: "Owner" }).count(), 0);
    await press(ana, "Remove Product: Helmet");
    await listsCases(ana, "Cracked shell", "Bent wheel");
    await button(ana, "Save as a new view").waitFor();
    assert.equal(await button(ana, "Save this view").count(), 0);

    await choose(page, "Delete this view", "View options");
    await submit(page, {}, "Delete");
    await listsCases(page, "Cracked shell", "Bent wheel", "Helmet refund");
    const view = new URL(ana.url()).searchParams.get("view");
    await goTo(ana, "/cases", { view, filter: '{"queues":7,', order: "up", offset: "-3" });
    await listsCases(ana, "Cracked shell", "Bent wheel");
    await ana.getByRole("heading", { name: "Inbox" }).waitFor();
  });

  it("changes many cases by keyboard, and tells which were refused", async () => {
    const firm = await companyWithMailbox(account);
    await firm.admin.call("settings/save", { settings: { tags: ["Outage"] } });
    await saveRule(firm, "manual", [{ kind: "state", state: "solved" }], { name: "Outage is over", is_manual: true });
    const [first, second, moved, fourth] = await firm.addCases(titled("First", "Second", "Third", "Fourth"));
    const ana = await firm.agent("Ana");
    const page = await ana.page("/cases", LAPTOP);
    await focused(link(page, "First"));
    await pressKeys(page, "x", "ArrowDown", "ArrowDown", "Shift+X", "a", "s", "Enter");
    await pickByKeys(page, "State", "pend");
    await firm.admin.call("cases/update", { id: moved.id, update: { queue: firm.billing } });
    await press(page.getByRole("dialog", { name: "Set 3 cases to “Pending”" }), "Apply");
    const refusals = page.getByRole("dialog", { name: "Not done: 1 of 3" });
    await see(refusals, `#${moved.number} Third: This case is with another agent or queue`);
    await pressKeys(page, "Escape");
    await listsCases(page, "Fourth");
    await focused(link(page, "Fourth"));

    await pressKeys(page, "a", "o", "Enter");
    await pickByKeys(page, "Owner", "ana");
    await link(page, "My cases 1").waitFor();
    assert.equal((await caseOf(firm, fourth.id)).owner, ana.agent);
    await link(page, "Pending 2").click();
    // The two were changed at the same time, so either may have waited longer.
    await eventuallyEqual(async () => (await subjects(page)).sort(), ["First", "Second"]);
    await pressKeys(page, "Control+a", "a");
    await pressKeys(page, "t", "Enter");
    await submit(page, { Outage: true });
    await idle(page);
    for (const { id } of [first, second]) assert.deepEqual((await caseOf(firm, id)).latest.tags, ["Outage"]);
    await pressKeys(page, "Control+a", "a", "r", "Enter");
    await pickByKeys(page, "Run a macro", "over");
    await submit(page, {}, "Apply");
    await idle(page);
    for (const { id } of [first, second]) assert.equal((await settledCase(firm, id)).state, "solved");
  });

  it("lets an agent answer, solve and open the next mail with one key", async () => {
    const firm = await companyWithMailbox(account);
    await firm.admin.call("Admin/ChangeQueue", {
      queue: firm.support,
      settings: { name: "Support" },
      mask: ["dispositions"],
    });
    const ben = await firm.agent("Ben");
    const [offer, routine, ofBen, urgent, important] = await firm.addCases([
      { subject: "Offer", customer: "Seller", priority: 8 },
      { subject: "Routine" },
      { subject: "Of Ben", priority: 9, owner: ben.agent },
      { subject: "Urgent", priority: 8 },
      { subject: "Important", priority: 5 },
    ]);
    const page = allowEditing(await (await firm.agent("Ana")).page("/cases", LAPTOP));
    await page.getByLabel("Status").waitFor();
    await link(page, "Waiting for an agent 5").click();
    await focused(link(page, "Of Ben"));
    await pressKeys(page, "f");
    await pickByKeys(page, "Filter by", "minimum");
    await page.keyboard.type("5");
    await pressKeys(page, "Enter");
    await listsCases(page, "Of Ben", "Offer", "Urgent", "Important");
    await pressKeys(page, "Alt+n");
    await focused(body(page));
    // From now on, the socket brings a case before the answer to the request that took it.
    await page.route(/cases\/take-next/, async (route) => {
      const response = await route.fetch();
      if ((await response.json()).id) await body(page).waitFor();
      await route.fulfill({ response });
    });
    await see(page.locator(".head"), `#${offer.number}`);
    await choose(page, "Mark as spam");
    await press(page.getByRole("dialog"), "Mark as spam");
    for (const { id, number } of [urgent, important]) {
      await see(page.locator(".head"), `#${number}`);
      await focused(body(page));
      await page.keyboard.type("We are on it.");
      await pressKeys(page, "Control+Shift+Enter");
      await see(page, `Case #${number} is solved.`);
      assert.equal((await settledCase(firm, id)).state, "solved");
    }
    await see(page, "Ready for the next one");
    await see(page, "Nothing is assigned to you.");
    await pressKeys(page, "Alt+n");
    await see(page, "No case is waiting for you in “Waiting for an agent, with your filters”");
    assert.equal((await caseOf(firm, ofBen.id)).owner, ben.agent);

    await link(page, "Cases").press("Enter");
    await press(page, "Discard changes");
    await listsCases(page, "Of Ben", "Routine");
    await pressKeys(page, "End", "t");
    await see(page.locator(".head"), `#${routine.number}`);
  });

  it("keeps a draft and its macro when its tab is closed, and marks all matches as spam", async () => {
    const firm = await companyWithMailbox(account);
    const offers = Array.from({ length: 55 }, (_, at) => ({ subject: `Offer ${at}`, customer: "Seller" }));
    const [{ id, number }] = await firm.addCases([{ subject: "Flat tyre" }, ...offers]);
    const askForPhoto = [
      { kind: "reply", text: "Please send a photo." },
      { kind: "priority", priority: 7 },
      { kind: "state", state: "pending" },
    ];
    await saveRule(firm, "manual", askForPhoto, { name: "Ask for a photo", is_manual: true });
    const ana = await firm.agent("Ana");
    const first = allowEditing(await ana.page(`/cases/${number}`, LAPTOP));
    await first.getByLabel("Status").waitFor();
    await see(first, "Writing a reply takes it to your desk.");
    await body(first).click();
    await first.keyboard.type("We will mend it today.", { delay: 30 });
    await press(first, "Ask for a photo");
    await until(async () => (await ana.call("cases/draft", { id })).own?.rule);
    assert.equal((await caseOf(firm, id)).owner, ana.agent);
    await first.close();

    const page = allowEditing(await ana.page(`/cases/${number}`, LAPTOP));
    await eventuallyMatch(() => body(page).innerText(), /^We will mend it today\.\n+Please send a photo\./);
    await see(page, "Set the case to “Pending”");
    await assertUsable(page);
    await press(page, "Send and solve");
    await button(page, "Finish wrap-up").waitFor();
    // Without an editor, a macro asks before it writes to the customer.
    await press(page, "Ask for a photo");
    await see(page.getByRole("dialog"), "Please send a photo.");
    await press(page.getByRole("dialog"), "Cancel");
    await link(page, "Cases").click();
    await focused(link(page, "Offer 0"));
    await pressKeys(page, "Control+a");
    await press(page, "Select all 55");
    await choose(page, "Mark as spam", "Actions");
    await press(page.getByRole("dialog"), /spam|Apply/);
    await link(page, "Spam 55").waitFor();
    const { state, priority } = await caseOf(firm, id);
    assert.deepEqual([state, priority], ["solved", 7]);
  });

  it("keys alone edit, merge and solve a case, and an unsent reply is not left by mistake", async () => {
    const firm = await companyWithMailbox(account);
    const [first, second] = await firm.addCases([{ subject: "Flat tyre", priority: 5 }, { subject: "Still flat" }]);
    const page = allowEditing(await (await firm.agent("Ana")).page("/cases", LAPTOP));
    const dialog = page.getByRole("dialog");
    await page.getByLabel("Status").waitFor();
    await focused(link(page, "Flat tyre"));
    await pressKeys(page, "Alt+n");
    await focused(body(page));
    await page.keyboard.type("We are on it.");
    for (const key of ["Alt+s", "Alt+l", "Alt+w"]) {
      await pressKeys(page, key);
      await see(dialog, "Your reply has not been sent");
      await pressKeys(page, "Escape");
      await page.locator("dialog").waitFor({ state: "detached" });
      await page.keyboard.type("!");
    }
    await eventuallyMatch(() => body(page).innerText(), /^We are on it\.!!!/);
    assert.equal((await caseOf(firm, first.id)).state, "open");

    await choose(page, "Edit the case");
    await fill(dialog, { Priority: "7" });
    await dialog.getByLabel("Subject").press("Control+Enter");
    await page.locator("dialog").waitFor({ state: "detached" });
    assert.equal((await caseOf(firm, first.id)).priority, 7);
    await choose(page, "Ask a third party");
    await fill(dialog, { To: `workshop@${firm.site}`, Text: "Do you have a tube?" });
    await dialog.getByLabel("Text", { exact: true }).press("Control+Enter");
    await see(page.locator(".case-part.side"), "Do you have a tube?");
    await choose(page, "Merge into another case");
    await button(dialog, /Still flat/).press("Enter");
    await focused(button(dialog, "Merge"));
    await pressKeys(page, "Enter");
    await see(page.locator(".head"), `#${second.number}`);
    // The socket can bring the new number before the dialog closes, and an open dialog turns the shortcuts off.
    await page.locator("dialog").waitFor({ state: "detached" });

    await pressKeys(page, "Alt+w");
    await press(dialog, "Continue without sending");
    await page.locator(".wrap-up textarea").press("Control+Enter");
    await page.locator(".wrap-up").waitFor({ state: "hidden" });
    await idle(page);
    assert.equal((await settledCase(firm, second.id)).state, "solved");
  });
});

describe("Live", needsBrowser, () => {
  it("counts the backlog of each queue, leads to its cases, and names a conversation's case", async () => {
    const firm = await companyWithMailbox(account);
    const policy = { name: "Standard", first_reply: calendarTime(DAY_MS, ["pending"]) };
    await firm.admin.call("sla-policies/save", { policy });
    const [, fresh] = await firm.addCases([
      { subject: "Forgotten", created_at: Date.now() - 10 * DAY_MS },
      { subject: "Fresh" },
      { subject: "Awaited", state: "pending", queue: firm.billing },
      { subject: "Done", state: "solved" },
    ]);
    const ana = await firm.agent("Ana");
    await ana.call("cases/take", { id: fresh.id, epoch: (await ana.desk()).epoch });
    await firm.settle();
    const page = await firm.admin.page("/live", { viewport: { width: 1366, height: 1300 } });
    const widget = (name) => page.getByRole("region", { name, exact: true });
    const support = widget("Backlog").getByRole("row", { name: "Support 2 0 0 1 0 1 0 0 1 0 10 d" });
    await support.waitFor();
    await widget("Backlog").getByRole("row", { name: "All queues 2 1 0 1 0 2 0 0 1 0 10 d" }).waitFor();
    await see(widget("Conversations"), new RegExp(`#${fresh.number} .*Fresh`));
    await assertUsable(page);
    await support.locator("[data-label=Overdue] a").click();
    await listsCases(page, "Forgotten");
    await button(page, "Remove Queue: Support").waitFor();
  });
});
