// What an agent does with one case, at the desk and on the case's page.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { describe, it } from "node:test";
import { saveRule } from "../harness/automations/rules.js";
import {
  button,
  editor,
  fill,
  idle,
  log,
  needsBrowser,
  press,
  see,
  submit,
  whenIdle,
  write,
} from "../harness/browser/chromium.js";
import { arrive, assertUsable, automatic, choose, item, lists, MINE, open } from "../harness/browser/desk.js";
import { eventually, eventuallyEqual } from "../harness/browser/eventually.js";
import { follow, goTo, redraw } from "../harness/browser/navigation.js";
import { agentAtDesk, appCustomer, caseOf, threadOf } from "../harness/cases/company.js";
import { assertNoLoad, assertState, caseThread, dividers, shownNumber } from "../harness/cases/desk.js";
import { company } from "../harness/company.js";
import { body, deskWithMailbox, line, receive, typeAll } from "../harness/mail/desk.js";
import { BEN, LOOPBACK, needsMail } from "../harness/mail/servers.js";
import { sharedAccount } from "../harness/shared-account.js";

const dialog = (page) => page.getByRole("dialog");
const region = (page, name) => page.getByRole("region", { name, exact: true });
const requestsTo = (page, part) =>
  page.evaluate(
    (part) => performance.getEntriesByType("resource").filter(({ name }) => name.includes(part)).length,
    part,
  );

