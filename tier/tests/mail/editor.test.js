// The editor of e-mails in a browser: what is pasted or typed there, and what the customer receives.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { assertAccessible, button, idle, log, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { choose } from "../harness/browser/desk.js";
import { eventually, eventuallyEqual, eventuallyMatch } from "../harness/browser/eventually.js";
import { holdTimers, UNDO_SEND_MS } from "../harness/browser/timers.js";
import {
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
import { ANA, BEN, LOOPBACK, needsMail } from "../harness/mail/servers.js";
import { sharedAccount } from "../harness/shared-account.js";
import { QUESTION, REFUNDS } from "../knowledge/desk.js";
import { publish } from "../knowledge/library.js";
import { startModelServer, useModel } from "../knowledge/model-server.js";

const sample = (file) => readFileSync(new URL(`clipboard/${file}`, import.meta.url), "utf8");
const clipboard = (name) => ({ "text/html": sample(`${name}.html.txt`), "text/plain": sample(`${name}.plain.txt`) });
const FILE = { name: "a.txt", mimeType: "text/plain", buffer: Buffer.from("A") };

/** The lines of a received e-mail's plain text that are not empty, without the reference at its end. */
const linesOf = ({ text }) =>
  text
    .split(/\r?\n/)
    .filter((one) => one.trim())
    .slice(0, -1);
/** Those that the agent wrote. */
const ownLinesOf = (mail) =>
  linesOf(mail).slice(
    0,
    linesOf(mail).findIndex((one) => one.endsWith("wrote:")),
  );

/** A table's rows. Each cell is its text, after a mark for a header and its spans. */
const cellsOf = (table) =>
  table.evaluate(({ rows }) =>
    [...rows].map(({ cells }) =>
      [...cells].map(({ localName, colSpan, rowSpan, textContent }) =>
        [localName === "th" && "#", colSpan * rowSpan > 1 && `${colSpan}x${rowSpan}`, textContent.trim()]
          .filter(Boolean)
          .join(" "),
      ),
    ),
  );
const textsOf = (page, selector) => page.locator(selector).allInnerTexts();
const heightOf = async (part) => (await part.boundingBox()).height;

/** Leaves the editor for a note. On its return it reads the draft from the tab's storage, as after a reload. */
async function restoreDraft(page) {
  await page.keyboard.press("Alt+O");
  await body(page).waitFor({ state: "detached" });
  await page.keyboard.press("Alt+M");
  await body(page).and(page.locator(":focus")).waitFor();
}

describe("the editor of e-mails", { skip: needsBrowser.skip || needsMail.skip }, () => {
  const account = sharedAccount({ args: LOOPBACK });

  async function answering(letter = {}) {
    const desk = await deskWithMailbox(account);
    await receive(desk, letter);
    await body(desk.page).click();
    return desk;
  }

  /** Sends the draft, and gives the customer's e-mail with this number. */
  async function sent({ mail, page }, number = 1) {
    await sendNow(page);
    return (await mail.expect(ANA, "", number)).at(-1);
  }

  it("an article and a translation leave the signature alone, and the original stays with staff", async () => {
    const [desk, model] = [await deskWithMailbox(account, { signature: "The Shop" }), await startModelServer()];
    const { page, firm } = desk;
    await publish(firm.admin, REFUNDS);
    await useModel(firm.admin, model);
    await receive(desk, { subject: "Refund", text: QUESTION });
    await typeAll(page, "Alt+M", "Control+b", "Dear Ana,");
    await press(page, "Insert: Refunds");
    await see(body(page), "A refund takes 5 days.");

    model.reply = () => "Hola, Ana:\nTarda 5 días.";
    await choose(page, "Translate my reply into…", "Translate");
    await press(page, "Spanish");
    await press(page, "Replace my text");
    assert.doesNotMatch(JSON.stringify(model.requests), /The Shop/);
    await press(page, "Undo");
    await eventuallyEqual(() => textsOf(body(page), "b, strong"), ["Dear Ana,"]);
    await choose(page, "Translate my reply into Spanish", "Translate");
    await press(page, "Replace my text");
    await see(body(page), "Tarda 5 días.");
    await typeAll(page, " Gracias.");
    const mail = await sent(desk);
    assert.deepEqual(ownLinesOf(mail), ["Hola, Ana:", "Tarda 5 días. Gracias.", "The Shop"]);
    assert.doesNotMatch(JSON.stringify(mail), /Dear Ana/);
    await see(log(page), "Dear Ana,");
  });

  it("what is pasted from a spreadsheet, a word processor, a styled page or an image keeps its meaning", async () => {
    const desk = await answering();
    const { page } = desk;
    const shown = await page.context().newPage();
    let count = 0;
    /** Sends the draft, and shows its HTML as a mail program would. */
    async function deliver() {
      const received = await sent(desk, ++count);
      await shown.setContent(received.html);
      return received;
    }

    // A single cell joins the sentence, and a range keeps its columns.
    await typeAll(page, "We refunded ");
    await paste(body(page), clipboard("calc-cell"));
    await typeAll(page, " today:\n");
    await paste(body(page), clipboard("calc"));
    await typeAll(page, "Regards");
    await restoreDraft(page);
    const spreadsheet = await deliver();
    assert.deepEqual(ownLinesOf(spreadsheet), [
      "We refunded 84.10 today:",
      "Statement for December",
      "Date  | Item           | Charged   | Refunded | Balance",
      "3 Dec | Tiles, 10 m2   | 84.10     |          | 84.10",
      "4 Dec | Tiles returned |           | 84.10    | 0.00",
      "      | Delivery       | ~~12.50~~ |          |",
      "Total                  | 96.60     | 84.10    | 0.00",
      "Regards",
    ]);
    assert.deepEqual(await cellsOf(shown.locator("table")), [
      ["5x1 Statement for December"],
      ["Date", "Item", "Charged", "Refunded", "Balance"],
      ["3 Dec", "Tiles, 10 m2", "84.10", "", "84.10"],
      ["1x2 4 Dec", "Tiles returned", "", "84.10", "0.00"],
      ["Delivery", "12.50", "", ""],
      ["2x1 Total", "96.60", "84.10", "0.00"],
    ]);
    assert.deepEqual(await textsOf(shown, "td[align=right] s"), ["12.50"]);

    await paste(body(page), clipboard("writer"));
    assert.deepEqual(ownLinesOf(await deliver()), [
      "Your offer",
      "The price is ~~99 €~~ 79 € for 10² litres of H₂O. See our terms <https://shop.test/terms>.",
      "> Goods can be returned within 30 days.",
      "    This also applies to offers.",
      "a. Sign the form",
      "b. Send it back",
      "Delivery:",
      "Zone     | Standard | Express",
      "Mainland |          | 9.90",
      "Islands  | On request",
      "~~Gift wrapping~~",
    ]);
    assert.deepEqual(await cellsOf(shown.locator("table")), [
      ["# Zone", "# Standard", "# Express"],
      ["Mainland", "", "9.90"],
      ["Islands", "2x1 On request"],
    ]);
    assert.deepEqual(await textsOf(shown, "s, sup, sub"), ["99 €", "2", "2", "Gift wrapping"]);
    assert.deepEqual(await textsOf(shown, "ol[type=a] li"), ["Sign the form", "Send it back"]);

    // Formats that come from styles are kept, and hidden notes, images and layout are not.
    await paste(body(page), {
      "text/plain": "Prices",
      "text/html": `<style><!-- .old { text-decoration: line-through } td { text-decoration: none } o|p, .x { color: red }
        comment { display: none } .up { vertical-align: super } --></style>
        <table role="presentation"><tr><td>New</td><td>prices<img src="https://pixel.test/"></td></tr><tr><td><table>
        <tr><td class="old">99</td><td>10<span class="up">3</span><comment>Internal note</comment></td></tr>
        <tr style="display:none"><td>Cost</td><td>40</td></tr>
        <tr style="text-decoration:line-through"><td onclick="run()">CO<span style="vertical-align:sub">2</span></td><td>5</td></tr>
        </table></td></tr></table>`,
    });
    await see(page, "The images in the pasted text were left out.");
    await body(page).getByText("5").click();
    await paste(body(page), { "text/plain": "a b", "text/html": "<table><tr><td>a</td><td>b</td></tr></table>" });
    const styled = await deliver();
    assert.deepEqual(ownLinesOf(styled), ["New prices", "~~99~~  | 10³", "~~CO₂~~ | ~~5~~", "a | b"]);
    assert.equal(await shown.locator("table").count(), 2);
    assert.doesNotMatch(styled.html, /Internal|Cost|pixel|run\(/);

    // A wide image is fitted, and gets the size that the agent chooses. The table is there for axe.
    const png = (await page.screenshot({ clip: { x: 0, y: 0, width: 1000, height: 100 } })).toString("base64");
    await paste(body(page), clipboard("calc"));
    await paste(body(page), { "image/png": png });
    await body(page).locator("img[width='640']").click();
    await eventuallyEqual(() => button(page, "Large").getAttribute("aria-pressed"), "true");
    await assertAccessible(page);
    await typeAll(page, "Tab", "Enter");
    await body(page).locator("img[width='160']").waitFor();
    const illustrated = await deliver();
    assert.match(illustrated.html, /<img src="cid:[^>]* width="160"/);
    assert.equal(illustrated.files[0].data, png);
  });

  it("keys and typing make formats, quotes, indents, lists and links, and suggest addresses", async () => {
    const desk = await answering({ cc: BEN });
    const { firm, page } = desk;
    await typeAll(page, "Now ", "Control+Shift+X", "99", "Control+Shift+X", " per m", "Control+.", "2", "Control+.");
    await typeAll(page, "\n> You wrote this\nand this");
    await eventuallyEqual(() => button(page, "Quote").getAttribute("aria-pressed"), "true");
    await typeAll(page, "\n\nIndented", "Control+]", "Control+]", "Control+[", "\n\n1. One\nNested");
    await press(page, "Increase indent");
    await typeAll(page, "\n\nTwo\n\n- Point\n\nSee (www.shop.test/a), or help@shop.test\nNot https://plain.test ");
    await typeAll(page, "Control+z", "Control+End", "Enter");
    await paste(body(page), { "text/plain": "Pasted https://shop.test/b" });
    await restoreDraft(page);
    const answer = await sent(desk);
    assert.deepEqual(ownLinesOf(answer), [
      "Now ~~99~~ per m²",
      "> You wrote this",
      "> and this",
      "    Indented",
      "1. One",
      "  1. Nested",
      "2. Two",
      "- Point",
      "See (www.shop.test/a), or help@shop.test",
      "Not https://plain.test",
      "Pasted https://shop.test/b",
    ]);
    assert.deepEqual(
      [...answer.html.matchAll(/href="(.*?)"/g)].map(([, address]) => address),
      ["https://www.shop.test/a", "mailto:help@shop.test", "https://shop.test/b"],
    );

    await firm.admin.call("contacts/create", { name: "Rosalía Known", email: "rk@customer.test.example" });
    await line(page, "Cc").fill("");
    await typeAll(page, "be");
    await see(page.getByRole("option", { name: BEN, selected: true }), "In this conversation");
    await assertAccessible(page);
    await typeAll(page, "Enter");
    const known = page.getByRole("option", { name: "Rosalía Known" });
    await line(page, "Bcc").pressSequentially("rk@customer.test");
    await known.waitFor();
    await typeAll(page, "Enter");
    await line(page, "Cc").press("End");
    await typeAll(page, "rosal");
    await known.click();
    const copies = async () => (await heading(page)).slice(1, 3);
    await eventuallyEqual(copies, [`${BEN}, rk@customer.test.example, `, "rk@customer.test"]);
    await page.getByRole("listbox", { name: "Suggested addresses" }).waitFor({ state: "hidden" });
  });

  it("a long mail opens at its beginning, and keeps its place beside the large editor and an unfolded quote", async () => {
    const desk = await answering({ html: "<p>Words</p>".repeat(60) });
    const { mail, page } = desk;
    await eventually(async () => assert.ok((await heightOf(page.locator("iframe"))) > 1000));
    assert.ok((await page.locator(".thread").evaluate(({ scrollTop }) => scrollTop)) < 50);

    const usualSize = page.viewportSize();
    await page.setViewportSize({ width: 1366, height: 650 });
    await paste(body(page), { "text/plain": "A line\n".repeat(40) });
    await typeAll(page, "Alt+F");
    await eventually(async () => assert.ok((await heightOf(page.locator(".thread"))) > 450));
    await eventually(async () => assert.ok((await heightOf(body(page))) > 280));
    await assertAccessible(page);
    await page.setViewportSize({ width: 360, height: 700 });
    await eventually(async () => assert.ok((await heightOf(body(page))) > 250));
    await assertAccessible(page);
    await typeAll(page, "Escape");
    await log(page).waitFor();
    await page.setViewportSize(usualSize);

    const answer = await sent(desk);
    await mail.send({ ...mail.replyTo(answer), text: `Good\n\nOn Monday, Eva wrote:\n${"> folded\n".repeat(80)}` });
    const toggle = mailWith(page, "Good").getByLabel("Quoted text");
    await toggle.waitFor();
    assert.equal(await log(page).getByText("folded").isVisible(), false);
    await toggle.click();
    await see(log(page), "folded");
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
    assert.ok((await toggle.boundingBox()).y > 0);
  });

  it("a waiting e-mail can be undone, and leaves once at its time, a reload, the conversation's end or the tab's", async () => {
    const desk = await answering({ subject: "First" });
    const { mail, page } = desk;
    const releaseTimers = await holdTimers(page, UNDO_SEND_MS);
    await line(page, "Subject").fill("Your refund");
    await page.locator(".email-editor [type=file]").setInputFiles(FILE);
    await typeAll(page, "Control+b", "We refund 10", "Control+Enter");
    await see(page, /Sending in \d s/);
    await assertAccessible(page);
    await typeAll(page, "Alt+Z");
    await see(body(page).locator("b"), "We refund 10");
    await idle(page);
    assert.equal(await log(page).getByText("We refund").count(), 0);
    await typeAll(page, "Control+End", "0", "Control+Enter");
    await releaseTimers();
    await mail.expect(ANA, "Your refund");
    await button(page, "Send now").waitFor({ state: "detached" });

    async function startSending(text) {
      await holdTimers(page, UNDO_SEND_MS);
      await body(page).click();
      await typeAll(page, text, "Control+Enter");
      await button(page, "Send now").waitFor();
    }
    await startSending("Reloaded");
    await page.reload();
    await mail.expect(ANA, "", 2);

    await startSending("Ended");
    await press(page, "Solve");
    await press(page, "End now");
    await mail.expect(ANA, "", 3);

    await receive(desk, { subject: "Second" });
    await see(page.locator(".head"), "Second");
    const uploaded = page.waitForResponse(/\/api\/uploads/);
    await page.locator(".email-editor [type=file]").setInputFiles(FILE);
    await startSending("Closed");
    await (await uploaded).finished();
    await eventuallyMatch(() => page.evaluate(() => Object.values(sessionStorage).join()), /"tokens":\["/);
    const asked = page.waitForEvent("dialog");
    await page.close({ runBeforeUnload: true });
    await (await asked).accept();
    const all = await mail.expect(ANA, "", 4);
    assert.deepEqual(
      all.map((one) => [...ownLinesOf(one), one.files.length]),
      [
        ["We refund 100", 1],
        ["Reloaded", 0],
        ["Ended", 0],
        ["Closed", 1],
      ],
    );
  });
});
