// Articles that come from files, through the REST API, and from `centralita config`.

import assert from "node:assert/strict";
import { it } from "node:test";
import { assertAccessible, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { company } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { folder } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { emptyWorkspace, folderOf, textsIn } from "../integrations/configuration-files.js";
import { newKey } from "../integrations/rest-api.js";
import { importFiles, loadBank, needsBank } from "./bank.js";
import { PNG } from "./library.js";

const account = sharedAccount();
const PICTURE = Buffer.from(PNG, "base64");
const NOTHING = /There is nothing to change\.$/;
const FEES = { language: "en", title: "Fees", body: "A transfer is free.", audience: "public", published: true };

const importOne = async (user, text, options) => (await importFiles(user, { "fees.md": text }, options))[0];
const withAudience = (audience) => `---\naudience: ${audience}\n---\n# Fees\nNone.`;

it("a repeated import updates its own article, and replaces nothing on a guess", async () => {
  const { admin, api } = await emptyWorkspace(account);
  await api.post("/articles", FEES);
  const options = { publishes: true, is_public: true };
  assert.equal((await importOne(admin, "# Fees\nOne.", { ...options, step: "preview" })).action, "create");
  const { id, action } = await importOne(admin, "# Fees\nOne.", options);
  assert.equal(action, "create");
  assert.equal((await importOne(admin, "# Fees\r\n\r\nOne.\r\n", options)).action, "unchanged");
  assert.equal((await importOne(admin, "# Fees\nTwo.", options)).action, "update");
  assert.equal((await importOne(admin, "# Parking\nThree.", options)).skipped, "article_import_other");

  await api.patch(`/articles/${id}`, { body: "A colleague's draft." });
  assert.equal((await importOne(admin, "# Fees\nThree.", options)).skipped, "article_import_draft");
  await importOne(admin, "---\ndraft: true\n---\n# Fees\nThree.", { ...options, overwrites: true });
  assert.equal((await api.get(`/articles/${id}`)).texts[0].body, "Three.");
  assert.equal((await api.get(`/articles/${id}/published`)).body, "Two.");
  assert.equal((await api.all("/articles", 1)).length, 2);
});

it("an import restricts an article but never opens one, and a writer does neither", async () => {
  const firm = withOrganisation(account, await company(account));
  const writer = await firm.person("Wanda", assignment(await firm.role(["knowledge.write"]), "account"));
  assert.equal((await importFiles(writer, { "own.md": withAudience("public") }))[0].audience, "staff");
  await assert.rejects(importOne(writer, "Text", { publishes: true }), { status: 403 });

  const options = { publishes: true, is_public: true, overwrites: true };
  const { id } = await importOne(firm.admin, withAudience("public"), options);
  assert.equal((await importOne(writer, withAudience("staff"))).skipped, "article_import_public");
  assert.deepEqual((await importOne(firm.admin, withAudience("staff"))).notes, [{ kind: "becomes_for_staff" }]);
  assert.deepEqual((await importOne(firm.admin, withAudience("public"), options)).notes, [{ kind: "stays_for_staff" }]);
  await importOne(firm.admin, "# Fees\nNone.", options);
  assert.equal((await firm.admin.call("knowledge/articles/get", { id })).article.settings.audience, "staff");
});

it("the API gives other keys only what customers can read", async () => {
  const firm = withOrganisation(account, await company(account));
  const keyWith = async (right) => newKey(account.web, firm, assignment(await firm.role([right]), "account"));
  const [publisher, writer, site] = [
    await keyWith("knowledge.publish"),
    await keyWith("knowledge.write"),
    await keyWith("live.view"),
  ];
  const { id } = await publisher.post("/articles", { ...FEES, body: `${FEES.body}<!-- until May -->` });
  const path = `/articles/${id}`;
  const found = async (api, more = "") =>
    (await api.get(`/articles/search?query=transfer${more}`)).data.map(({ quote }) => quote);
  assert.deepEqual(await found(site), [FEES.body]);

  await writer.patch(path, { language: "es", title: "Tarifas", body: "Es gratis." });
  assert.equal((await site.get(`${path}/published?language=es`)).body, FEES.body);
  assert.equal((await writer.send("POST", "/articles", FEES)).code, "forbidden");
  for (const change of [{ published: true }, { published: false }, { audience: "staff" }])
    assert.equal((await writer.send("PATCH", path, change)).code, "forbidden");
  await publisher.patch(path, { language: "es", published: true });
  assert.equal((await site.get(`${path}/published?language=es`)).title, "Tarifas");

  await publisher.patch(path, { audience: "staff" });
  assert.deepEqual(
    [await found(site), await found(writer), await found(writer, "&include_staff=true")],
    [[], [], [FEES.body]],
  );
  assert.equal((await site.send("GET", `${path}/published`)).code, "not_found");
  assert.equal((await site.send("GET", `${path}/published?include_staff=true`)).code, "forbidden");
});

it("configuration files keep drafts, and warn before they lose one or open an article", async () => {
  const { api, config } = await emptyWorkspace(account);
  const { id } = await api.post("/articles", { ...FEES, audience: "staff" });
  await api.patch(`/articles/${id}`, { body: "A draft." });
  await config.apply({ "templates.json": [] }, ["--delete"]);
  const [exported] = (await api.get("/configuration")).configuration.articles;
  assert.equal(exported.texts.en.body, FEES.body);
  assert.match(await config.apply({ "articles.json": [{ ...exported, is_public: true }] }), /becomes public/);
  assert.equal((await api.get(`/articles/${id}`)).texts[0].body, "A draft.");
  exported.texts.en.body = "It costs 1 €.";
  assert.match(await config.apply({ "articles.json": [exported] }), /unpublished text in 'en' will be lost/);
  assert.equal((await api.get(`/articles/${id}/published?include_staff=true`)).body, "It costs 1 €.");
});

it("the bank's articles are copied to another workspace unchanged", needsBank, async () => {
  const [source, target] = [await emptyWorkspace(account), await emptyWorkspace(account)];
  await loadBank(source.admin);
  const exported = await source.config.export();
  assert.equal(Object.keys(textsIn(exported)).filter((name) => name.startsWith("articles/")).length, 698);
  await target.config.succeed(["config", "apply", exported]);
  assert.deepEqual(textsIn(await target.config.export()), textsIn(exported));
  assert.match(await target.config.succeed(["config", "plan", exported, "--delete"]), NOTHING);
});

it("a large knowledge base is exported apart from the rest", async () => {
  const { admin, config } = await emptyWorkspace(account);
  const articles = Array.from({ length: 26 }, (_, id) => ({ id, title: "Long", text: "𠀀".repeat(62_000) }));
  for (const article of articles) await importFiles(admin, { "long.json": JSON.stringify(article) });
  const [rest, apart] = [folder(), folder()];
  assert.match(await config.succeed(["config", "export", rest]), /--only articles/);
  assert.match(await config.succeed(["config", "plan", rest, "--delete"]), NOTHING);
  await config.succeed(["config", "export", apart, "--only", "articles"]);
  assert.equal(Object.keys(textsIn(apart)).length, articles.length);
});

it("an author previews and imports a folder", needsBrowser, async () => {
  const { admin } = await company(account);
  const page = await admin.page("/knowledge/import");
  const files = folderOf({
    "Cards/lost.md": Buffer.from("# Lost card\n![The card](../img/card.png) See [the fees](fees.html)."),
    "Cards/fees.html": Buffer.from(
      "<h1>Internal: fees</h1><p>A new card is free. <img src='https://example.com/a.png'>",
    ),
    "img/card.png": PICTURE,
    "terms.docx": Buffer.from("PK"),
  });
  await page.getByLabel("Publish at once").check();
  await page.locator("[webkitdirectory]").setInputFiles(files);
  await see(page, "This kind of file cannot be imported");
  await see(page, "https://example.com/a.png is not fetched");
  await page.getByLabel("Audience").selectOption("public");
  await see(page, "1 article will be published for customers.");
  await see(page, "Its title sounds internal");
  await assertAccessible(page);
  await press(page, "Import 2 articles");
  await page.getByRole("link", { name: "Lost card" }).click();
  await page.getByRole("img", { name: "The card" }).evaluate((picture) => picture.decode());
  await page.getByRole("link", { name: "the fees" }).waitFor();
});
