// Who the customer of an e-mail is, and the export and erasure of a person.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { afterEach, describe, it } from "node:test";
import { assertAccessible, idle, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { company } from "../harness/company.js";
import { assign, chatVisitor, flowOf, publish, say, step } from "../harness/flows.js";
import { ANA, BEN, LOOPBACK, mailServer, needsMail, SALES, SUPPORT } from "../harness/mail/servers.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const UNZIP =
  "import sys, zipfile; z = zipfile.ZipFile(sys.argv[1]); sys.stdout.buffer.writelines(map(z.read, z.namelist()))";

describe("the customer of an e-mail", needsMail, () => {
  const account = sharedAccount({ args: LOOPBACK });
  const servers = [];
  afterEach(() => Promise.all(servers.splice(0).map((server) => server.stop())));

  async function office(settings) {
    const [mail, firm] = await Promise.all([mailServer(), company(account)]);
    servers.push(mail);
    const box = await mail.touchpoint(firm, settings);
    /** Waits until so many conversations are in a queue. */
    const queued = (count) =>
      until(async () => {
        const rows = (await firm.live()).filter(({ queue }) => queue);
        return rows.length === count && rows;
      });
    return { mail, firm, box, queued };
  }

  it("a flow answers each customer of a form or group, and neither reads nor changes a known contact", async () => {
    const { mail, firm, box, queued } = await office({ trust: "all" });
    const { id } = await firm.admin.call("contacts/create", { name: "Ana Known", email: ANA, id: "C-881" });
    await firm.admin.call("contacts/update", { id, name: "Ana Known", properties: { plan: "gold" } });
    const steps = [
      say("greet", "Hello {form.name} [{contact.id}{contact.properties.plan}]", "store"),
      step("store", "set", { target: "property", field: "plan", value: "forged" }, { next: "support" }),
      assign("support", "Support"),
    ];
    await box.save({ flow: await publish(firm, flowOf(steps)) });
    const group = { "List-Id": "<desk.other.test>", Precedence: "list", "X-Original-From": `Ben Ode <${BEN}>` };
    await mail.send(
      { from: "Site <desk@other.test>", headers: { "Reply-To": `Anita <${ANA}>` } },
      { from: "Desk <desk@other.test>", headers: { ...group, "Reply-To": BEN } },
    );
    assert.deepEqual((await queued(2)).map(({ name }) => name).sort(), ["Ana Known", "Ben Ode"]);
    assert.match((await mail.expect(ANA))[0].text, /^Hello Anita \[\]/);
    assert.match((await mail.expect(BEN))[0].text, /^Hello Ben Ode/);
    assert.deepEqual((await firm.admin.call("contacts/get", { id })).held.properties, { plan: "gold" });
  });

  it("an e-mail that was forwarded to an alias is routed by it, and answered to its writer", needsBrowser, async () => {
    const { mail, firm, box, queued } = await office();
    const alias = SUPPORT.replace(/^\w+/, "invoices");
    await box.save({ aliases: [alias], routes: [{ field: "mailbox", value: alias, queue: firm.billing }] });
    const forward = `He is difficult.\r\n\r\n-------- Forwarded Message --------\r\nFrom: Ben Ode <${BEN}>\r\n\r\nRefund?`;
    await mail.send({ raw: `From: Sam <${SALES}>\r\nTo: ${alias}\r\nSubject: Fwd: Bill\r\n\r\n${forward}\r\n` });
    assert.equal((await queued(1))[0].queue, firm.billing);
    const page = await (await firm.agent("Eva", [firm.billing])).page();
    await press(page, "Accept");
    await see(page, "This looks like a forwarded e-mail from");
    await idle(page);
    assert.equal(await page.getByText(/sender not verified/).count(), 0);
    assert.equal(await page.getByRole("button", { name: "Reply to all" }).count(), 0);

    const change = { conversation: (await firm.live())[0].id, email: ANA };
    await assert.rejects((await firm.agent("Other")).call("conversations/change-customer", change));
    await press(page, "Change customer");
    await assertAccessible(page);
    await submit(page, {});
    await see(page.locator(".head"), "Ben Ode");
    await see(page, `Eva changed the customer to ${BEN}`);
    await page.getByRole("textbox", { name: "E-mail body" }).pressSequentially("Refunded.");
    await press(page, "Send");
    const [{ headers, text }] = await mail.expect(BEN);
    assert.deepEqual([headers.from, text.includes("difficult")], [alias, false]);
  });

  it("export and erasure cover a person's e-mails and chats, and nobody else's", needsBrowser, async () => {
    const { mail, firm, queued } = await office();
    const email = "ida@customer.test";
    const { id } = await firm.admin.call("contacts/create", { name: "Ida Berg", email, phone: "+34600555111" });
    await mail.send(
      { from: email, text: "First mail", files: { "a.pdf": "%PDF of Ida" } },
      { from: email, text: "Second mail" },
      { from: email, text: "Back in June", headers: { "Auto-Submitted": "auto-replied" } },
    );
    const chat = await firm.chat();
    for (const form of [
      { name: "Ida", email: "IDA@customer.test" },
      { name: "Flatmate", phone: "+34 600 555 111" },
      { name: "Stranger", email: `${email}.example` },
    ])
      await (await chatVisitor(chat)).write(`Chat of ${form.name}`, { form });
    const live = await queued(5);
    await until(async () => (await firm.admin.call("set-aside/count")).count);
    assert.equal(live.filter(({ root }) => root === id).length, 2);
    const { rows } = await firm.admin.call("contacts/related", { id });
    assert.deepEqual(
      rows.map(({ contact }) => contact.unverified_name),
      ["Ida", "Flatmate"],
    );
    assert.equal((await (await firm.agent("Sue", [], "supervisor")).download("person", { id })).status, 403);

    const page = await firm.admin.page(`/contacts/${id}`);
    await press(page, "Export data");
    const selectChat = async () => {
      await see(page, "Select only those");
      assert.equal(await page.getByRole("checkbox", { checked: true }).count(), 0);
      await page.getByRole("checkbox", { name: /ida@customer\.test/ }).check();
    };
    await selectChat();
    const [download] = await Promise.all([page.waitForEvent("download"), submit(page, {}, "Export data")]);
    const exported = execFileSync("python3", ["-c", UNZIP, await download.path()]).toString();
    for (const part of ["+34600555111", "First mail", "Second mail", "%PDF of Ida", "Return-Path", "Chat of Ida"])
      assert.ok(exported.includes(part), part);
    assert.match(exported, /Auto-Submitted: auto-replied.*Back in June/s);
    assert.doesNotMatch(exported, /Flatmate|Stranger/);

    for (const { routing } of live)
      await firm.admin.call("Supervisor/ForceClose", { conversation: routing, reason: "Test" });
    await firm.settle();
    assert.deepEqual(await firm.live(), []);
    await press(page, "Erase contact");
    await see(page, "Also erase these contacts");
    await selectChat();
    await assertAccessible(page);
    await submit(page, {}, "Erase contact");
    const history = await firm.admin.call("conversations/history");
    assert.deepEqual(history.rows.map((one) => one.unverified_name).sort(), ["Flatmate", "Stranger"]);
    const audited = (await firm.admin.call("audit")).rows.filter(({ subject }) => subject.includes(rows[0].contact.id));
    assert.deepEqual(
      audited.map(({ action }) => action),
      ["contacts/erase", "download/person"],
    );
  });
});
