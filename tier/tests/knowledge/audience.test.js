// After any sequence of changes, every path gives customers the published public articles, and nothing else.
// SEED chooses the sequence, and STEPS its length.

import assert from "node:assert/strict";
import { it } from "node:test";
import { seeded } from "../harness/automations/mock-service.js";
import { newBot } from "../harness/bots/bots.js";
import { company, post } from "../harness/company.js";
import { LOOPBACK } from "../harness/messaging/mock-provider.js";
import { sharedAccount } from "../harness/shared-account.js";
import { publish } from "./library.js";
import { startModelServer, useModel } from "./model-server.js";
import { LANGUAGES, marksIn, publicTexts, randomLibrary } from "./random-library.js";

const SEED = Number(process.env.SEED ?? 71);
const STEPS = Number(process.env.STEPS ?? 20);

const account = sharedAccount({ args: [...LOOPBACK, "--web-proxies", "127.0.0.1"] });

/** A visitor with its own rate limits. It carries an administrator's cookie, which must make no difference. */
async function newCustomer(chat, number) {
  const headers = { "x-forwarded-for": `10.0.${number >> 8}.${number & 255}`, cookie: account.cookie };
  const site = `${account.web}/help/bank`;
  return {
    widget: await chat.visitor(undefined, headers),
    get: async (path) => (await fetch(`${site}/${path}`, { headers })).text(),
    post: (path, input) => post(`${site}/${path}`, input, headers),
    async rate(path) {
      const options = { method: "POST", body: "helpful=yes", headers, redirect: "manual" };
      const response = await fetch(`${site}/${path}`, options);
      return [response.headers.get("location"), await response.text()];
    },
  };
}

/** Gives the assertion that a response has all the wanted marks, and no mark that is hidden. */
function checkOf({ articles }) {
  const marksOf = (article) => publicTexts(article).flatMap(({ mark }) => [mark, article.category.mark]);
  const allowed = articles.flatMap(marksOf);
  return (path, response, wanted = []) => {
    const shown = JSON.stringify(response);
    const found = marksIn(shown);
    for (const mark of found) assert.ok(allowed.includes(mark), `${path} reveals ${mark}: ${shown}`);
    for (const { mark } of wanted) assert.ok(found.includes(mark), `${path} lacks ${mark}: ${shown}`);
  };
}

const textsIn = (language, articles) => articles.flatMap(publicTexts).filter((text) => text.language === language);

async function checkLists({ articles, categories }, customer, language, check) {
  const all = textsIn(language, articles);
  check("the home page", await customer.get(language), all);
  check("the sitemap", await customer.get(`${language}/sitemap.xml`), all);
  const used = articles.filter((article) => publicTexts(article).length).map(({ category }) => category);
  check("the API's categories", await customer.get(`api/categories?language=${language}`), used);
  for (const { id } of categories) {
    const own = articles.filter(({ category }) => category.id === id);
    const wanted = textsIn(language, own);
    check("a category", await customer.get(`${language}/categories/${id}`), wanted);
    check("the API's category", await customer.get(`api/categories/${id}?language=${language}`), wanted);
  }
}

async function checkArticle(article, customer, language, check) {
  const { id, topic: question } = article;
  const wanted = textsIn(language, [article]);
  check("an article", await customer.get(`${language}/articles/${id}`), wanted);
  check("a rating", await customer.rate(`${language}/articles/${id}`), wanted);
  check("the search", await customer.get(`${language}/search?q=${question}`), wanted);
  check("the API's article", await customer.get(`api/articles/${id}?language=${language}`), wanted);
  check("the API's search", await customer.get(`api/search?q=${question}&language=${language}`), wanted);
  check("the API's suggestions", await customer.post("api/suggestions", { question, language }), wanted);
  check("the widget", await customer.widget.call("articles", { question, language }), wanted);
}

async function checkPictures({ articles, pictures }, customer, check) {
  for (const { id, article } of pictures) {
    const wanted = publicTexts(article).filter(({ picture }) => picture === id);
    check("a picture", await customer.get(`pictures/${article.id}/${id}`), wanted);
  }
  for (const article of articles) {
    for (const { foreignPicture } of publicTexts(article)) {
      check("another article's picture", await customer.get(`pictures/${article.id}/${foreignPicture}`));
    }
  }
}

async function checkBots(article, { quoting, writing, model }, check) {
  const texts = publicTexts(article);
  const responses = {
    "a quoting bot": await quoting.ask(article.topic),
    "a writing bot": await writing.ask(article.topic),
    "the model's prompt": model.requests.splice(0),
  };
  for (const [path, response] of Object.entries(responses)) {
    // These questions name no language, so either text will do.
    const chosen = texts.find(({ mark }) => JSON.stringify(response).includes(mark));
    check(path, response, chosen ? [chosen] : texts);
  }
  for (const language of LANGUAGES) {
    const response = await quoting.ask(article.topic, { payload: `article:${article.id}:${language}` });
    check("a bot's button", response, textsIn(language, [article]));
  }
}

it("gives customers all published public articles, and no other text, by every path", async (t) => {
  t.diagnostic(`seed ${SEED}`);
  const [firm, neighbour] = [await company(account), await company(account)];
  await publish(neighbour.admin, { title: "mortgage refinancing zq0x", body: "Another workspace has zq0x." });
  await firm.admin.call("knowledge/help-centre/save", { is_on: true, address: "bank" });
  const chat = await firm.chat();
  const model = await startModelServer();
  t.after(() => model.close());
  await useModel(firm.admin, model);
  model.reply = (prompt) => `Ask us with the code ${marksIn(JSON.stringify(prompt)).join(" ")} [1].`;
  const quoting = await newBot(firm, { articles: "quote" });
  const writing = await newBot(firm, { articles: "write" });
  const library = await randomLibrary(firm.admin, seeded(SEED));

  let customerCount = 0;
  const nextCustomer = () => newCustomer(chat, ++customerCount);
  async function checkAllPaths() {
    const check = checkOf(library);
    const browsing = await nextCustomer();
    for (const language of LANGUAGES) await checkLists(library, browsing, language, check);
    await checkPictures(library, browsing, check);
    for (const article of library.articles) {
      const asking = await nextCustomer();
      for (const language of LANGUAGES) await checkArticle(article, asking, language, check);
      await checkBots(article, { quoting, writing, model }, check);
    }
  }

  await checkAllPaths();
  const changes = [];
  while (changes.length < STEPS) {
    changes.push(await library.change());
    await checkAllPaths().catch((cause) => {
      throw new Error(`with SEED=${SEED}, after: ${changes.join(", ")}`, { cause });
    });
  }
});
