import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { staff as settingTexts } from "../../pages/texts/en/settings.js";
import { staff as spanishTexts } from "../../pages/texts/es/settings.js";
import { assertAccessible, button, fill, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { eventually, eventuallyEqual } from "../harness/browser/eventually.js";
import { pageModule } from "../harness/browser/modules.js";
import { addTouchpoint, atTab, openList, openTab } from "../harness/browser/touchpoint-page.js";
import { company } from "../harness/company.js";
import { sharedAccount } from "../harness/shared-account.js";

/** Gives the pitches that the page has played since the last look. */
async function listenTo(page) {
  await page.evaluate(() => {
    window.tones = [];
    OscillatorNode.prototype.stop = function () {
      window.tones.push(this.frequency.value);
    };
  });
  return () =>
    eventually(async () => {
      const tones = await page.evaluate(() => window.tones.splice(0).join());
      assert.ok(tones, "nothing was played");
      return tones;
    });
}

/** The settings that have reached a page through its socket. */
const knownTo = async (page) =>
  (await pageModule(page, "shell/session.js")).evaluate(({ directory }) => directory.domain.settings);

const group = (page, name) => page.getByRole("group", { name });
const shape = (sign) => sign.locator("path").getAttribute("d");

describe("the domain's settings", needsBrowser, () => {
  const account = sharedAccount();

  async function stored({ domain }) {
    const page = await fetch(`${account.web}/?domain=${domain}`, { headers: { cookie: account.cookie } });
    return JSON.parse((await page.text()).match(/id="data">(.*?)<\/script>/)[1]).domain.settings;
  }

  async function save(page) {
    const answer = page.waitForResponse(/settings\/save/);
    await press(page, "Save");
    assert.equal((await answer).status(), 200);
  }

  it("each tune has a preview of its own, and an open desk plays the chosen one", async () => {
    const firm = await company(account);
    const app = await firm.app({}, firm.offered);
    const ana = await (await firm.agent("Ana")).page();
    await ana.getByRole("link", { name: "Desk" }).click();
    const atDesk = await listenTo(ana);
    const page = await firm.admin.page("/admin/settings");
    const inPreview = await listenTo(page);
    // A tune is dropped if sound takes two seconds to start.
    await page.clock.setFixedTime(Date.now());
    await press(page, "Listen: Offer");
    const ring = await inPreview();
    const offered = await page.getByLabel("Offer", { exact: true }).locator("option").allTextContents();
    assert.deepEqual(offered.slice(1), ["Rise", "Swing", "Ping", "Doorbell", "Knock", "Harp", "Alarm", "No sound"]);
    const sounding = await (await pageModule(page, "shell/sounds.js")).evaluate(({ SCORES }) =>
      Object.values(SCORES).map(({ notes }) => notes.filter(Boolean).join()),
    );
    assert.equal(new Set(sounding.filter(Boolean)).size, 8);
    // The knock has a rest.
    await fill(page, { Offer: "Knock" });
    const knock = await inPreview();
    await fill(page, { Offer: "Harp" });
    const harp = await inPreview();
    assert.deepEqual([ring, knock, harp], [sounding[0], sounding[5], sounding[6]]);
    await fill(page, { "New message": "No sound" });
    await save(page);
    const sounds = { offered: "harp", assigned: "rise", transferred: "swing", answer: "silent" };
    assert.deepEqual((await stored(firm)).sounds, sounds);
    await eventuallyEqual(async () => (await knownTo(ana)).sounds.offered, "harp");
    await app.begin("Carla", "Hello");
    // An offer rings again and again.
    assert.match(await atDesk(), new RegExp(`^${harp}(,${harp})*$`));
  });

  it("priorities show the icons of the preview, or numbers", async () => {
    const firm = await company(account);
    const routes = [2, 6, 9].map((priority) => ({ field: "plan", value: `${priority}`, priority }));
    const app = await firm.app({ routes });
    for (const { value } of routes) await app.begin(`Plan ${value}`, "Hello", { data: { plan: value } });
    const page = await firm.admin.page("/admin/settings");
    for (const [level, icon] of [
      ["9", "The number"],
      ["5", "Star"],
    ]) {
      await press(group(page, "Icons by level"), "Add");
      await fill(page, { "From level": level, Icon: icon });
    }
    const preview = page.getByRole("list", { name: "What agents see" });
    await eventuallyEqual(() => preview.getByRole("listitem").allTextContents(), ["1–4", "5–8", "99–255"]);
    const [flag, star] = await Promise.all([1, 5].map((level) => shape(preview.getByLabel(`Priority ${level}`))));
    assert.notEqual(flag, star);
    await assertAccessible(page);
    await fill(page, { "Show priorities as numbers": true });
    await save(page);
    const settings = await stored(firm);
    assert.equal(settings.priority_signs.length, 2);

    await page.getByRole("link", { name: "Live", exact: true }).click();
    const sign = (level) => page.getByRole("table").getByLabel(`Priority ${level}`);
    await see(sign(6), "6");
    await firm.admin.call("settings/save", { settings: { ...settings, priority_numbers: false } });
    await eventuallyEqual(() => shape(sign(2)), flag);
    await eventuallyEqual(() => shape(sign(6)), star);
    await eventuallyEqual(() => sign(9).textContent(), "9");
  });

  it("saves tags, targets and endings, and keeps what it does not show or a colleague has changed", async () => {
    const firm = await company(account);
    await firm.admin.call("settings/save", { settings: { reply_target_minutes: { chat: 2, voice: 7 } } });
    const page = await firm.admin.page("/admin/settings");
    await fill(page, {
      "Tags for conversations": "Refund\n\n VIP \nRefund",
      "Agents see their own ended conversations in History": false,
      "Inactivity warning": "Still there?",
      "Grace period for thank-you messages, in seconds": "30",
    });
    await fill(group(page, "Reply target"), { Chat: "", "E-mail": "240" });
    await fill(group(page, "Inactivity timeout"), { Chat: "1" });
    await press(page, "Save");
    await eventuallyEqual(() => page.locator("input:invalid").inputValue(), "1");
    await fill(group(page, "Inactivity timeout"), { Chat: "10" });

    await firm.admin.call("settings/save", { settings: { ...(await stored(firm)), country: "PT" } });
    await eventuallyEqual(async () => (await knownTo(page)).country, "PT");
    const before = await stored(firm);
    await save(page);
    assert.deepEqual(await stored(firm), {
      ...before,
      tags: ["Refund", "VIP"],
      own_history: false,
      reply_target_minutes: { voice: 7, email: 240 },
      silence_minutes: { chat: 10 },
      silence_warning: "Still there?",
      farewell_seconds: 30,
    });
    await eventuallyEqual(async () => (await knownTo(page)).farewell_seconds, 30);

    // It asks before an unsaved change is left behind, and shows the saved values on return.
    await page.getByRole("textbox", { name: "Name", exact: true }).fill("Changed");
    await page.getByRole("banner").getByRole("link", { name: "Contacts" }).click();
    await press(page.getByRole("dialog"), "Discard changes");
    await page.waitForURL("**/contacts?*");
    await page.goBack();
    await eventuallyEqual(() => group(page, "Reply target").getByLabel("E-mail").inputValue(), "240");
  });

  it("no text is lost by typing while a dialog saves, nor by any number of presses on Esc", async () => {
    const page = await (await company(account)).admin.page("/admin/queues");
    const form = page.getByRole("dialog", { name: "Add several queues" });
    const question = page.getByRole("dialog", { name: "Discard your changes?" });
    await press(page, "Add several queues");
    await page.keyboard.press("Escape");
    await form.waitFor({ state: "detached" });

    await press(page, "Add several queues");
    await fill(form, { Names: "Sales" });
    // Nothing may look at the page between the keys: Chromium would take that for a new gesture of the user.
    for (let count = 0; count < 5; count++) await page.keyboard.press("Escape");
    await press(question, "Keep editing");
    assert.equal(await form.getByLabel("Name").inputValue(), "Sales");
    await press(form, "Close");
    await press(question, "Discard changes");
    await form.waitFor({ state: "detached" });

    const held = [];
    await page.route("**/api/queues/add*", (request) => held.push(request));
    await press(page, "Add several queues");
    await fill(page, { Names: "Sales" });
    await press(page, "Create");
    await eventuallyEqual(() => held.length, 1);
    assert.equal(await page.getByLabel("Names").isEditable(), false, "this dialog closes after its save");
    await held[0].continue();
    await see(page, "1 queue was created.");

    // This one stays open, as the account's dialog does.
    const dialogs = await pageModule(page, "lib/dialog.js");
    await dialogs.evaluate(({ dialog, form }) => {
      window.saving = Promise.withResolvers();
      dialog("Note", form({ fields: [{ name: "text", label: "Text" }], action: () => window.saving.promise }));
    });
    await page.keyboard.type("Sent\n and not sent");
    await page.evaluate(() => window.saving.resolve());
    await page.keyboard.press("Escape");
    await press(page, "Keep editing");
    await press(page, "Save");
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
  });

  it("a touchpoint's tabs have addresses, and ask before they lose a change", async () => {
    const firm = await company(account);
    await firm.agent("Ana");
    const page = await firm.admin.page("/admin/touchpoints");
    await addTouchpoint(page, "SMS", { Name: "Own line", Routing: "Assign to one agent" });
    const [{ settings }] = (await firm.admin.call("Admin/ListTouchpoints")).touchpoints;
    assert.ok(settings.dedicated.accept.automatic, "an SMS to an agent's own number does not ring");
    await fill(page, { "Show all settings": true });
    await openList(page);
    await page.getByRole("searchbox").fill("own");
    await page.getByRole("link", { name: "Own line" }).click();
    await openTab(page, "Settings");

    // The page asks again only once it has removed the last question.
    async function keepEditing() {
      await press(page, "Keep editing");
      await page.locator("dialog").waitFor({ state: "detached" });
    }
    await fill(page, { "Account SID": "AC1" });
    await page.getByRole("link", { name: "General" }).click();
    await keepEditing();
    await page.goBack();
    await keepEditing();
    await page.waitForURL(/\/settings\?/);
    assert.equal(await page.getByLabel("Account SID").inputValue(), "AC1");
    await page.goBack();
    await press(page, "Discard changes");
    await atTab(page, "General");
    await page.goBack();
    await eventuallyEqual(() => page.getByRole("searchbox").inputValue(), "own");

    await page.getByRole("link", { name: "Not set up" }).click();
    await fill(page, { "Account SID": "AC2" });
    await Promise.all([page.waitForEvent("dialog").then((warning) => warning.accept()), page.reload()]);
    await atTab(page, "Settings");
  });

  it("search in messages says what its index reveals, and is turned on and off", async () => {
    const firm = await company(account);
    assert.match(
      settingTexts.message_search_reveals,
      /which words are equal and how often they occur, but not the words/,
    );
    const phone = await firm.admin.page("/admin/settings", { locale: "es", viewport: { width: 390, height: 800 } });
    await see(phone, "Búsqueda en los mensajes");
    await assertAccessible(phone);
    await press(phone, "Activar");
    await see(phone.getByRole("dialog"), spanishTexts.message_search_reveals);
    await submit(phone, {}, "Activar");
    await button(phone, "Desactivar").waitFor();
    assert.equal((await firm.admin.call("search/settings")).is_enabled, true);
    await phone.getByText(spanishTexts.message_search_indexing).waitFor({ state: "detached" });
    await press(phone, "Desactivar");
    await submit(phone, {}, "Desactivar");
    await button(phone, "Activar").waitFor();
    assert.equal((await firm.admin.call("search/settings")).is_enabled, false);
  });
});