describe("a case at the desk", needsBrowser, () => {
  const account = sharedAccount({ args: LOOPBACK });

  /** Ana's desk, with these customers of an app assigned and the first of them open. */
  async function atWork(firm, ...customers) {
    const app = await firm.app({}, automatic(firm.support));
    const agent = await firm.agent("Ana");
    const ana = await agent.page();
    await arrive(app, ana, MINE, ...customers);
    await editor(ana).waitFor();
    return { app, agent, ana, number: await shownNumber(ana) };
  }

  it("a chat shows only its case's number, which costs no request and leads from History to the case", async () => {
    const firm = await company(account);
    const ana = await (await firm.agent("Ana")).page();
    const visitor = await (await firm.chat()).visitor();
    await visitor.call("send", { id: randomUUID(), text: "Where is my parcel?" });
    await press(ana, "Accept");
    await editor(ana).waitFor();
    const number = await shownNumber(ana);
    await see(item(ana, MINE), `#${number}`);
    await idle(ana);
    assert.equal(await button(ana, /Pending|On hold|Solve|pending/).count(), 0);
    await press(ana, "End");
    await press(ana, "Finish wrap-up");
    await see(ana, "Ready for the next one");
    await idle(ana);
    assert.equal(await requestsTo(ana, "/api/cases/"), 0);

    await firm.settle();
    await follow(ana, "History");
    await follow(ana, `#${number}`);
    await see(ana.locator(".head"), "Solved");
    await see(caseThread(ana), "Where is my parcel?");
  });

  it("a full desk says so, and a case on hold makes room for the next customer", async () => {
    const firm = await company(account, { weights: [{ channel: "CHANNEL_DIGITAL_CONNECT", points: 48 }] });
    const { app, ana, number } = await atWork(firm, "Carla");
    await see(ana, "Load: 48% of your capacity");
    await arrive(app, ana, MINE, "Diego");
    await see(ana, "Your desk is full");
    await app.begin("Emma", "I am Emma");
    await ana.keyboard.press("Alt+l");
    await dialog(ana).getByRole("searchbox").fill("2 d");
    await assertUsable(ana);
    await press(ana, /^For 2 d/);
    await lists(ana, MINE, "Diego", "Emma");
    await see(log(ana), "I am Diego");
    const { reminder_at, owner_name } = await assertState(firm, number, "on_hold");
    assert.deepEqual([Math.round((reminder_at - Date.now()) / 3_600_000), owner_name], [48, "Ana"]);
  });

  it("a long case loads its earlier conversations on request, and is split at a divider", async () => {
    const firm = await company(account);
    const { app, agent, ana, number } = await atWork(firm, "Carla");
    for (let round = 1; round <= 5; round++) {
      const { id, conversation } = await agent.call("cases/get", { number });
      await agent.call("conversations/send", { conversation, id: randomUUID(), text: `Question ${round}` });
      await agent.call("cases/update", { id, update: { state: "pending" } });
      await lists(ana, MINE);
      await app.begin("Carla", `Answer ${round}`);
      await item(ana, MINE, `Answer ${round}`).waitFor();
    }
    await open(ana, "Carla");
    await editor(ana).fill("Question 6");
    await editor(ana).press("Alt+Enter");
    await see(ana, "Ready for the next one");
    await app.begin("Carla", "Answer 6");
    await see(log(ana), "Answer 6");
    await eventuallyEqual(() => shownNumber(ana), number);
    await see(caseThread(ana), "Question 2");
    await idle(ana);
    assert.equal(await caseThread(ana).getByText("I am Carla").count(), 0);
    await press(ana, "Show 1 earlier conversation");
    await see(caseThread(ana), "I am Carla");
    await eventuallyEqual(() => dividers(ana).count(), 7);
    await assertUsable(ana);

    await button(ana, "Split from here").nth(4).click();
    await submit(ana, {}, "Split");
    await eventuallyEqual(() => dividers(ana).count(), 2);
    await see(caseThread(ana), `Ana split this case from case #${number}`);
    await eventually(async () => assert.notEqual(await shownNumber(ana), number));
    assert.equal((await agent.call("cases/get", { number })).conversations.length, 5);
  });

  it("a merge suggests the customer's other case and warns of another customer; a link shows on both", async () => {
    const firm = await company(account);
    const { agent, ana, number } = await atWork(firm, "Carla", "Diego");
    await press(ana, "Pending");
    await see(log(ana), "I am Diego");
    const diegos = await shownNumber(ana);
    await choose(ana, "Merge into another case");
    await dialog(ana).getByRole("searchbox").fill(`${number}`);
    await press(dialog(ana), new RegExp(`^#${number}`));
    await see(dialog(ana), /different customers: .Diego. and .Carla./);
    await assertUsable(ana);
    await press(dialog(ana), "Cancel");
    assert.equal((await agent.call("cases/get", { number: diegos })).number, diegos);

    await choose(ana, "Link a case");
    await dialog(ana).getByRole("searchbox").fill("carla");
    await press(dialog(ana), new RegExp(`^#${number}`));
    await see(region(ana, "Related cases"), "Pending");
    await redraw(ana);
    await see(region(ana, "Related cases"), `#${number}`);

    const otherApp = await firm.app({}, automatic(firm.support));
    await otherApp.begin("Carla", "Me again, from the other app");
    await open(ana, "Carla");
    const second = await shownNumber(ana);
    await choose(ana, "Merge into another case");
    await see(dialog(ana), "this customer’s other unsolved cases");
    await press(dialog(ana), new RegExp(`^#${number}`));
    await submit(ana, {}, "Merge");
    await see(caseThread(ana), "I am Carla");
    await see(region(ana, "Related cases"), `Merged into this case: #${second}`);
    await eventuallyEqual(() => shownNumber(ana), number);
    await press(ana, `Remove the link to case #${diegos}`);
    await button(ana, `Remove the link to case #${diegos}`).waitFor({ state: "detached" });
    assert.deepEqual((await agent.call("cases/get", { number: diegos })).linked, []);
  });

  it("on its page a case is reassigned, taken by a colleague and closed", async () => {
    const firm = await company(account);
    const [ana, carla] = [await agentAtDesk(firm, "Ana"), await appCustomer(firm, await firm.app(), "Carla")];
    const id = await ana.take(await carla.write("I am Carla"));
    await ana.leave(id, { state: "pending" });
    const { number } = await caseOf(firm, id);
    const colleague = await firm.agent("Ben", [firm.billing]);
    const ben = await colleague.page(`/cases/${number}`);
    await see(ben, "1 conversation that you may not read");
    await idle(ben);
    assert.equal(await button(ben, /Take|Solve|Change/).count(), 0);

    const boss = await firm.admin.page(`/cases/${number}`);
    await see(caseThread(boss), "Ana set the case to pending");
    await assertUsable(boss);
    await press(boss, "Change the queue");
    await press(dialog(boss), "Billing");
    await see(region(boss, "Case"), "No owner");
    await choose(boss, "Add note");
    await submit(boss, { Text: "This is about an invoice." });
    await see(caseThread(boss), "This is about an invoice.");

    await redraw(ben);
    await ben.getByLabel("Status").waitFor();
    await press(ben, "Take");
    await see(region(ben, "Case"), "Ben");
    await write(ben, "I have your invoice here.");
    await see(caseThread(ben), "I am Carla");
    await see(region(boss, "Case"), "Ben");
    await see(caseThread(boss), "I have your invoice here.");
    await choose(boss, "Close the case");
    await submit(boss, {}, "Close the case");
    await see(boss.locator(".head"), "Closed");
    await idle(boss);
    assert.equal(await button(boss, /More|Solve|Change/).count(), 0);

    await goTo(boss, "/cases/999999");
    await see(boss, "There is no case #999999");
  });

  it("a refused e-mail keeps its case open, and a side conversation is continued", needsMail, async () => {
    const desk = await deskWithMailbox(account);
    const { agent, firm, mail, page } = desk;
    await saveRule(firm, "manual", [{ kind: "state", state: "solved" }], { name: "Settle", is_manual: true });
    await receive(desk, { subject: "Broken spoke" });
    const number = await shownNumber(page);
    await body(page).click();
    await typeAll(page, "Alt+Enter");
    await see(page, "Write a message or attach a file.");
    await typeAll(page, "One moment.");
    await line(page, "To").fill("ana@");
    await typeAll(page, "Alt+Enter");
    await see(page, "Not sent.");
    await whenIdle(button(page, "Send and set to pending")).waitFor();
    assert.equal((await agent.call("cases/get", { number })).state, "open");

    const unsent = page.getByRole("dialog", { name: "Your reply has not been sent" });
    await press(region(page, "Macros"), "Settle");
    await press(unsent, "Cancel");

    await choose(page, "Ask a third party");
    await page
      .getByRole("dialog")
      .getByLabel("Attach a file")
      .setInputFiles({ name: "spoke.txt", mimeType: "text/plain", buffer: Buffer.from("28") });
    await fill(dialog(page), { To: BEN, Text: "Do you stock this spoke?" });
    await fill(dialog(page), { "Put the case on hold until they reply": true });
    await press(dialog(page), "Send");
    await press(unsent, "Cancel");
    assert.equal((await agent.call("cases/get", { number })).state, "open");
    await see(body(page), "One moment.");
    const [first] = await mail.expect(BEN);
    assert.match(JSON.stringify(first), /spoke\.txt/);
    await mail.send({ ...mail.replyTo(first), from: `Ben <${BEN}>`, text: "Which length?" });
    await see(page.locator(".case-part.side"), "Which length?");
    await press(page, "Write again");
    await submit(page, { Text: "It is 292 mm." }, "Send");
    const [, second] = await mail.expect(BEN, "", 2);
    assert.equal(second.headers.subject, "Re: Broken spoke");
    await see(page.locator(".case-part.side"), "It is 292 mm.");
    await eventuallyEqual(() => page.locator(".case-part.side").count(), 1);

    await press(region(page, "Macros"), "Settle");
    await press(unsent, "Continue without sending");
    await see(page, /Settle.” is done/);
    await assertState(firm, number, "solved");
  });

  // Fields belong to the whole account, so this test comes after those that need none.
  it("the side panel changes fields and refuses a wrong value; a template and a macro then answer the case", async () => {
    const firm = await company(account);
    const save = (field) => firm.admin.call("fields/save", { field: { entity: "case", ...field } });
    await save({ name: "product", label: "Product", kind: "choice", choices: ["Bicycle", "Helmet"] });
    await save({ name: "amount", label: "Amount", kind: "number" });
    const actions = [
      { kind: "reply", text: "Please send a photo." },
      { kind: "state", state: "pending" },
    ];
    await saveRule(firm, "manual", actions, { name: "Ask for a photo", is_manual: true });
    const template = { name: "Number", texts: [{ text: "Quote {case.number}." }] };
    await firm.admin.call("templates/save", { template });
    const { agent, ana, number } = await atWork(firm, "Carla");
    const fields = region(ana, "Case fields");
    await fill(fields, { Product: "Bicycle", Amount: "a lot" });
    await ana.keyboard.press("Tab");
    await see(fields.getByRole("alert"), /number/);
    await assertUsable(ana);
    await fill(fields, { Amount: "84.10" });
    await choose(ana, "Edit the case");
    await submit(ana, { Subject: "Bent fork", Priority: "7" });
    await see(ana.locator(".head"), "Bent fork");
    await item(ana, MINE, "Priority 7").waitFor();
    const { product, amount } = (await agent.call("cases/get", { number })).fields;
    assert.deepEqual([product, Number(amount)], ["Bicycle", 84.1]);

    await editor(ana).press("/");
    await press(dialog(ana), /^Number/);
    await eventuallyEqual(() => editor(ana).inputValue(), `Quote ${number}.`);
    await editor(ana).press("Enter");
    await press(region(ana, "Macros"), "Ask for a photo");
    await eventuallyEqual(() => editor(ana).inputValue(), "Please send a photo.");
    await editor(ana).press("Enter");
    await see(ana, `Case #${number} is pending`);
    assert.match(JSON.stringify(await threadOf(firm, (await agent.call("cases/get", { number })).id)), /send a photo/);
    await assertState(firm, number, "pending");
    await assertNoLoad(firm, agent);
  });
});
