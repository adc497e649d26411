// E-mail in a browser, against real mail servers: from a mailbox's set-up to the customer's own inbox.

import assert from "node:assert/strict";
import { createServer } from "node:http";
import { text as bodyOf } from "node:stream/consumers";
import { describe, it } from "node:test";
import {
  assertAccessible,
  button,
  fill,
  idle,
  log,
  needsBrowser,
  press,
  see,
  submit,
  write,
} from "../harness/browser/chromium.js";
import { eventuallyEqual } from "../harness/browser/eventually.js";
import { pageModule } from "../harness/browser/modules.js";
import { chooseCard, saveForm } from "../harness/browser/page-form.js";
import { addTouchpoint, openTab, tabNames } from "../harness/browser/touchpoint-page.js";
import { company, meet, setUp, user } from "../harness/company.js";
import {
  allowEditing,
  body,
  deskWithMailbox,
  heading,
  line,
  mailWith,
  paste,
  receive,
  sendNow,
  typeAll,
} from "../harness/mail/desk.js";
import { ANA, BEN, LOOPBACK, MODERN, mailServer, needsMail, SALES, SUPPORT } from "../harness/mail/servers.js";
import { listen } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const PNG = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";
const OTHER = "desk@other.test";

const hasHeading = (page, ...lines) => eventuallyEqual(() => heading(page), lines);
const attach = (page, name, text) =>
  page.locator(".email-editor [type=file]").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

/** A provider at which every sign-in succeeds. It gives its address. */
async function oauthProvider() {
  const port = await listen(
    createServer(async (request, response) => {
      if (request.method === "POST") {
        // Until the sign-in the mailbox tries its client's own credentials, which Google refuses too.
        const grant = new URLSearchParams(await bodyOf(request)).get("grant_type");
        if (grant === "client_credentials") return response.writeHead(400).end('{"error":"unsupported_grant_type"}');
        return response.end(JSON.stringify({ access_token: "a", refresh_token: "r", expires_in: 3600 }));
      }
      const query = new URL(request.url, "http://127.0.0.1").searchParams;
      const location = `${query.get("redirect_uri")}?${new URLSearchParams({ code: "c", state: query.get("state") })}`;
      response.writeHead(302, { location }).end();
    }),
  );
  return `http://127.0.0.1:${port}`;
}

