// The administration of cases in a browser: fields, SLA policies, settings, macros and the dashboard.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { companyWithApp, outcomes, runsOf } from "../harness/automations/rules.js";
import { assertAccessible, fill, idle, log, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { eventuallyEqual, eventuallyMatch } from "../harness/browser/eventually.js";
import { follow, redraw } from "../harness/browser/navigation.js";
import { calendarTime, caseOf, DAY_MS, settledCase } from "../harness/cases/company.js";
import { company, user } from "../harness/company.js";
import { flowOf, say } from "../harness/flows.js";
import { NOON_ZONE } from "../harness/reports/company.js";
import { sharedAccount } from "../harness/shared-account.js";

const PHONE = { width: 390, height: 800 };

const group = (page, name) => page.getByRole("group", { name, exact: true });
const policyNames = (page) => page.locator(".sla-list .rule-name").allTextContents();

/** The text of a field, or of its chosen option. */
const shownIn = (page, label) =>
  page
    .getByLabel(label, { exact: true })
    .filter({ visible: true })
    .last()
    .evaluate((field) => field.selectedOptions?.[0].label ?? field.value);

async function addAction(page, name) {
  await press(page, "Add an action");
  await press(page.getByRole("dialog"), new RegExp(`^${name}`));
}

describe("the administration of cases", needsBrowser, () => {
  const account = sharedAccount();

  it("a case gets the deadline of the first policy that matches its field", async () => {
    const firm = await companyWithApp(account);
    const page = await firm.admin.page("/admin/fields");
    await press(page, "New field");
    await submit(page, { Name: "Reason", Type: "Choice", Choices: "Question\nComplaint" });
    await see(page, "{case.fields.reason}");

    await follow(page, "SLA policies");
    await press(page, "New policy");
    await fill(page, { Name: "Everything" });
    await press(page, "Save");
    await see(page, "The policy has no target");
    await fill(group(page, "First reply"), { Within: "1.5", "Counted in": "Calendar hours" });
    await press(page, "Save");
    await see(page, "90 calendar minutes, pauses while pending or on hold");

    await press(page, "Examples");
    await follow(page, /^Complaints/);
    await fill(page, { Reason: "Complaint" });
    await press(page, "Save");
    await see(page, "need opening hours");
    await press(page, "New opening hours");
    await submit(page, { Name: "Office", "Time zone": "Europe/Madrid" });
    await assertAccessible(page);
    await press(page, "Save");
    await see(page, "15 working days, never pauses");
    await eventuallyEqual(() => policyNames(page), ["Complaints", "Everything"]);

    const { case_id: id } = await firm.talk("My bicycle came broken");
    async function caseUnder(policy) {
      const found = await settledCase(firm, id);
      assert.equal(found.policy_name, policy);
      return found;
    }
    const usual = await caseUnder("Everything");
    assert.equal(usual.deadlines[0].target, "first_reply");
    assert.equal(Math.round((usual.deadlines[0].due_at - usual.created_at) / 60_000), 90);

    await firm.admin.call("cases/update", { id, update: { fields: { reason: "Complaint" }, state: "pending" } });
    const [{ target, due_at }] = (await caseUnder("Complaints")).deadlines;
    const closing = new Date(due_at).toLocaleTimeString("en-GB", { timeZone: "Europe/Madrid" });
    assert.deepEqual([target, closing], ["resolution", "17:00:00"]);
    // Three weeks from the day of arrival, or from the Friday before a weekend.
    assert.ok(Math.abs((due_at - usual.created_at) / DAY_MS - 20) < 2);

    await press(page.getByRole("listitem").filter({ hasText: "15 working days" }), "Move down");
    await see(page, "This policy never applies, because “Everything” comes first");
    await caseUnder("Everything");
    await page.setViewportSize(PHONE);
    await assertAccessible(page);
    await follow(page, "Complaints");
    await see(page, "Warning");
    await eventuallyEqual(() => page.getByLabel("Reason").inputValue(), "Complaint");
    await assertAccessible(page);
  });

  it("settings reach the store and the cluster, and a new workspace frees capacity as the first does", async () => {
    const voice = { channel: "CHANNEL_VOICE", connect_ms: 8000 };
    const { admin } = await company(account, { handling: { channels: [voice] } });
    const before = (await admin.call("Admin/GetDomain")).settings.leases;
    const page = await admin.page("/admin/cases");
    await fill(page, { "Days in which a reply reopens a solved case": "7" });
    await fill(group(page, "E-mail"), { "Open conversations": "Return to the queue", After: "2 h" });
    await assertAccessible(page);
    await press(page, "Save");
    await see(page, "Saved");
    const { leases } = (await admin.call("Admin/GetDomain")).settings;
    const changed = leases.filter((lease, at) => !isDeepStrictEqual(lease, before[at]));
    assert.deepEqual(
      changed.map(({ channel, grace_ms, then }) => [channel, grace_ms, then]),
      [["CHANNEL_EMAIL", 7_200_000, "LEASE_LOSS_REQUEUE"]],
    );
    // The form is drawn from the settings that the page's socket brings.
    await eventuallyEqual(() => redraw(page).then(() => page.getByLabel("Days in which").inputValue()), "7");

    await follow(page, "Channel weights");
    await fill(page, { "E-mail, while awaiting the customer": "0" });
    await press(page, "Save");
    await idle(page);
    await see(page, "Saved");
    const { handling } = await admin.call("Admin/GetDomain");
    assert.deepEqual(handling.channels, [voice, { channel: "CHANNEL_EMAIL", idle_weight: 0 }]);

    await follow(page, /^Settings$/);
    await press(page, "New workspace");
    await submit(page, { Name: "Second" });
    await page.waitForURL((url) => url.pathname !== "/admin/settings");
    const handlingOf = async (domain) => (await user(account, domain).call("Admin/GetDomain")).handling;
    const created = await handlingOf(new URL(page.url()).searchParams.get("domain"));
    assert.equal(created.channels.length, 5);
    assert.deepEqual(created, await handlingOf(""));
  });

  it("each trigger of cases keeps its settings in the editor, and a time needs its unit", async () => {
    const { admin } = await company(account);
    const page = await admin.page("/admin/rules");
    await follow(page, /^Solve after 5 days pending/);
    await fill(page, { "Time in that state": "3" });
    await press(page, "Save");
    await eventuallyMatch(
      () => page.getByLabel("Time in that state").evaluate((input) => input.validationMessage),
      /unit/,
    );
    for (const [values, sentence] of [
      [{ "Time in that state": "3 d" }, "A case has been “Pending” for 3 d"],
      [
        { Trigger: "A deadline is near or missed", "Run the rule": "When the deadline is missed" },
        "A deadline is missed",
      ],
      [{ Trigger: "A case changes its state", "New state": "On hold" }, "A case’s state changes to “On hold”"],
      [{ Trigger: "A field of a case changes", Field: "Owner" }, "A case’s field “Owner” changes"],
    ]) {
      await fill(page, values);
      await press(page, "Save");
      await see(page.locator(".rule-list"), sentence);
      await follow(page, "Solve after 5 days pending");
      for (const [label, value] of Object.entries(values)) await eventuallyEqual(() => shownIn(page, label), value);
    }
    assert.deepEqual((await admin.call("rules")).rules[0].rule.trigger, { kind: "field_changed", field: "owner" });
  });

  it("a flow's test sets the case's number and fields", async () => {
    const { admin } = await company(account);
    await admin.call("fields/save", { field: { entity: "case", label: "Order", kind: "text" } });
    const flow = flowOf([say("status", "Case {case.number} is about {case.fields.order}")]);
    const { id } = await admin.call("flows/save", { id: "", revision: 0, flow });
    const page = await admin.page(`/flows/${id}`);
    await press(page, "Test");
    await press(page, "Test settings");
    await press(group(page, "Fields of the case"), "Add");
    await fill(group(page, "Fields of the case"), { Field: "order", Value: "A-17" });
    await fill(page, { "Case number": "10482" });
    await press(page, "Back to the test");
    await fill(page, { "Write as the customer": "Hello" });
    await press(page, "Send");
    await see(log(page), "Case 10482 is about A-17");
  });

  it("a macro is built from a recipe, solves a case, and that shows on the dashboard", async () => {
    const firm = await companyWithApp(account);
    const eva = await firm.agent("Eva");
    const product = { entity: "case", label: "Product", kind: "choice", choices: ["Bicycle", "Helmet"] };
    await firm.admin.call("fields/save", { field: product });
    await firm.admin.call("sla-policies/save", { policy: { name: "Standard", first_reply: calendarTime(DAY_MS) } });
    const { id: conversation, case_id: id } = await firm.talk();
    await firm.admin.call("cases/update", { id, update: { fields: { product: "Helmet" } } });

    const page = await firm.admin.page("/admin/macros", { timezoneId: NOON_ZONE });
    await follow(page, /^Reply and solve/);
    await press(page, "Add a row");
    await fill(page.locator(".condition"), { Field: "Case field" });
    await fill(page.locator(".condition"), { "Field name": "Product", Operator: "is", Value: "Helmet" });
    await addAction(page, "Set the case’s fields");
    await press(page, "Add a field");
    await fill(page, { Field: "Product", Value: "Bicycle" });
    await addAction(page, "Reassign the case");
    await press(page, "Choose an agent");
    await press(page.getByRole("dialog"), /^Eva/);
    await assertAccessible(page);
    await press(page, "Test");
    await see(page, /We have solved your case \d+/);
    await page.keyboard.press("Escape");
    await press(page, "Save");
    await see(page, "agents can use it");
    await see(page, "Product is “Helmet”");
    await see(page, "Set the state to “Solved” · Set Product to “Bicycle” · Reassign to Eva");

    const [{ id: rule }] = (await firm.admin.call("rules")).rules;
    await firm.admin.call("conversations/run-rule", { conversation, rule });
    await firm.settle();
    assert.deepEqual((await runsOf(firm, { rule })).map(outcomes), [["done", "done", "done", "done"]]);
    const { state, owner, fields } = await caseOf(firm, id);
    assert.deepEqual([state, owner, fields.product], ["solved", eva.agent, "Bicycle"]);

    await follow(page, "Reports");
    await follow(page, /^Cases and SLAs/);
    await fill(page, { Period: "Today" });
    await see(page, "Figures as of");
    await see(page.getByRole("row", { name: /Standard/ }), "First reply");
    await page.locator("a.key-figure", { hasText: "SLA attainment" }).click();
    await see(page, "only the targets that were met");
    await see(page.locator("tbody"), "Support");
  });
});
