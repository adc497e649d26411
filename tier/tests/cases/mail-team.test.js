// The turns off a mail's straight path: bounces, people in copy, notices, absence, spam and bulk work.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { after, before, describe, it } from "node:test";
import { saveRule } from "../harness/automations/rules.js";
import { companyWithMailbox } from "../harness/cases/backlog.js";
import { agentAtDesk, caseOf, caseWhen, DAY_MS, MINUTE_MS, settledCase } from "../harness/cases/company.js";
import { companyWithClock } from "../harness/clock.js";
import { ANA, BEN, LOOPBACK, mailServer, needsMail } from "../harness/mail/servers.js";
import { smtpSink } from "../harness/mail/smtp-sink.js";
import { cleanUp, until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

describe("a mail team", needsMail, () => {
  let firm, mail, notices, eva;

  before(async () => {
    [mail, notices] = await Promise.all([mailServer(), smtpSink()]);
    firm = await companyWithClock([...LOOPBACK, "--smtp", notices.url]);
    await firm.admin.call("settings/save", { settings: { cases: { sends_notices: true } } });
    await mail.touchpoint(firm, { mode: { simplified: { queues: [firm.support] } }, signature: "The Shop" });
    eva = await agentAtDesk(firm, "Eva");
  });

  after(cleanUp);

  /** The case of a new e-mail. */
  async function receive(subject, more) {
    await mail.send({ subject, ...more });
    return until(async () => (await firm.admin.call("cases")).rows.find((row) => row.subject === subject));
  }

  const noticesTo = ({ email }) => notices.mails.filter(({ to }) => to.includes(email));

  it("learns of a real bounce: the case opens for its owner", async () => {
    const { id } = await receive("Lost parcel", { from: "gone@customer.test" });
    const conversation = await eva.take(id);
    const letter = { to: ["gone@customer.test"], subject: "Re: Lost parcel" };
    await eva.desk.say(conversation, "Which parcel?", { letter, afterwards: { state: "pending" } });
    const opened = await caseWhen(firm, id, ({ failure }) => failure === "new");
    assert.deepEqual([opened.state, opened.owner, opened.conversation_count], ["open", eva.agent, 2]);
    await firm.settle();
    const { rows } = await eva.call("cases", { filter: { is_mine: true } });
    assert.deepEqual(
      rows.map(({ subject }) => subject),
      ["Lost parcel"],
    );
    await firm.admin.call("cases/update", { id, update: { state: "solved", failure: "new" } });
  });

  it("tells of assignments in one e-mail without customers' texts, and a deputy takes over", async () => {
    const [leo, mia] = [await firm.agent("Leo"), await firm.agent("Mia")];
    await mia.call("me/mute-notices", { muted: ["assignment"] });
    const cases = [await receive("Secret bell"), await receive("Secret horn")];
    for (const { id } of cases) await firm.admin.call("cases/update", { id, update: { owner: leo.agent } });
    await mia.call("cases/follow", { id: cases[0].id, is_following: true });
    await firm.advance(2 * MINUTE_MS);
    const [notice, ...others] = await until(() => noticesTo(leo).length > 0 && noticesTo(leo));
    assert.deepEqual(others, []);
    for (const { number } of cases) assert.match(notice.text, new RegExp(`Case ${number} was assigned to you`));
    assert.doesNotMatch(notice.head + notice.text, /Secret/);

    const absence = { absent_from: firm.now() - MINUTE_MS, absent_until: firm.now() + DAY_MS, deputy: mia.agent };
    await assert.rejects(eva.call("absence/save", { user: leo.id, absence }), { status: 403 });
    await firm.admin.call("absence/save", { user: leo.id, absence });
    await firm.advance(MINUTE_MS);
    for (const { id } of cases) await caseWhen(firm, id, ({ owner }) => owner === mia.agent);
    await firm.admin.call("cases/update", { id: cases[0].id, update: { state: "solved" } });
    await firm.advance(2 * MINUTE_MS);
    const [followed] = await until(() => noticesTo(mia).length > 0 && noticesTo(mia));
    assert.match(followed.text, /which you follow/);
    assert.doesNotMatch(followed.text, /assigned to you/);
  });

  // Its days outlast the sessions, so this test comes last.
  it("sends the reply, the macro's e-mail and the reminder to a colleague in copy too", async () => {
    const ask = [
      { kind: "reply", text: "Please send a photo." },
      { kind: "state", state: "pending" },
    ];
    const macro = await saveRule(firm, "manual", ask, { is_manual: true });
    const twoDays = { kind: "time_passed", state: "pending", after_s: (2 * DAY_MS) / 1000 };
    await saveRule(firm, twoDays, [{ kind: "reply", text: "Do you still need help?" }]);
    const { id } = await receive("Bent fork", { cc: BEN });
    const conversation = await eva.take(id);
    await eva.desk.say(conversation, "We are sorry.");
    await mail.expect(ANA, "Bent fork");
    await eva.call("conversations/run-rule", { rule: macro, conversation });
    assert.equal((await settledCase(firm, id)).state, "pending");
    await firm.advance(2 * DAY_MS + MINUTE_MS);

    const toCustomer = await mail.expect(ANA, "Bent fork", 3);
    const [, ...toColleague] = await mail.expect(BEN, "Bent fork", 4);
    for (const mails of [toCustomer, toColleague])
      assert.deepEqual(
        mails.map(({ text }) => text.split("\n")[0].trim()),
        ["We are sorry.", "Please send a photo.", "Do you still need help?"],
      );
    assert.match(toCustomer[1].text, /The Shop/);
  });
});

describe("the cases of a list", () => {
  const account = sharedAccount();
  const count = async ({ admin }, filter) => (await admin.call("cases/count", { filters: [filter] }))[0];

  it("are all marked as spam in the background, and one is restored", async () => {
    const firm = await companyWithMailbox(account);
    const offers = Array.from({ length: 60 }, (_, at) => ({ subject: `Offer ${at}`, customer: "Seller", priority: 1 }));
    const [real, first] = await firm.addCases([{ subject: "Flat tyre" }, ...offers]);
    const action = { update: { removal: "spam" } };
    await firm.admin.call("cases/bulk/start", { filter: { priority_min: 1 }, action });
    const progress = async () => (await firm.admin.call("cases/bulk"))[0];
    const { total, refused } = await until(() => progress().then((one) => one.remaining === 0 && one));
    assert.deepEqual([total, refused], [60, 0]);
    assert.deepEqual([await count(firm, {}), await count(firm, { removal: "spam" })], [1, 60]);
    assert.equal((await caseOf(firm, real.id)).state, "open");
    assert.equal((await firm.admin.call("contacts/blocked")).length, 1);

    await firm.admin.call("cases/update", { id: first.id, update: { removal: "" } });
    assert.equal((await settledCase(firm, first.id)).state, "open");
    assert.deepEqual(await firm.admin.call("contacts/blocked"), []);
  });

  it("are downloaded, and keep each author's draft apart", async () => {
    const firm = await companyWithMailbox(account);
    const [{ id, number }] = await firm.addCases([{ subject: "=Flat, tyre" }, { subject: "Old", state: "solved" }]);
    const lines = (await (await firm.admin.download("cases", { filter: "{}" })).text()).trim().split("\n");
    assert.equal(lines.length, 2);
    assert.match(lines[1], new RegExp(`^${number},"'=Flat, tyre",open,`));
    assert.match(JSON.stringify(await firm.admin.call("audit")), /download\/cases/);

    const [ana, ben] = [await firm.agent("Ana"), await firm.agent("Ben")];
    const text = randomUUID();
    await ana.call("cases/save-draft", { id, draft: { text } });
    assert.equal((await ana.call("cases/draft", { id })).own.text, text);
    assert.deepEqual(await ben.call("cases/draft", { id }), { own: null, others: ["Ana"] });
  });

  // Fields belong to the whole account, so this test comes last.
  it("are solved only with their required fields", async () => {
    const firm = await companyWithMailbox(account);
    const field = { entity: "case", label: "Cause", kind: "text", is_required: true };
    await firm.admin.call("fields/save", { field });
    const [{ id }] = await firm.addCases([{ subject: "Flat tyre" }]);
    await assert.rejects(firm.admin.call("cases/update", { id, update: { state: "solved" } }), /Cause/);
    await firm.admin.call("cases/update", { id, update: { state: "solved", fields: { cause: "A nail" } } });
    assert.equal((await settledCase(firm, id)).state, "solved");
  });
});
