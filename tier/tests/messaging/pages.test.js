// SMS, WhatsApp and Messenger in a browser, each from its set-up to the desk.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  assertAccessible,
  bubbles,
  editor,
  fill,
  idle,
  log,
  needsBrowser,
  newPage,
  press,
  see,
  submit,
  write,
} from "../harness/browser/chromium.js";
import { choose } from "../harness/browser/desk.js";
import { eventually, eventuallyEqual, eventuallyMatch } from "../harness/browser/eventually.js";
import { saveForm } from "../harness/browser/page-form.js";
import {
  addTouchpoint,
  healthOnScreen,
  openList,
  openTab,
  openTouchpoint,
} from "../harness/browser/touchpoint-page.js";
import { companyWithClock, HOUR_MS } from "../harness/clock.js";
import { company, user } from "../harness/company.js";
import { APP_SECRET, messenger, messengerPage, whatsapp, whatsappLine } from "../harness/messaging/meta.js";
import { deliver, digits, LOOPBACK, newNumber } from "../harness/messaging/mock-provider.js";
import { assertSpecified, needsPayloads } from "../harness/messaging/specifications.js";
import { smsLine, twilio } from "../harness/messaging/twilio.js";
import { freeAddress, start } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const dialog = (page) => page.getByRole("dialog");
const copied = (page, label) => page.getByRole("group", { name: label }).locator("code").textContent();
const isLocked = (page) => editor(page).evaluate(({ readOnly }) => readOnly);
const attach = (page, name, bytes) =>
  page
    .locator(".composer input[type=file]")
    .setInputFiles({ name, mimeType: "application/octet-stream", buffer: Buffer.alloc(bytes, 1) });

/** An image of one colour, as the browser encodes it. */
async function png(page, width, height) {
  const draw = ([width, height]) => {
    const canvas = Object.assign(document.createElement("canvas"), { width, height });
    canvas.getContext("2d").fillRect(0, 0, width, height);
    return canvas.toDataURL().split(",")[1];
  };
  return {
    name: "logo.png",
    mimeType: "image/png",
    buffer: Buffer.from(await page.evaluate(draw, [width, height]), "base64"),
  };
}

/** Goes through the guided form, and stays at the step Install. */
async function setUp(firm, channel, provider, values) {
  const page = await firm.admin.page("/admin/touchpoints");
  await addTouchpoint(page, channel, { Name: "Shop", Support: true });
  await fill(page, { ...values, "Show all settings": true, "Provider’s server": provider.url });
  if (provider.pageId) await fill(page, { "Sign-in server": provider.url });
  // The three forms have the same kinds of fields, and a Page's has the most.
  if (provider.pageId) await assertAccessible(page);
  provider.subscription = null;
  await saveForm(page);
  // A Page is tested only after it is connected.
  if (!provider.pageId) await see(page, "The test has failed");
  provider.hook = await copied(page, "Enter this webhook URL at the provider");
  return page;
}

async function accept(page) {
  await press(page, "Accept");
  await editor(page).waitFor();
}

/** The last message that the provider has got, once the page and the server have done their work. */
async function lastSent(firm, page, line) {
  await idle(page);
  await firm.settle();
  return line.sent.at(-1);
}

