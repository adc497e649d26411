// Changes a library at random, and keeps a model of what customers may see of it.
//
// Each text and category has a mark that occurs nowhere else, so any response shows which of them it came from.

import { addPicture, PNG, saveDraft, setAudience, unpublish } from "./library.js";

const TOPICS = ["mortgage refinancing", "overdraft protection", "cheque deposits", "travel insurance"];
export const LANGUAGES = ["en", "es"];

export const marksIn = (text) => [...new Set(text.match(/zq\d+x/g))].sort();

/** The texts of an article that customers may read. */
export const publicTexts = ({ audience, published }) => (audience === "public" ? [...published.values()] : []);

export async function randomLibrary(admin, random) {
  const pick = (list) => list[Math.floor(random() * list.length)];
  let markCount = 0;
  const newMark = () => `zq${++markCount}x`;
  const categories = [];
  const existing = [];
  /** These include the deleted ones. */
  const articles = [];
  const pictures = [];

  /** The text also links to another article, and tries to show another article's picture. */
  async function draft(article, language) {
    const mark = newMark();
    const content = Buffer.concat([Buffer.from(PNG, "base64"), Buffer.from(mark)]);
    const picture = await addPicture(admin, article.id, content.toString("base64"));
    const foreignPicture = pick(pictures.filter((one) => one.article !== article))?.id ?? "none";
    pictures.push({ id: picture, article });
    const body = [
      `Ask us for ${article.topic} with the code ${mark}.`,
      `![](picture:${picture}) ![](picture:${foreignPicture}) [More](article:${pick(articles).slug})`,
    ].join("\n\n");
    const saved = await saveDraft(admin, { id: article.id, language, title: `${article.topic} ${mark}`, body });
    return { mark, language, picture, foreignPicture, saved };
  }

  async function publish(article, language) {
    const text = await draft(article, language);
    await admin.call("knowledge/articles/publish", text.saved);
    article.published.set(language, text);
  }

  /** The first draft is never published, but its title stays in the article's slug. */
  async function create(topic, audience) {
    const category = pick(categories);
    const first = { title: `${topic} ${newMark()}`, body: topic, audience, category: category.id };
    const { id, slug } = await saveDraft(admin, first);
    const article = { id, slug, topic, audience, category, published: new Map() };
    articles.push(article);
    existing.push(article);
    await publish(article, pick(LANGUAGES));
  }

  const changes = {
    draft,
    publish,
    submit: async (article, language) =>
      admin.call("knowledge/articles/submit", (await draft(article, language)).saved),
    async unpublish(article) {
      const language = pick([...article.published.keys()]);
      if (article.published.delete(language)) await unpublish(admin, article.id, language);
    },
    async switchAudience(article) {
      article.audience = article.audience === "public" ? "staff" : "public";
      await setAudience(admin, article.id, article.audience);
    },
    async move(article) {
      article.category = pick(categories);
      await admin.call("knowledge/articles/change", { slugs: [article.slug], category: article.category.id });
    },
    async replace(article) {
      await admin.call("knowledge/articles/delete", { slugs: [article.slug] });
      article.published.clear();
      existing.splice(existing.indexOf(article), 1);
      await create(article.topic, pick(["public", "staff"]));
    },
  };

  for (const mark of [newMark(), newMark(), newMark()]) {
    categories.push({ mark, ...(await admin.call("knowledge/categories/save", { name: mark })) });
  }
  for (const [position, topic] of TOPICS.entries()) await create(topic, position % 2 ? "staff" : "public");

  /** Each round has every kind of change, in a random order. */
  let round = [];
  async function change() {
    if (!round.length) round = [...Object.keys(changes), "publish", "switchAudience", "switchAudience"];
    const [name] = round.splice(Math.floor(random() * round.length), 1);
    const article = pick(existing);
    await changes[name](article, pick(LANGUAGES));
    return `${name} ${article.id}`;
  }
  return { articles, categories, pictures, change };
}
