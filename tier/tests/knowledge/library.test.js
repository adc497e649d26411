// Articles: drafts, review, versions, languages, pictures, and who may see and change them.

import assert from "node:assert/strict";
import { it } from "node:test";
import { compare } from "../../pages/knowledge/articles/compare.js";
import { assertAccessible, fill, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { company } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { sharedAccount } from "../harness/shared-account.js";
import { runSql } from "../harness/store/sql.js";
import { importFiles } from "./bank.js";
import { addPicture, PNG, publish, saveDraft, setAudience, unpublish } from "./library.js";

const account = sharedAccount();
const UNKNOWN = { reason: "UNKNOWN" };
const NEEDS_RIGHT = { code: "needs_right" };
const CHANGED = { code: "article_changed" };
const FEES = { title: "Card fees", body: "A new card costs 5 euros." };

const act = (person, name, input) => person.call(`knowledge/articles/${name}`, input);
const read = async (person, id, language) => (await person.call("knowledge/published/get", { id, language })).article;
const listed = async (person, filter) =>
  (await person.call("knowledge/articles", { filter })).rows.map(({ article }) => article.slug);

async function personWith(firm, right) {
  const { person, role } = withOrganisation(account, firm);
  return person("Wanda", assignment(await role([right]), "domains", firm.domain));
}

it("a writer changes nothing that readers see, and a reviewer publishes only the text they have read", async () => {
  const firm = await company(account);
  const { admin } = firm;
  const writer = await personWith(firm, "knowledge.write");
  await assert.rejects(saveDraft(writer, { ...FEES, audience: "public" }), NEEDS_RIGHT);
  const first = await saveDraft(writer, { ...FEES, audience: "staff" });
  const { id, slug } = first;
  await assert.rejects(setAudience(writer, id, "public"), NEEDS_RIGHT);
  await assert.rejects(act(writer, "publish", first), NEEDS_RIGHT);
  await act(writer, "submit", first);
  assert.deepEqual(await listed(admin, { state: "in_review" }), [slug]);

  await act(admin, "request-changes", { ...first, comment: "It is 6 euros." });
  assert.deepEqual(await act(admin, "publish-many", { slugs: [slug] }), { published: 0, skipped: 1 });
  const second = await saveDraft(writer, { ...FEES, id, body: "6 euros." });
  await assert.rejects(act(admin, "publish", first), CHANGED);
  await assert.rejects(read(admin, id), UNKNOWN);
  await act(admin, "publish", { ...second, audience: "public" });

  await saveDraft(writer, { id, title: "Prices", body: "7 euros." });
  const { title, body, audience } = await read(admin, id);
  assert.deepEqual([title, body, audience], ["Card fees", "6 euros.", "public"]);
  for (const name of ["delete", "change", "unpublish-many", "remove-language"]) {
    await assert.rejects(act(writer, name, { ...second, slugs: [slug], category: 0 }), NEEDS_RIGHT, name);
  }
});

it("of two edits of one text only one is saved, and an unchanged text makes no draft or version", async () => {
  const { admin } = await company(account);
  const saved = await publish(admin, { title: "Fees", body: "One\nTwo" });
  const { id } = saved;
  const edit = (body) => act(admin, "save", { ...saved, text: { language: "en", title: "Fees", body } });
  const outcomes = await Promise.allSettled([edit("Mine"), edit("Yours")]);
  assert.deepEqual(outcomes.map(({ reason }) => reason?.code).sort(), [CHANGED.code, undefined]);

  await saveDraft(admin, { id, title: " Fees ", body: "\ufeffOne\r\nTwo\r\n" });
  assert.equal((await act(admin, "get", { id })).translation.state, "published");
  await unpublish(admin, id);
  await assert.rejects(read(admin, id), UNKNOWN);
  await act(admin, "publish-many", { slugs: [saved.slug] });
  assert.equal((await read(admin, id)).version, 1);

  await act(admin, "delete", { slugs: [saved.slug] });
  await publish(admin, FEES);
  await assert.rejects(act(admin, "version", { ...saved, version: 1 }), UNKNOWN);
});

it("readers get the nearest language, and a translation is outdated when its original changes", async () => {
  const { admin } = await company(account);
  const { id, slug } = await saveDraft(admin, FEES);
  const german = await saveDraft(admin, { id, language: "de_CH", title: "Gebühren", body: "5 Euro." });
  await act(admin, "publish-many", { slugs: [slug] });
  for (const [wanted, given] of Object.entries({ "de-CH": "de-ch", de: "de-ch", "de-AT": "de-ch", fr: "en" })) {
    assert.equal((await read(admin, id, wanted)).language, given);
    const { rows } = await admin.call("knowledge/published", { language: wanted });
    assert.equal(rows.map((row) => row.language).join(), given);
  }
  assert.deepEqual(await listed(admin, { state: "outdated" }), []);
  await publish(admin, { ...FEES, id, body: "6 euros." });
  assert.deepEqual(await listed(admin, { state: "outdated" }), [slug]);
  await act(admin, "unpublish-many", { slugs: [slug] });
  await act(admin, "publish-many", { slugs: [slug] });
  assert.deepEqual(await listed(admin, { state: "outdated" }), [slug], "the same text is still outdated");
  await act(admin, "mark-up-to-date", german);
  assert.deepEqual(await listed(admin, { state: "outdated" }), []);

  await assert.rejects(act(admin, "remove-language", { slug, language: "en" }), { code: "article_original" });
  await act(admin, "remove-language", german);
  assert.deepEqual((await read(admin, id)).languages, ["en"]);
  // An index would keep the old text if the number were used again.
  await publish(admin, { id, language: "de-ch", title: "Preise", body: "6 Euro." });
  assert.equal((await read(admin, id, "de")).version, 2);
  await assert.rejects(saveDraft(admin, { ...FEES, language: "German" }), { code: "article_language" });
});

it("the list finds drafts by their words and settings", async () => {
  const { admin } = await company(account);
  const { id: category } = await admin.call("knowledge/categories/save", { name: "Cards" });
  await assert.rejects(admin.call("knowledge/categories/save", { name: " cards" }), { code: "category_name_taken" });
  await saveDraft(admin, { title: "¿Comisión?", body: "Un 2%.", language: "es", category });
  await publish(admin, { title: "Other", body: "No comision for 20 days.", audience: "staff" });
  await act(admin, "change", { slugs: ["other"], review_date: "31.3.2027" });
  for (const [filter, slugs] of [
    [{ search: "COMISIÓN" }, ["comision", "other"]],
    [{ search: "2%" }, ["comision"]],
    [{ search: "days other" }, ["other"]],
    [{ category }, ["comision"]],
    [{ category: 0 }, ["other"]],
    [{ language: "es" }, ["comision"]],
    [{ audience: "staff" }, ["other"]],
    [{ state: "published" }, ["other"]],
    [{ review_due_by: "2027-03-30" }, []],
    [{ review_due_by: "2027-03-31" }, ["other"]],
  ]) {
    assert.deepEqual(await listed(admin, filter), slugs, JSON.stringify(filter));
  }
  await admin.call("knowledge/categories/save", { name: "Start here", position: 1 });
  assert.equal((await act(admin, "overview")).categories[0].slug, "start-here");
  await admin.call("knowledge/categories/delete", { slug: "cards" });
  assert.deepEqual(await listed(admin, { category: 0 }), ["other", "comision"]);
  assert.match((await saveDraft(admin, { title: "Other!" })).slug, /^other-\d+$/);
});

it("other staff get no draft, and a picture only while its own article's published text shows it", async () => {
  const firm = await company(account);
  const { admin, domain } = firm;
  const reader = await personWith(firm, "reports.view");
  const { id } = await publish(admin, FEES);
  const picture = await addPicture(admin, id);
  const body = `Zebra ![A card](picture:${picture})`;
  async function status({ cookie }, article = id) {
    const address = `${account.web}/api/article-pictures/${article}/${picture}?domain=${domain}`;
    return (await fetch(address, { headers: { cookie } })).status;
  }
  const found = async () => (await reader.call("knowledge/published", { search: "zebra" })).total;

  await publish(admin, { ...FEES, id, body: `Later. <!-- ![A card](picture:${picture}) -->` });
  const draft = await saveDraft(admin, { ...FEES, id, body });
  await assert.rejects(act(reader, "get", { id }), NEEDS_RIGHT);
  assert.deepEqual([await status(admin), await status(reader), await found()], [200, 404, 0]);
  await act(admin, "publish", draft);
  assert.deepEqual([await status({ cookie: "" }), await status(reader), await found()], [401, 200, 1]);

  const copy = await publish(admin, { title: "Copy", body });
  await unpublish(admin, id);
  assert.deepEqual([await status(reader), await status(reader, copy.id)], [404, 404]);
  await assert.rejects(read((await company(account)).admin, copy.id), UNKNOWN);
});

it("tables that would fill the memory are refused, and a stored article with them is skipped and listed", async () => {
  const { admin, domain } = await company(account);
  const body = `${"|a".repeat(400)}\n${"|-".repeat(400)}\n${"|x\n".repeat(600)}`;
  const TOO_LARGE = { code: "article_tables" };
  await assert.rejects(saveDraft(admin, { title: "Tariffs", body }), TOO_LARGE);
  await assert.rejects(act(admin, "preview", { body }), TOO_LARGE);
  assert.deepEqual(await importFiles(admin, { "tariffs.md": body }), [{ skipped: TOO_LARGE.code }]);

  const { id } = await publish(admin, { title: "Card tariffs", body: "None" });
  await publish(admin, FEES);
  for (const table of ["article_version", "article_translation"])
    runSql(account.server, `UPDATE ${table} SET body = '${body}' WHERE domain = '${domain}' AND article = ${id}`);
  const found = async () =>
    (await admin.call("knowledge/published", { search: "card" })).rows.map(({ title }) => title);
  assert.deepEqual(await found(), [FEES.title]);
  await assert.rejects(read(admin, id), UNKNOWN);
  assert.deepEqual((await act(admin, "overview", {})).oversized, [{ id, language: "en", title: "Card tariffs" }]);

  await publish(admin, { id, title: "Card tariffs", body: "Shorter" });
  assert.deepEqual([(await found()).length, (await act(admin, "overview", {})).oversized], [2, []]);
});

it("a comparison marks the changed words, and loses nothing of either text", () => {
  const without = (parts, kind) => parts.map((part) => (part.kind === kind ? "" : part.text)).join("");
  assert.equal(without(compare("Fees\n\nIt costs 5 euros.\nBye", "Fees\n\nIt costs 6 euros.\nBye"), "same"), " 5 6");
  const texts = ["", "a", "a b\n", "\n\nb  a\nc", "c\na b\n\ta", "a\n".repeat(2100)];
  for (const old of texts) {
    for (const fresh of texts) {
      const parts = compare(old, fresh);
      assert.deepEqual([without(parts, "added"), without(parts, "removed")], [old, fresh]);
    }
  }
});

it("an author writes, survives a reload and a colleague's edit, publishes and restores", needsBrowser, async () => {
  const { admin } = await company(account);
  const page = await admin.page("/knowledge/articles");
  page.on("dialog", (question) => question.accept());
  await press(page, "New article");
  await fill(page, { Title: FEES.title, Text: "It costs **5 euros**. <b>Really</b>" });
  await page.reload();
  await press(page, "Recover it");
  await see(page.getByRole("region", { name: "Preview" }), "It costs 5 euros. <b>Really</b>");
  const file = { name: "card.png", mimeType: "image/png", buffer: Buffer.from(PNG, "base64") };
  await page.locator(".article-editor input[type=file]").setInputFiles(file);
  await submit(page, { Description: "A card" }, "Insert");
  await page.getByRole("img", { name: "A card" }).evaluate((image) => image.decode());
  await assertAccessible(page);

  const id = Number(/articles\/(\d+)/.exec(page.url())[1]);
  await publish(admin, { ...FEES, id, body: "It costs nothing." });
  await press(page, "Save and close");
  await see(page.locator("del"), "nothing.");
  await press(page, "Replace their text");
  await see(page, "Readers still see version 1.");
  await press(page, "Publish");
  await submit(page, { Audience: "Public" }, "Publish");
  const published = await read(admin, id);
  assert.match(published.body, /^It costs \*\*5 euros.*\n\n!\[A card\]\(picture:\w+\)$/);
  assert.equal(published.audience, "public");

  await press(page, "Versions");
  await page.getByLabel("Version", { exact: true }).selectOption("1");
  await press(page, "Restore as draft");
  await see(page.getByRole("article"), "It costs nothing.");
  await assertAccessible(page);

  await page.getByRole("link", { name: "Back" }).click();
  await page.getByRole("row", { name: FEES.title }).getByRole("checkbox").check();
  await press(page, "Publish");
  await submit(page, {}, "Publish");
  await see(page, "1 draft was published.");
  assert.equal((await read(admin, id)).body, "It costs nothing.");
});