describe("messaging in a browser", needsBrowser, () => {
  const account = sharedAccount({ args: LOOPBACK });

  it("SMS: set-up, segments, STOP at another number, and wrap-up", async () => {
    const [firm, line, customer] = [await company(account), await twilio(), newNumber()];
    const admin = await setUp(firm, "SMS", line, {
      Number: line.number,
      "Account SID": line.settings.account_sid,
      "Auth token": line.token,
    });
    await press(admin, "Test");
    await see(admin, "The test has passed.");
    assert.match(line.hook, /\/hooks\/[\w-]+#rc=/);
    await messengerPage(firm);
    const page = await (await firm.agent("Ana")).page();
    await line.write(customer, "Hola");
    await admin.getByText("None yet").waitFor({ state: "detached" });
    await assertAccessible(admin);

    await accept(page);
    // A contact who has not written to a Page is not offered it.
    await choose(page, "Other channel");
    await see(page, "This contact has no address for another of your channels.");
    await editor(page).fill("a".repeat(161));
    await see(page, "161 characters · 2 segments");
    await editor(page).fill("Llegará mañana");
    await see(page, /14 characters · 1 segment · Segments are shorter because of “.á.”/);
    await editor(page).press("Enter");
    await line.report(await lastSent(firm, page, line), "undelivered", { ErrorCode: "30034" });
    await see(
      page,
      /Failed to send: Our number is not verified or registered for the US\. Administrators have been notified/,
    );
    await see(admin, "Shop is failing: Our number is not verified");
    await attach(page, "manual.pdf", 600_000);
    await see(page, "manual.pdf: The maximum file size is 0.5 MB.");

    const other = await smsLine(firm);
    await other.write(customer, "Stop");
    await see(page, "This customer has opted out");
    await eventuallyEqual(() => isLocked(page), true);
    await assertAccessible(page);
    await line.write(customer, "START");
    await eventuallyEqual(() => isLocked(page), false);
    await press(page, "Solve");
    await fill(page, { Disposition: "Solved" });
    await press(page, "Finish wrap-up");
    await see(page, "Ready for the next one");

    await openTab(admin, "Settings");
    await saveForm(admin, { "Auth token": "wrong" });
    await see(admin, "The test has failed: The provider rejected the credentials.");
    assert.match(await healthOnScreen(admin, "Shop"), /rejected the credentials.*Copy the live account SID/);
  });

  it("SMS: a dedicated line, a typed number without MMS, and an answer on another channel", async () => {
    const firm = await company(account);
    const ana = await firm.agent("Ana");
    const line = await smsLine(firm, {
      name: "Ana's line",
      country: "ES",
      mode: { dedicated: { agent: ana.agent, accept: { manual: { ring_ms: 120_000 } } } },
    });
    const green = await whatsappLine(firm, { name: "Shop" });
    await firm.admin.call("templates/save", {
      template: { name: "Link", texts: [{ text: "Write to {{whatsapp}} or {{link shop}}" }] },
    });
    const page = await ana.page();
    await line.write(newNumber(), "For Ana");
    await see(page, "Dedicated");
    await accept(page);

    await press(page, "New conversation");
    await dialog(page).getByRole("searchbox").fill("tel:600 11 12 99");
    await press(page, /Write to tel:600 11 12 99/);
    await fill(page, { Touchpoint: "SMS: Ana's line" });
    await press(page, "Start");
    await page.getByRole("heading", { name: "+34600111299" }).first().waitFor();
    await press(page, "Attach a file");
    await see(page, "Files need MMS");
    await editor(page).press("/");
    await press(page, /^Link/);
    await eventuallyMatch(() => editor(page).inputValue(), /^Write to/);
    await editor(page).press("Enter");
    const link = `https://wa.me/${green.number.slice(1)}`;
    assert.equal((await lastSent(firm, page, line)).text, `Write to ${link} or ${link}`);

    await choose(page, "Other channel");
    await submit(page, { Touchpoint: "WhatsApp: Shop" }, "Start");
    await see(page, "only an approved template can be sent");
    await see(page, "Continued at Shop");
  });

  it("WhatsApp: set-up, and the business profile beside the account's numbers", async () => {
    const [firm, line] = [await company(account), await whatsapp()];
    const { number, number_id, account_id } = line.settings;
    const ids = {
      Number: number,
      "Phone number ID": number_id,
      "WhatsApp Business account ID": account_id,
      "App ID": "1",
    };
    const admin = await setUp(firm, "WhatsApp", line, { ...ids, "App secret": APP_SECRET, "Access token": line.token });
    await see(admin, /press .?Subscribe/);
    await press(admin, "Subscribe");
    await see(admin, "The test has passed.");
    assert.ok(line.subscription);
    const handshake = await fetch(
      `${line.hook}?hub.challenge=7&hub.verify_token=${await copied(admin, "Verify token")}`,
    );
    assert.equal(await handshake.text(), "7");
    await line.write({ number: newNumber() }, "Hello");
    await firm.settle();
    assert.equal((await firm.live())[0].queue, firm.support);

    await openTouchpoint(admin, "Shop", "Profile");
    for (const text of ["Example Cycles", "In review", "Phone numbers in this account: 2 of 20"])
      await see(admin, text);
    await admin.getByLabel("Image", { exact: true }).setInputFiles(await png(admin, 640, 400));
    await press(admin, "Save");
    await see(admin, "The image has 640 × 400 pixels");
    // A photograph is longer than any other text of a request may be.
    const square = await png(admin, 640, 640);
    square.buffer = Buffer.concat([square.buffer], 300_000);
    await admin.getByLabel("Image", { exact: true }).setInputFiles(square);
    await saveForm(admin, { Description: "City bicycles", Websites: "shop.test", "E-mail": "Help@shop.test" });
    const { about, description, websites, profile_picture_handle: handle } = line.profile;
    assert.deepEqual(
      [about, description, websites, handle],
      ["Bicycles", "City bicycles", ["https://shop.test"], "handle"],
    );
    await eventuallyEqual(() => admin.locator(".profile-picture").evaluate(({ naturalWidth }) => naturalWidth), 640);
    await assertAccessible(admin);
  });

  it("WhatsApp: the window closing and opening, and a template", async () => {
    const firm = await companyWithClock(LOOPBACK);
    const [line, eva] = [await whatsappLine(firm), { number: newNumber() }];
    const page = await (await firm.agent("Ana")).page();
    await line.write(eva, "Hello", firm.now() - 23 * HOUR_MS);
    await accept(page);
    await see(page, /(59 min|1 h) left to reply/);
    await eventuallyEqual(() => line.read.length, 1);
    await editor(page).fill("A draft");
    await firm.advance(HOUR_MS);
    await page.reload();
    await see(page, "The reply window on this channel has closed.");
    await eventuallyEqual(() => isLocked(page), true);

    await press(page, "Approved template");
    await press(page, /^order_ready/);
    await fill(page, {
      "Header variable 1": "7",
      "Variable 1": "<b>Eva</b>",
      "Variable 2": "noon",
      "Link of button 2": "x",
    });
    await see(dialog(page), "Hello <b>Eva</b>, it is ready at noon.");
    await assertAccessible(page);
    await submit(page, {}, "Send");
    await line.report(await lastSent(firm, page, line), "read");
    await see(log(page), /^Read$/);
    assert.ok(await isLocked(page));

    await line.write(eva, "Thanks", firm.now() - 24 * HOUR_MS + 8000);
    await eventuallyEqual(() => isLocked(page), false);
    await eventuallyEqual(() => isLocked(page), true);
    await line.write(eva, "Still here", firm.now());
    await see(page, /(23 h 59 min|1 d) left to reply/);
    await editor(page).press("Enter");
    assert.equal((await lastSent(firm, page, line)).text, "A draft");
  });

  it("WhatsApp: each kind of content is shown, in the order in which it was written", async () => {
    const firm = await company(account);
    const [line, page, eva] = [
      await whatsappLine(firm),
      await (await firm.agent("Ana")).page(),
      { number: newNumber() },
    ];
    const send = (type, content, more) => line.write(eva, { type, [type]: content, ...more });
    await send("text", { body: "Second" }, { id: "second" });
    await accept(page);
    await line.write(eva, "First", Date.now() - 60_000);
    await see(log(page), "First");
    await eventuallyEqual(() => bubbles(page), ["First", "Second"]);
    await write(page, "Where are you?");
    await see(log(page), /^Sent$/);
    const [{ id }] = line.sent;
    await send("reaction", { message_id: id, emoji: "👍" });
    await log(page).getByRole("img", { name: "Reaction: 👍" }).waitFor();
    await send("location", { latitude: 40.4, longitude: -3.7, name: "<i>Sol</i>" }, { context: { id } });
    await send("contacts", [{ name: { formatted_name: "Ben Ruiz" }, phones: [{ phone: "+34 600 111 222" }] }]);
    await send("button", { text: "Yes, please", payload: "yes" });
    // An edit is not queued behind its customer's other messages, and these have the same second.
    await see(log(page), "Yes, please");
    await send("edit", { original_message_id: "second", message: { type: "text", text: { body: "Second, mended" } } });
    await see(log(page), "Second, mended");
    await send("revoke", { original_message_id: "second" });
    await send("poll", {});
    await see(page, "cannot be shown here (poll)");
    await eventuallyEqual(
      async () => (await bubbles(page)).slice(3, 7),
      [
        "Where are you?Location<i>Sol</i>40.40000, -3.70000Open the map",
        "Contact cardBen Ruiz+34 600 111 222",
        "Yes, pleaseChose this answer",
        "Edited. It was:SecondSecond, mended",
      ],
    );
    await see(page, /Deleted the message “.Second.”/);
    await assertAccessible(page);
    await send("reaction", { message_id: id });
    await log(page).locator(".reaction").waitFor({ state: "detached" });
  });

  it("Messenger: a Page is connected, connected again after its token has ended, and served", async () => {
    const [firm, line, eva] = [await company(account), await messenger(), digits()];
    const { id: queue } = await firm.admin.call("Admin/CreateQueue", { settings: { name: "Customer Care Portugal" } });
    await firm.app({}, { simplified: { queues: [queue] } });
    const admin = await setUp(firm, "Messenger", line, {
      "Page ID": line.pageId,
      "App ID": "1",
      "App secret": APP_SECRET,
    });
    await press(admin, "Connect with Facebook");
    await press(admin, "Subscribe");
    await see(admin, "The test has passed.");
    await see(admin, /^Admin, /);
    assert.ok(line.subscription);
    await openList(admin);

    // The other columns must leave room for a queue's name.
    const tag = await admin.getByRole("cell").getByText("Customer Care Portugal").boundingBox();
    assert.ok(tag.height < 30, "the queue's name takes several lines");
    assert.ok(await admin.locator(".listing .card").evaluate((card) => card.scrollWidth <= card.clientWidth));

    const page = await (await firm.agent("Ana")).page();
    line.names[eva] = { first_name: "Eva", last_name: "Ruiz" };
    await line.write(eva, "Hello");
    await accept(page);
    await see(page, "Eva Ruiz");
    await eventually(() => assert.ok(line.read.includes(eva)));
    line.token = "after-a-new-password";
    await write(page, "Held up");
    await see(page, "Not sent yet: The provider rejected the credentials.");
    await see(admin, "Shop is failing");
    await openTouchpoint(admin, "Shop");
    await press(admin, "Connect with Facebook");
    await see(log(page), /^Sent$/);
    await line.report(line.sent[0], "read");
    await see(log(page), /^Read$/);
    await deliver(line.batch([line.entry(eva, { postback: { title: "Get Started", payload: "go" } })]));
    await see(log(page), "Get Started");
  });

  it("the example's phone talks to the desk on all three channels", async () => {
    const example = await start(["try", "--web", await freeAddress(), "--customers", "0"]);
    const page = await newPage();
    await page.goto(await example.link());
    const desk = page.frameLocator("iframe[src='/desk']");
    for (const channel of ["SMS", "WhatsApp", "Messenger"]) {
      await press(page, channel);
      const phone = page.frameLocator(`iframe[src$='${channel.toLowerCase()}']`);
      await see(phone, "A simulated phone");
      await phone.getByLabel("Text").fill(`By ${channel}`);
      await press(phone, "Send");
      await desk.getByRole("listbox", { name: "Inbox" }).getByText(`By ${channel}`).click();
      await press(desk, "Take");
      await write(desk, `Answer by ${channel}`);
      await see(phone, `Answer by ${channel}`);
      await see(log(desk), channel === "SMS" ? /^Delivered$/ : /^Read$/);
      await phone.locator("input[type=file]").setInputFiles(await png(page, 20, 20));
      await eventuallyEqual(
        () =>
          log(desk)
            .locator("img")
            .evaluate(({ naturalWidth }) => naturalWidth),
        20,
      );
      await press(desk, "Solve");
    }

    const { value } = (await page.context().cookies()).find(({ name }) => name === "centralita");
    const admin = user({ web: new URL(page.url()).origin, cookie: `centralita=${value}` }, "dom_1");
    const entrances = await admin.call("entrances");
    for (const channel of ["sms", "whatsapp", "messenger"]) {
      const { touchpoint } = entrances.find((one) => one.channel === channel);
      const { failure, unresolved, checks } = await admin.call("entrances/test", { touchpoint, subscribe: false });
      assert.deepEqual([failure, unresolved], [null, []], channel);
      const results = checks.map(({ result }) => result);
      assert.deepEqual([results.includes("verified"), results.includes("warning")], [true, false], channel);
    }
  });

  it("every request to Twilio and WhatsApp passes its specification", needsPayloads, assertSpecified);
});
