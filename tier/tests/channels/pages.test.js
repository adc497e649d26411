// The test channel in a browser, from its set-up to the desk.

import assert from "node:assert/strict";
import { createServer } from "node:http";
import { describe, it } from "node:test";
import {
  assertAccessible,
  button,
  editor,
  idle,
  log,
  needsBrowser,
  press,
  see,
  write,
} from "../harness/browser/chromium.js";
import { eventually, eventuallyEqual } from "../harness/browser/eventually.js";
import { saveForm } from "../harness/browser/page-form.js";
import { addTouchpoint, openHealth, openTab } from "../harness/browser/touchpoint-page.js";
import { company } from "../harness/company.js";
import { testChannel, testProvider } from "../harness/messaging/test-provider.js";
import { listen } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const DAY_MS = 86_400_000;
const LETTER = `<h1 style="color:rgb(1, 2, 3)">Offer</h1><div style="height:500px;background:url(https://pixel.test/css)"></div>
  <img alt="Logo" src="https://pixel.test/logo"><a href="https://shop.test/">Shop</a>
  <script>parent.document.title = "Run"</script><img src="x" onerror="parent.document.title = 'Run'">`;
const file = (name) => ({ name, mimeType: "text/plain", buffer: Buffer.from(name) });

describe("the test channel's pages", () => {
  const account = sharedAccount({ args: ["--webhook-networks", "127.0.0.1/32"] });

  async function atDesk(message) {
    const firm = await company(account);
    const [page, channel] = [await (await firm.agent("Ana")).page(), await testChannel(account, firm)];
    const from = `${firm.domain}@example.com`;
    await channel.write(from, "Hello", { name: "Eva", ...message });
    await press(page, "Accept");
    await editor(page).waitFor();
    return { page, channel, from };
  }

  it("every connector has its texts", async () => {
    const keys = (form) => form.flatMap(({ label, hint, fields = [] }) => [label, hint, ...keys(fields)]);
    const connectors = await (await company(account)).admin.call("connectors");
    const used = connectors.flatMap(({ name, form }) => [`connector.${name}`, ...keys(form)]).filter(Boolean);
    assert.ok(used.includes("test.token_hint"));
    const names = ["common", "desk", "history", "admin", "touchpoints"];
    const files = await Promise.all(names.map((name) => import(`../../pages/texts/en/${name}.js`)));
    assert.deepEqual(
      used.filter((key) => !files.some(({ staff }) => staff[key])),
      [],
    );
  });

  it(
    "an administrator sets it up, tests it and an app's webhook, and is told while it fails",
    needsBrowser,
    async () => {
      const [firm, provider] = [await company(account), await testProvider()];
      const bodies = [];
      const port = await listen(
        createServer((request, response) =>
          request.on("data", (body) => bodies.push(JSON.parse(body)) && response.end()),
        ),
      );
      await firm.app({ webhook: `http://127.0.0.1:${port}/` });
      await firm.admin.call("Admin/CreateTouchpoint", {
        settings: { address: "Shop", channel: "CHANNEL_WHATSAPP", ...firm.offered },
      });
      const page = await firm.admin.page("/admin/touchpoints");
      await see(page.getByRole("row", { name: /Shop/ }), "No provider connected");
      await addTouchpoint(page, "E-mail", { Name: "Post", Support: true });
      await see(page, "Not set up");
      await page.getByRole("link", { name: "Test channel" }).click();
      await saveForm(page, { Server: ` ${provider.url}/ `, Token: "wrong" });
      await openHealth(page, "Post");
      await press(page, "Test");
      await see(page, "The test has failed: The provider rejected the credentials.");
      await see(page, "Enter valid credentials");
      await assertAccessible(page);
      await see(page, "Post is failing: The provider rejected the credentials.");

      await openTab(page, "Settings");
      await idle(page);
      assert.equal(await page.getByLabel("Token").inputValue(), "");
      await saveForm(page, { Token: ` ${provider.token} ` });
      await page.getByText("Post is failing").waitFor({ state: "detached" });
      await openTab(page, "Install");
      const hook = await page.locator("code").textContent();
      await openTab(page, "Health");
      await press(page, "Test");
      await see(page.getByRole("main"), "The test has passed. However, 1 of its 2 checks could not be made.");
      await see(page.getByRole("listitem").filter({ hasText: "Not verified" }), "Only a real message can verify this.");
      await see(page.getByRole("heading", { name: "Sending" }), "Nothing sent yet");
      // The open tab shows the first message without a further press.
      assert.equal((await provider.post(hook, [{ type: "message", id: "1", from: "a@example.com" }])).status, 200);
      await see(page.getByRole("heading", { name: "Receiving" }), "Working");

      await openHealth(page, "App");
      await press(page, "Test");
      await see(page.getByRole("main"), "The test has passed.");
      assert.deepEqual(
        bodies.map(({ cursor, message }) => [cursor, message.event]),
        [[0, "test"]],
      );
    },
  );

  it("HTML keeps its look, runs nothing, and loads images when asked", needsBrowser, async () => {
    const { page, channel, from } = await atDesk();
    const asked = [];
    await page.route("https://pixel.test/*", (route) => asked.push(route.request().url()) && route.abort());
    page.context().removeAllListeners("console");
    await channel.write(from, "The plain twin", { html: LETTER, subject: "<b>Sale</b>", cc: ["ben@example.com"] });
    const letter = page.frameLocator("iframe");
    assert.equal(await letter.getByText("Offer").evaluate((title) => getComputedStyle(title).color), "rgb(1, 2, 3)");
    await eventually(async () => assert.ok((await page.locator("iframe").boundingBox()).height > 500));
    for (const text of ["<b>Sale</b>", "Cc: ben@example.com"]) await see(log(page), text);
    await assertAccessible(page);
    assert.deepEqual([asked, (await page.title()).includes("Run")], [[], false]);
    await press(page, "Show remote images");
    await eventually(() => assert.ok(asked.includes("https://pixel.test/logo")));
    await press(page, "Plain text");
    await see(log(page), "The plain twin");
  });

  it(
    "answers show each state, also after a reload, and wait while the reply window is closed",
    needsBrowser,
    async () => {
      const { page, channel, from } = await atDesk({ at: Date.now() - DAY_MS + 600_000 });
      await see(page, /^9 min left to reply$/);
      await page.locator("input[type=file]").setInputFiles(["a.txt", 'b".txt', "c.txt"].map(file));
      await write(page, "Here");
      await see(page, "A message can have up to 2 files.");
      await press(page, "c.txt");
      await editor(page).press("Enter");
      await see(log(page), /^Sent$/);
      assert.deepEqual(
        channel.sent.map(({ text, files }) => [text, ...files.map(([, content]) => content)]),
        [["Here", "a.txt", 'b".txt']],
      );
      for (const [type, shown] of Object.entries({ delivered: "Delivered", read: "Read" })) {
        await channel.report({ type, id: channel.sent[0].id });
        await see(log(page), shown);
      }
      channel.answer = (_, response) => response.writeHead(400).end();
      await write(page, "Refused");
      const failure = "Failed to send: The provider rejected this message. Change it, and send it again.";
      await see(log(page), failure);
      await page.reload();
      for (const text of ["Read", failure]) await see(log(page), text);
      await press(page, "Note");
      await press(page, "Edit and send again");
      await page.getByRole("button", { name: "Reply", pressed: true }).waitFor();
      await eventuallyEqual(() => editor(page).inputValue(), "Refused");

      channel.answer = channel.accept;
      await editor(page).fill("A draft");
      await page.clock.setSystemTime(Date.now() + 600_000);
      await see(page, "The reply window on this channel has closed.");
      await eventuallyEqual(
        async () => [await editor(page).isEditable(), await button(page, "Send").isEnabled()],
        [false, false],
      );
      await assertAccessible(page);
      await press(page, "Note");
      await write(page, "Notes go on");
      await see(log(page), "Notes go on");
      await press(page, "Reply");
      await channel.write(from, "", { unsupported: "poll" });
      await see(log(page), "cannot be shown here (poll)");
      await see(page, /^23 h \d+ min left to reply$/);
      await editor(page).press("Enter");
      await eventuallyEqual(() => channel.sent.at(-1).text, "A draft");
      await channel.report({ type: "consent", from, allowed: false, at: Date.now() });
      await see(page, "This customer has opted out");
    },
  );
});
