// One case through three days, two agents, a third party and two channels.

import assert from "node:assert/strict";
import { after, describe, it } from "node:test";
import {
  assertAccessible,
  button,
  closePages,
  fill,
  needsBrowser,
  press,
  see,
  submit,
  write,
} from "../harness/browser/chromium.js";
import { choose, item, MINE } from "../harness/browser/desk.js";
import { eventuallyEqual } from "../harness/browser/eventually.js";
import { assertNoLoad, assertState, caseThread, dividers, shownNumber } from "../harness/cases/desk.js";
import { companyWithClock, HOUR_MS } from "../harness/clock.js";
import { allowEditing, body, sendNow, typeAll } from "../harness/mail/desk.js";
import { ANA, LOOPBACK, mailServer, needsMail } from "../harness/mail/servers.js";
import { whatsappLine } from "../harness/messaging/meta.js";
import { newNumber } from "../harness/messaging/mock-provider.js";
import { cleanUp, until } from "../harness/processes.js";

const FINANCE = "desk@other.test";
const SUBJECT = "Charged twice";
const QUESTION = "Is payment 7731 a duplicate?";
const VERDICT = "Yes, our terminal is faulty.";
const MEASURES = [
  "cases_solved",
  "cases_reopened",
  "first_contact_resolution",
  "sla_targets",
  "sla_attainment",
  "case_resolution_mean_ms",
];

const within = (hours) => ({ allowance: { counts: "calendar_time", ms: hours * HOUR_MS }, pauses_in: ["pending"] });
const day = (at) => new Date(at).toISOString().slice(0, 10);

async function solve(page) {
  await press(page, "Solve");
  await fill(page, { Disposition: "Solved" });
  await press(page, "Finish wrap-up");
  await see(page, "Ready for the next one");
}