describe("the pages of e-mail", { skip: needsBrowser.skip || needsMail.skip }, () => {
  const account = sharedAccount({ args: LOOPBACK });

  const mailbox = (settings) => deskWithMailbox(account, settings);

  const servers = (mail, address) => ({
    "E-mail address": address,
    "IMAP server": "127.0.0.1",
    "IMAP port": `${mail.ports.imaps}`,
    "SMTP server": "127.0.0.1",
    "SMTP port": `${mail.ports.submissions}`,
    "Certificate authority": mail.settings(address).authority,
  });

  it("the checklist leads from an empty account to a first chat and a first e-mail", async () => {
    const mail = await mailServer();
    const empty = await setUp(account.web, await account.cluster.link(), "founder@example.com");
    const page = allowEditing(await user(empty, "").page("/"));
    const follow = (name) => page.getByRole("link", { name, exact: true }).click();
    await press(page, "New queue");
    await saveForm(page, { Name: "Support" });
    await Promise.all([page.waitForEvent("load"), press(page, "Add me to Support")]);
    await follow("Add a touchpoint");
    await see(page, "The quickest start");
    await assertAccessible(page);
    await chooseCard(page, "Chat");
    await saveForm(page, { Name: "Website" });
    await saveForm(page);
    await press(page, "Continue");
    const [visitor] = await Promise.all([page.context().waitForEvent("page"), follow("Test the chat")]);
    await follow("Open the desk");
    await press(page, "Become available");
    await meet(visitor, page, "My first chat");
    await see(log(page), "My first chat");

    await follow("Administration");
    await follow("Connect a mailbox");
    await saveForm(page, { Name: "Post" });
    await saveForm(page, { ...servers(mail, SUPPORT), Password: mail.password });
    for (const text of ["The test has passed.", `Send an e-mail to ${SUPPORT}`]) await see(page, text);
    await mail.send({ text: "My first e-mail" });
    await follow(/^Desk/);
    await page.getByRole("listbox", { name: "Inbox" }).getByRole("option").filter({ hasText: "Hello" }).click();
    await see(log(page), "My first e-mail");
  });

  it("an administrator sets a mailbox up, is told the step that fails, and signs in at its provider", async () => {
    const [firm, mail] = [await company(account), await mailServer()];
    const page = allowEditing(await firm.admin.page("/admin/touchpoints"));
    await addTouchpoint(page, "E-mail", { Name: "Post", Support: true });
    const values = (...labels) => Promise.all(labels.map((label) => page.getByLabel(label).inputValue()));
    await eventuallyEqual(() => values("IMAP port", "Maximum file size, in MB"), ["993", "25"]);
    await fill(page, { "E-mail provider": "Microsoft 365" });
    await eventuallyEqual(() => values("SMTP port", "SMTP encryption", "Sign-in method"), ["587", "starttls", "oauth"]);
    await see(page, "Client ID");
    await fill(page, { "E-mail provider": "Other", "SMTP encryption": "TLS", "Sign-in method": "Password" });
    await page.getByRole("textbox", { name: "Automatic reply" }).click();
    await typeAll(page, "Control+b", "Thank you");
    await assertAccessible(page);
    await saveForm(page, { ...servers(mail, SUPPORT), Password: "wrong" });
    await see(page.getByRole("main").getByRole("status"), /rejected the credentials.*IMAP/);
    await openTab(page, "Settings");
    await fill(page, { "Sign-in for sending": "Relay with its own password" });
    await saveForm(page, { Password: mail.password, "SMTP user": SUPPORT, "SMTP password": mail.password });
    await see(page, "The test has passed.");
    await eventuallyEqual(() => tabNames(page), ["General", "Settings", "Test message"]);
    await mail.send({});
    assert.match((await mail.expect(ANA, "Hello"))[0].html, /<b>Thank you<\/b>/);

    const provider = await oauthProvider();
    await openTab(page, "Settings");
    await saveForm(page, {
      "E-mail address": MODERN,
      "Sign-in method": "OAuth 2",
      "Client ID": "desk",
      "Client secret": "secret",
      "Authorisation URL": `${provider}/authorize`,
      "Token URL": `${provider}/token`,
      "SMTP password": mail.password,
    });
    await see(page, "Not signed in");
    await press(page, "Sign in");
    await see(page, "The touchpoint is signed in.");
    await button(page, "Finish").waitFor();
    await idle(page);
    assert.equal(await page.getByText("Not signed in").count(), 0);
  });

  it("an agent answers to all in rich text, and the customer has one thread", async () => {
    const desk = await mailbox({ auto_reply: "We have it.", signature: "<i>The Shop</i>" });
    const { mail, page } = desk;
    await desk.agent.call("me/signature", { html: "Eva Marín" });
    const first = await receive(desk, {
      subject: "RE: Re: Bell",
      text: "My bell is broken.",
      to: SUPPORT.replace("@", "+bells@"),
      cc: `"Ruiz, Ben" <${BEN}>`,
      files: { "a.txt": "A", "b.pdf": "B" },
    });
    for (const text of ["a.txt", "b.pdf", "Automatic message"]) await see(log(page), text);
    await hasHeading(page, ANA, BEN, "", "Re: Bell");
    await see(body(page), "Eva Marín");
    await press(page, "Send");
    await see(page, "Write a message or attach a file.");

    await press(mailWith(page, "a.txt"), "Reply");
    await hasHeading(page, ANA, BEN, "", "Re: Bell");
    await typeAll(page, "A ", "Control+b", "new", "Control+b", " bell:\nbrass", "Control+Shift+8", "\nloud\n\n");
    await typeAll(page, "Control+k");
    await submit(page, { Address: "shop.test/bells" }, "Insert");
    await paste(body(page), { "image/png": PNG });
    await paste(body(page), {
      "text/plain": "Pasted",
      "text/html": `<span style="color:red;font-style:italic" onclick="run()">Pasted</span><img src="https://pixel.test/">
        <a href="javascript:run()">words</a><script>run()</script>`,
    });
    await attach(page, "c.txt", "C");
    await line(page, "Bcc").fill(`"Sales, all" <${SALES}>`);
    await assertAccessible(page);
    await sendNow(page);

    const [automatic, answer] = await mail.expect(ANA, "Bell", 2);
    assert.match(automatic.text, /We have it/);
    assert.deepEqual(
      [answer.headers["in-reply-to"], answer.headers.subject, answer.headers.bcc],
      [first, "Re: Bell", undefined],
    );
    const picture = answer.files.find(({ cid }) => cid);
    assert.deepEqual([picture.data, answer.files.some(({ name }) => name === "c.txt")], [PNG, true]);
    for (const part of [
      "<b>new</b>",
      "<li>brass</li><li>loud</li>",
      'href="https://shop.test/bells"',
      "<i>Pasted</i>",
      `cid:${picture.cid.slice(1, -1)}`,
    ])
      assert.ok(answer.html.includes(part), `${part} in ${answer.html}`);
    assert.doesNotMatch(answer.html, /run\(|pixel|color:red/);
    assert.match(answer.text, /A new bell:.*brass.*Eva Marín.*The Shop.*> My bell is broken/s);
    // Ben also has the customer's own e-mail.
    const copies = [(await mail.expect(BEN, "Bell", 2))[1], (await mail.expect(SALES, "Bell"))[0]];
    for (const { headers } of copies) assert.equal(headers["message-id"], answer.headers["message-id"]);
    await hasHeading(page, ANA, BEN, "", "Re: Bell");

    await mail.send({ ...mail.replyTo(answer), text: "Thanks!" });
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      mailWith(page, "Thanks!").getByText("Original").click(),
    ]);
    assert.match(download.suggestedFilename(), /\.eml$/);
    assert.equal((await mail.read(ANA)).length, 2);
  });

  it("an unconfirmed sender and a third party are marked, and the third party's answer stays from the customer", async () => {
    const desk = await mailbox();
    const { firm, mail, page } = desk;
    const from = ANA.replace("@", "+rosa@");
    await firm.admin.call("contacts/create", { name: "Rosa Known", email: from });
    await receive(desk, {
      from: `Someone <${from}>`,
      subject: "Frame",
      text: "It is bent.",
      files: { "frame.txt": "F" },
    });
    await see(page, `Rosa Known · ${from}: sender not verified`);
    await page.keyboard.press("Alt+O");
    await write(page, "A private note");
    await press(mailWith(page, "It is bent."), "Forward");
    await hasHeading(page, "", "", "", "Fwd: Frame");
    await typeAll(page, `${OTHER}\nIs it ours?`);
    await sendNow(page);
    const [forward] = await mail.expect(OTHER, "Frame");
    assert.deepEqual(
      forward.files.map(({ name }) => name),
      ["frame.txt"],
    );
    await mail.send({ ...mail.replyTo(forward), from: `Workshop <${OTHER}>`, text: "Our fault." });
    await see(mailWith(page, "Our fault."), "From a third party, not from the customer");
    await hasHeading(page, from, "", "", "Re: Frame");

    await press(mailWith(page, "Our fault."), "Reply");
    await see(page, "Quotes correspondence with a third party");
    await assertAccessible(page);
    await typeAll(page, "Thank you");
    await sendNow(page);
    await mail.expect(OTHER, "Frame", 2);
    await typeAll(page, "We replace it.");
    await sendNow(page);
    const all = await mail.expect(ANA, "Frame");
    assert.equal(all.length, 1);
    assert.match(all[0].text, /We replace it/);
    assert.doesNotMatch(JSON.stringify(all), /fault|ours|private|other\.test/);

    await press(page, "Confirm sender");
    await see(page.locator(".head"), "Rosa Known");
    await page.locator(".sender-notice").waitFor({ state: "detached" });
  });

  it("a draft keeps its recipients, formats and files through a reload, a refusal and a failure", async () => {
    const desk = await mailbox({ signature: "The Shop" });
    const { mail, page } = desk;
    const first = await receive(desk, { subject: "Saddle" });
    await press(page, "Note");
    await body(page).waitFor({ state: "detached" });
    assert.equal(await page.locator(".drafted").count(), 0, "a signature alone is no draft");
    await page.keyboard.press("Alt+M");
    await typeAll(page, "Control+i", "Half ", "Control+i", "Control+b", "leather <b>");
    await press(page, "Cc, Bcc");
    await typeAll(page, "ben at home");
    await paste(body(page), { "image/png": PNG });
    await attach(page, "a.txt", "A");
    const fileStore = await pageModule(page, "lib/file-store.js");
    const countKept = () => fileStore.evaluate(async ({ keptFiles }) => (await keptFiles())[0]?.files.length);
    await eventuallyEqual(countKept, 1);

    // Saving the account reloads the page.
    await press(page, "Account");
    await page.getByRole("textbox", { name: "Signature" }).fill("Eva Marín");
    await Promise.all([page.waitForEvent("load"), press(page, "Save")]);
    await see(body(page).locator("i"), "Half");
    await hasHeading(page, ANA, "ben at home", "", "Re: Saddle");

    await press(page, "Send");
    await see(page, /^Not sent\..*ben at home/);
    await hasHeading(page, ANA, "ben at home", "", "Re: Saddle");

    await line(page, "Cc").fill("nobody@customer.test");
    await sendNow(page);
    await see(log(page), "Failed to send");
    await eventuallyEqual(() => button(page, "Edit and send again").count(), 1);
    await body(page).fill("Another thought");
    await press(page, "Edit and send again");
    await see(body(page).locator("b"), "leather <b>");
    await hasHeading(page, ANA, "nobody@customer.test", "", "Re: Saddle");
    await line(page, "Cc").fill(BEN);
    await sendNow(page);
    const [{ headers, text, html, files }] = await mail.expect(BEN, "Saddle");
    assert.deepEqual(
      [headers["in-reply-to"], text.match(/Half|leather|The Shop|Another/g)],
      [first, ["Half", "leather", "The Shop"]],
    );
    assert.deepEqual(
      files.map(({ data, cid }) => [data, Boolean(cid)]),
      [
        [PNG, true],
        [btoa("A"), false],
      ],
    );
    assert.match(html, /<b>leather &lt;b&gt;/);

    await see(body(page), "Another thought");
    await eventuallyEqual(() => button(page, "Edit and send again").count(), 1);
    await press(page, "Discard draft");
    await submit(page, {}, "Discard draft");
    await eventuallyEqual(() => body(page).textContent(), "Eva MarínThe Shop");
  });

  it("an agent starts an e-mail from a formatted template", async () => {
    const [firm, mail] = [await company(account), await mailServer()];
    await mail.touchpoint(firm);
    const { id } = await firm.admin.call("contacts/create", { name: "Ben <Ruiz>", email: "ben@old.test" });
    await firm.admin.call("contacts/attach", { id, kind: "email", address: BEN });
    const eva = await firm.agent("Eva", [firm.support], "administrator");
    const page = allowEditing(await eva.page("/admin/templates"));
    await press(page, "New template");
    await fill(page, { Name: "Ready", Text: "Dear {{contact}}, ", Channel: "E-mail" });
    await page.getByRole("textbox", { name: "Text" }).click();
    await typeAll(page, "Control+End", " ", "Control+b", "{vars.thing}", "Control+b", " is ready.");
    await assertAccessible(page);
    await saveForm(page);
    await see(page, "Dear {{contact}}, {vars.thing} is ready.");

    await page.getByRole("link", { name: "Desk", exact: true }).click();
    await press(page, "New conversation");
    await page.getByRole("dialog").getByRole("searchbox").fill("Ben");
    await press(page, /Ben <Ruiz>/);
    await page.getByLabel("Subject").waitFor();
    await submit(page, { Subject: "Your order", To: BEN }, "Start");
    await body(page).click();
    await hasHeading(page, BEN, "", "", "Your order");
    await page.keyboard.press("/");
    await press(page, /Ready/);
    await page.getByLabel("thing").waitFor();
    await submit(page, { thing: "<i>It</i>" }, "Insert");
    await see(body(page), "is ready.");
    await sendNow(page);
    const [{ headers, html }] = await mail.expect(BEN, "Your order");
    assert.deepEqual([headers.subject, headers["in-reply-to"]], ["Your order", undefined]);
    assert.match(html, /Dear Ben &lt;Ruiz&gt;,.*<b>&lt;i&gt;It&lt;\/i&gt;<\/b>/);
  });
});
