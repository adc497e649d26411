// Imports files as the page does, and loads the 698 articles of an invented bank from CENTRALITA_DATA.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const BANK = join(process.env.CENTRALITA_DATA ?? "/nowhere", "knowledge/bank-articles.jsonl");
export const needsBank = { skip: !existsSync(BANK) && "CENTRALITA_DATA lacks the bank's articles" };

const BATCH = 25;

/** `files` and `pictures` have contents by name. Gives each article's outcome, or `{skipped}` with a refusal's code. */
export async function importFiles(user, files, { step = "add", pictures = {}, ...options } = {}) {
  const listed = (all) =>
    Object.entries(all).map(([name, content]) => ({ name, size_bytes: Buffer.byteLength(content) }));
  const joined = (all) => Buffer.concat(Object.values(all).map((content) => Buffer.from(content))).toString("base64");
  const request = {
    files: listed(files),
    content: joined(files),
    picture_names: Object.keys(pictures),
    language: "en",
  };
  const { articles } = await user.call("knowledge/import/read", request);
  const outcomes = [];
  while (articles.length > 0) {
    const batch = {
      articles: articles.splice(0, BATCH),
      pictures: listed(pictures),
      content: joined(pictures),
      options,
    };
    const { results } = await user.call(`knowledge/import/${step}`, batch);
    outcomes.push(...results.map(({ outcome, skipped }) => outcome ?? { skipped: skipped.code }));
  }
  return outcomes;
}

/** An id starts with the kind of product, as in `doc_credit_cards_gold_001`. */
function categoryOf(id) {
  const name = id.match(/^doc_(.*?(accounts|cards|pay_later|_pay(?!_later)|support|subscriptions))/)?.[1] ?? "other";
  return name[0].toUpperCase() + name.slice(1).replaceAll("_", " ");
}

/** Publishes the articles in categories, with the internal ones for staff. Gives `{id, title, text, audience}` of each. */
export async function loadBank(admin) {
  const lines = readFileSync(BANK, "utf8").trim().split("\n");
  const articles = lines.map((line) => JSON.parse(line));
  for (const article of articles) {
    article.category = categoryOf(article.id);
    article.audience = article.title.match(/^Internal|\(Internal\)/) ? "staff" : "public";
  }
  const outcomes = await importFiles(admin, { "bank.json": JSON.stringify(articles) }, { publishes: true });
  return articles.map((article, place) => ({ ...article, id: outcomes[place].id }));
}
