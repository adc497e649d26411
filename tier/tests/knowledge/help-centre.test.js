// The help centre's pages and JSON routes, and the widget's suggestions. audience.test.js checks what stays hidden.

import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { assertAccessible, editor, fill, log, needsBrowser, newPage, press, see } from "../harness/browser/chromium.js";
import { eventuallyEqual } from "../harness/browser/eventually.js";
import { company, post, request } from "../harness/company.js";
import { LOOPBACK } from "../harness/messaging/mock-provider.js";
import { freeAddress, until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { PNG, publish } from "./library.js";
import { startModelServer, useModel } from "./model-server.js";

const publicAddress = await freeAddress();
const account = sharedAccount({ args: ["--web-public", publicAddress, "--web-proxies", "127.0.0.1", ...LOOPBACK] });

const CARD = { title: "Replace a lost card", body: "Order a **replacement** card in the app. It costs $25." };
const TARJETA = { language: "es", title: "Sustituir una tarjeta", body: "Pide otra tarjeta en la app." };
const FREEZE = { title: "Freeze a card", body: "Freeze a lost card until you find it." };

const assertHas = (text, part) => assert.ok(text.includes(part), `${part} is missing from ${text}`);

/** A new workspace with one article. Its help centre is off until `save` is called. */
async function workspace(address) {
  const firm = await company(account);
  const url = `http://${publicAddress}/help/${address}`;
  const get = (path, headers) => fetch(url + path, { headers });
  return {
    ...firm,
    url,
    get,
    card: await publish(firm.admin, CARD),
    text: async (path) => (await get(path)).text(),
    json: async (path) => (await get(`/api${path}`)).json(),
    save: (more) => firm.admin.call("knowledge/help-centre/save", { is_on: true, address, ...more }),
    measures: () => firm.admin.call("knowledge/measures"),
  };
}

describe("the help centre", () => {
  let site;
  let freeze;

  before(async () => {
    site = await workspace("bank");
    await publish(site.admin, { ...TARJETA, id: site.card.id });
    freeze = await publish(site.admin, FREEZE);
    await site.save();
  });

  it("is off until it is switched on, and checks its settings", async () => {
    const shop = await workspace("my-shop");
    const paths = ["/en", `/en/articles/${shop.card.id}`, "/api/categories", "/sitemap.xml"];
    const statuses = () => Promise.all(paths.map(async (path) => (await shop.get(path)).status));
    assert.deepEqual(await statuses(), [404, 404, 404, 404]);
    await shop.save({ address: " My Shop/ " });
    assert.deepEqual(await statuses(), [200, 200, 200, 200]);
    await shop.save({ is_indexed: false });
    assert.deepEqual(await statuses(), [200, 200, 200, 404]);
    assertHas(await shop.text("/en"), '<meta name="robots" content="noindex">');
    await shop.save({ is_on: false });
    assert.deepEqual(await statuses(), [404, 404, 404, 404]);

    await assert.rejects(shop.save({ address: "Bank" }), { code: "help_centre_address_taken" });
    await assert.rejects(shop.save({ address: "https://help.example.com" }), { code: "help_centre_address" });
    await assert.rejects(shop.save({ website: "javascript:alert(1)" }), { code: "no_scheme" });
    await assert.rejects(shop.save({ chat: (await site.chat()).touchpoint }), { status: 404 });
  });

  it("chooses the visitor's language, and falls back to another", async () => {
    const startFor = async (wishes) => (await site.get("", { "accept-language": wishes })).url;
    assert.equal(await startFor("ca,es-MX;q=0.9,en;q=0.5"), `${site.url}/es`);
    assert.equal(await startFor("ja"), `${site.url}/en`);

    const spanishUrl = `${site.url}/es/articles/${site.card.id}-sustituir-una-tarjeta`;
    const translated = await site.text(`/es/articles/${site.card.id}-an-earlier-title`);
    assertHas(translated, "¿Te ha servido este artículo?");
    assertHas(translated, `rel="canonical" href="${spanishUrl}"`);
    assertHas(translated, `hreflang="en" href="${site.url}/en/articles/${site.card.id}-replace-a-lost-card"`);

    const untranslated = await site.text(`/es/articles/${freeze.id}`);
    assertHas(untranslated, "no está disponible en tu idioma");
    assertHas(untranslated, `rel="canonical" href="${site.url}/en/articles/${freeze.id}-freeze-a-card"`);
    assertHas(await site.text("/sitemap.xml"), `<loc>${site.url}/es/sitemap.xml</loc>`);
    assert.deepEqual((await site.text("/es/sitemap.xml")).match(/http[^<]*articles[^<]*/g), [spanishUrl]);
  });

  it("divides a long category into pages", async () => {
    const { id: category } = await site.admin.call("knowledge/categories/save", { name: "Branches" });
    for (let number = 10; number <= 40; number++) {
      await publish(site.admin, { title: `Branch ${number}`, body: "Open daily.", category });
    }
    assertHas(await site.text("/en"), "See all 31 articles");
    const first = await site.text(`/en/categories/${category}`);
    assert.equal(first.match(/Branch \d+/g).length, 30);
    const [, next] = first.match(/rel="next" href="\/help\/bank(.*?)"/);
    assert.deepEqual((await site.text(next)).match(/Branch \d+/g), ["Branch 40"]);
    const { pages, articles } = await site.json(`/categories/${category}?page=2`);
    assert.deepEqual([pages, articles.map(({ title }) => title)], [2, ["Branch 40"]]);
    assertHas(await site.text(`/en/categories/${category}?page=3`), "<h1>Page not found</h1>");
  });

  it("gives a list as an excerpt of one line", async () => {
    await publish(site.admin, { title: "Safes", body: "Safes have two sizes:\n\n- Small safes\n- Large safes" });
    const { articles } = await site.json("/search?q=safe+sizes");
    assert.equal(articles[0].excerpt, "Safes have two sizes: Small safes · Large safes");
  });

  it("shows markup in any text as text", async () => {
    const markup = '"><blink>Loans & more';
    const { id: category } = await site.admin.call("knowledge/categories/save", { name: markup });
    const { id } = await publish(site.admin, { title: markup, body: markup, category });
    await site.save({ name: markup, website: `https://example.com/${markup}` });
    for (const path of ["", `/articles/${id}`, `/categories/${category}`, `/search?q=${encodeURIComponent(markup)}`]) {
      const html = await site.text(`/en${path}`);
      assertHas(html, "&quot;&gt;&lt;blink&gt;Loans &amp; more");
      assert.doesNotMatch(html, /<blink/);
    }
  });

  it("lets a cache keep a page until it changes", async () => {
    const path = `/en/articles/${freeze.id}`;
    const { headers } = await site.get(path);
    const validate = () => site.get(path, { "if-none-match": `W/${headers.get("etag")}` });
    const unchanged = await validate();
    assert.deepEqual([unchanged.status, headers.get("cache-control")], [304, "no-cache"]);
    assert.equal(unchanged.headers.get("content-security-policy"), headers.get("content-security-policy"));
    await publish(site.admin, { ...FREEZE, id: freeze.id, body: "Freezing is free." });
    assertHas(await (await validate()).text(), "Freezing is free.");
  });

  it("counts people's views, and one rating from each address", async () => {
    const shop = await workspace("counted");
    await shop.save();
    const path = `/articles/${shop.card.id}`;
    await shop.get(`/en${path}`);
    await shop.get(`/en${path}`, { "user-agent": "Mozilla/5.0 (compatible; Googlebot/2.1)" });
    assertHas((await shop.json(path)).html, "<strong>replacement</strong>");
    await fetch(`${shop.url}/en${path}`, { method: "POST", body: "helpful=no" });

    const rate = () =>
      request(`${shop.url}/api${path}/rating`, { is_helpful: true }, { "x-forwarded-for": "10.0.0.2" });
    const responses = await Promise.all(Array.from({ length: 20 }, rate));
    const refused = responses.find(({ status }) => status === 429);
    assert.equal(refused.headers.get("access-control-allow-origin"), "*");
    const [{ counts }] = (await shop.measures()).articles;
    assert.deepEqual([counts.views, counts.helpful, counts.not_helpful], [2, 1, 1]);
  });

  it("notes a submitted search, but neither keeps nor passes on an unsent text", async (t) => {
    const shop = await workspace("unsent");
    const model = await startModelServer();
    t.after(() => model.close());
    await useModel(shop.admin, model, { embeddings: true });
    const visitor = await (await shop.chat()).visitor();
    const suggested = async (question) => (await visitor.call("articles", { question })).articles.map(({ id }) => id);
    assert.deepEqual(await suggested("I lost my card"), []);
    await shop.save();
    assert.deepEqual(await suggested("I lost my card"), [shop.card.id]);

    await until(async () => {
      assertHas(await shop.text("/en/search?q=submitted+owls"), "Results for “submitted owls”");
      return model.embedded.join().includes("owls");
    });
    assert.deepEqual(await suggested("unsent giraffes"), []);
    await post(`${shop.url}/api/suggestions`, { question: "unsent giraffes" });
    const missing = JSON.stringify(await shop.admin.call("knowledge/missing"));
    assertHas(missing, "submitted owls");
    assert.doesNotMatch(missing + model.embedded.join(), /giraffes/);
    await shop.save({ suggests_in_chat: false });
    assert.deepEqual(await suggested("I lost my card"), []);
  });

  it("is switched on, read without scripts, and leads to the chat on a phone", needsBrowser, async () => {
    const shop = await workspace("acme");
    await publish(shop.admin, FREEZE);
    const { id: logo } = await shop.admin.call("pictures/upload", { content: PNG });
    await shop.chat({ logo, widget: { color: "#ffd400" } });
    const settings = await shop.admin.page("/knowledge/help-centre");
    await see(settings, "2 articles are public.");
    await fill(settings, { "Show the help centre to customers": true, Address: "acme" });
    await press(settings, "Save");
    await see(settings, shop.url);
    await assertAccessible(settings);

    const plain = await newPage({ javaScriptEnabled: false });
    await plain.goto(shop.url);
    await plain.getByRole("searchbox").fill("replacing cards");
    await press(plain, "Search");
    await see(plain.locator("mark"), "card");
    await plain.getByRole("link", { name: CARD.title }).click();
    await see(plain.getByRole("navigation", { name: "Related articles" }), FREEZE.title);
    await press(plain, "Yes");
    await see(plain, "Thank you for telling us.");

    const phone = await newPage({ viewport: { width: 360, height: 700 } });
    for (const path of ["", "/search?q=card", `/articles/${shop.card.id}`]) {
      await phone.goto(`${shop.url}/en${path}`);
      await assertAccessible(phone);
    }
    const colour = await phone.locator("header").evaluate((header) => getComputedStyle(header).backgroundColor);
    assert.equal(colour, "rgb(255, 212, 0)");
    await eventuallyEqual(() => phone.locator("header img").evaluate((image) => image.naturalWidth), 1);
    await phone.getByRole("link", { name: "Chat with us" }).click();
    const chat = phone.frameLocator("iframe");
    await editor(chat).fill("How do I replace a lost card?");
    const suggestion = chat.getByRole("link", { name: CARD.title });
    await eventuallyEqual(() => suggestion.getAttribute("href"), `${phone.url()}-replace-a-lost-card`);
    await assertAccessible(phone.frames()[1]);
    await editor(chat).press("Enter");
    await see(log(chat), "How do I replace a lost card?");
    await suggestion.waitFor({ state: "detached" });
  });
});