describe("a case that lasts three days", { skip: needsBrowser.skip || needsMail.skip }, () => {
  after(() => closePages().finally(cleanUp));

  it("is one case and one thread, holds no capacity overnight, and is counted rightly", async () => {
    const [firm, mail, phone] = [await companyWithClock(LOOPBACK), await mailServer(), newNumber()];
    const { admin } = firm;
    await mail.touchpoint(firm, { mode: { simplified: { queues: [firm.support] } }, trust: "all" });
    const whatsapp = await whatsappLine(firm);
    await admin.call("contacts/create", { name: "Ana Ruiz", email: ANA, phone });
    const targets = { first_reply: within(4), next_reply: within(4), resolution: within(72) };
    await admin.call("sla-policies/save", { policy: { name: "Standard", ...targets } });
    const [eva, leo] = [await firm.agent("Eva"), await firm.agent("Leo")];
    const startedAt = firm.now();

    // On the first day Eva answers, sets the case to pending, and signs out.
    const evas = allowEditing(await eva.page());
    await mail.send({ subject: SUBJECT, text: "Dear Sir or Madam, you charged me twice." });
    await item(evas, "Inbox", /Charged twice · Dear Sir.*#\d+ Due in [34] h/).click();
    await press(evas, "Take");
    const number = await shownNumber(evas);
    await see(evas, /^Load: \d+%/);
    assert.ok((await eva.call("me/load")).load > 0);
    await body(evas).click();
    await typeAll(evas, "Which payment was it?", "Alt+Enter");
    await see(evas, `Case #${number} is pending.`);
    await see(evas, "Ready for the next one");
    const [question] = await mail.expect(ANA);
    assert.match(question.text, /Which payment was it\?/);
    await assertNoLoad(firm, eva);
    await press(evas, "Account");
    await press(evas, "Sign out");
    await button(evas, "Sign in").waitFor();
    // The cluster has the real clock, and notices this within seconds.
    await until(async () => !(await admin.call("agents")).find(({ id }) => id === eva.agent).online);

    // On the second day the reply does not wait for Eva. Leo takes it too late, and asks Finance.
    await firm.advance(24 * HOUR_MS);
    assert.equal((await assertState(firm, number, "pending")).owner_name, "Eva");
    assert.deepEqual(await firm.live(), []);
    await mail.send({ ...mail.replyTo(question), text: "It was payment 7731." });
    await until(async () => (await firm.live())[0]?.stage === "inbox");
    await firm.advance(5 * HOUR_MS);
    const leos = allowEditing(await leo.page());
    await item(leos, "Inbox", new RegExp(`#${number} 1 h overdue`)).click();
    await press(leos, "Take");
    for (const text of ["you charged me twice", "Eva set the case to pending", "It was payment 7731."])
      await see(caseThread(leos), text);
    await choose(leos, "Ask a third party");
    await assertAccessible(leos);
    await submit(leos, { To: FINANCE, Text: QUESTION, "Put the case on hold until they reply": true }, "Send");
    await see(leos, `Case #${number} is on hold.`);
    const [enquiry] = await mail.expect(FINANCE);
    assert.doesNotMatch(enquiry.text, /you charged me twice/);
    await assertNoLoad(firm, leo);

    // On the third day Finance's answer brings the case back to Leo, who solves it.
    await firm.advance(19 * HOUR_MS);
    assert.deepEqual(await firm.live(), []);
    await leos.reload();
    await leos.getByLabel("Status").waitFor();
    await mail.send({ ...mail.replyTo(enquiry), from: `Finance <${FINANCE}>`, text: VERDICT });
    await item(leos, MINE, `#${number}`).click();
    const side = leos.locator(".case-part.side");
    for (const text of ["the customer does not see this", QUESTION, VERDICT]) await see(side, text);
    await see(caseThread(leos), `${FINANCE} replied in a side conversation`);
    await assertAccessible(leos);
    await body(leos).click();
    await typeAll(leos, "We have refunded it.");
    await sendNow(leos);
    await solve(leos);
    await assertState(firm, number, "solved");

    // Two hours later she reopens it by WhatsApp.
    await firm.advance(2 * HOUR_MS);
    await whatsapp.write({ number: phone, name: "Ana" }, `About case ${number}: when will it arrive?`, firm.now());
    await press(leos, "Accept");
    await see(caseThread(leos), "when will it arrive?");
    await eventuallyEqual(() => shownNumber(leos), number);
    await see(caseThread(leos), "you charged me twice");
    await see(side, VERDICT);
    const channels = async () =>
      (await dividers(leos).allTextContents()).map((text) => text.match(/^(E-mail|Side|WhatsApp)/)?.[0]);
    await eventuallyEqual(channels, ["E-mail", "E-mail", "Side", "WhatsApp"]);
    await write(leos, "Within two days.");
    await see(caseThread(leos), "Within two days.");
    await solve(leos);
    const solved = await assertState(firm, number, "solved");
    await assertNoLoad(firm, leo);
    assert.match(JSON.stringify(whatsapp.sent), /Within two days/);

    const all = await admin.call("cases", { filter: { states: ["open", "pending", "on_hold", "solved", "closed"] } });
    assert.deepEqual(
      all.rows.map((row) => [row.number, row.subject, row.owner_name]),
      [[number, SUBJECT, "Leo"]],
    );
    await mail.expect(ANA, "", 2);
    await until(mail.isIdle);
    const received = await mail.read(ANA);
    assert.equal(received.length, 2);
    assert.match(received[1].text, /We have refunded it\./);
    assert.ok(received[1].headers.references.includes(question.headers["message-id"]), "it stays in her thread");
    const toCustomer = JSON.stringify([received, whatsapp.sent]);
    for (const secret of [FINANCE, QUESTION, VERDICT, enquiry.headers["message-id"]])
      assert.ok(!toCustomer.includes(secret), secret);

    // It was solved twice, and one of its four targets was missed: the reply on the second day.
    const period = { from: day(startedAt), to: day(firm.now()), zone: "UTC" };
    const request = { reports: [{ data_set: "cases", measures: MEASURES }], period };
    const { totals } = (await admin.call("reports/ask", request)).results[0].answer;
    assert.deepEqual(totals.slice(0, -1), [2, 1, 0, 4, 0.75]);
    assert.equal(Math.floor(totals.at(-1) / HOUR_MS), 50);
    assert.equal(totals.at(-1), solved.state_since - solved.created_at);

    // It was created once, and was unsolved in all but two of its fifty hours.
    const reports = [{ data_set: "cases", measures: ["cases_created", "backlog"], groupings: ["day"] }];
    const { answer } = (await admin.call("reports/ask", { reports, period })).results[0];
    const [created, backlog] = answer.totals;
    assert.deepEqual([created, answer.rows[1].values], [1, [0, 1]]);
    assert.equal(Math.round(backlog * 50), 48);
  });
});
