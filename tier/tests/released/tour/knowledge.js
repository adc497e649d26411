// The tour's part about articles, the help centre, and the help that a language model gives at the desk.

import { chatWith, newBot } from "../../harness/bots/bots.js";
import { chatVisitor } from "../../harness/flows.js";
import { PNG } from "../../knowledge/library.js";
import { embeddingsSettled, startModelServer, useModel } from "../../knowledge/model-server.js";

export const QUESTION = "How long does a refund take?";
const REFUNDS = { language: "en", title: "Refunds", body: "A refund takes 5 days. It goes back to your card." };
const IN_SPANISH = { language: "es", title: "Reembolsos", body: "Un reembolso tarda 5 días." };

async function writeArticles({ admin, kept }) {
  const call = (name, input) => admin.call(`knowledge/${name}`, input);
  const { id: category } = await call("categories/save", { name: "Orders", translations: { es: "Pedidos" } });
  await call("categories/save", { name: "Spare" });
  await call("categories/delete", { slug: "spare" });

  const created = await call("articles/create", { settings: { category, audience: "public" }, text: REFUNDS });
  const { id, slug } = created;
  await call("articles/submit", created);
  await call("articles/request-changes", { ...created, comment: "Add a picture" });
  await call("articles/publish", created);
  const picture = (await call("articles/add-picture", { slug, content: PNG })).id;
  const body = `${REFUNDS.body}\n\n![A card](picture:${picture})`;
  await call("articles/preview", { id, body });
  const translated = await call("articles/save", { slug, text: IN_SPANISH, edit_number: 0 });
  await call("articles/publish", translated);
  const { edit_number } = (await call("articles/get", { id, language: "en" })).translation;
  await call("articles/publish", await call("articles/save", { slug, text: { ...REFUNDS, body }, edit_number }));
  await call("articles/mark-up-to-date", translated);
  await call("articles/version", { id, language: "en", version: 1 });
  await call("articles/change", { slugs: [slug], review_date: "2099-01-01" });
  await admin.get(`/api/article-pictures/${id}/${picture}`);

  const internal = { language: "en", title: "Exceptions", body: "Ask a lead before you waive a fee." };
  const draft = await call("articles/create", { settings: { audience: "staff" }, text: internal });
  await call("articles/submit", draft);
  Object.assign(kept, { article: { id, picture }, articleInReview: draft });
}

async function importAndDelete({ admin }) {
  const call = (name, input) => admin.call(`knowledge/${name}`, input);
  const text = "---\naudience: staff\n---\n# Parking\nPark behind the shop.";
  const files = [{ name: "parking.md", size_bytes: text.length }];
  const { articles } = await call("import/read", { files, content: btoa(text), language: "en" });
  for (const step of ["preview", "add"]) await call(`import/${step}`, { articles, options: { publishes: false } });

  const { slugs } = await call("articles/slugs", { search: "parking" });
  const [slug] = slugs;
  await call("articles/publish-many", { slugs, language: "en" });
  await call("articles/unpublish", { slug, language: "en" });
  await call("articles/unpublish-many", { slugs, language: "en" });
  await call("articles/save", { slug, text: { language: "es", title: "Aparcar", body: "Detrás." }, edit_number: 0 });
  await call("articles/remove-language", { slug, language: "es" });
  await call("articles/delete", { slugs });
}

async function helpCentre({ web, firm, admin, http, facts, kept }) {
  const { id } = kept.article;
  const chat = await firm.chat();
  const settings = { is_on: true, address: "shop", name: "Help", language: "en", suggests_in_chat: true };
  await admin.call("knowledge/help-centre/save", { ...settings, chat: chat.touchpoint });
  await admin.call("knowledge/help-centre");
  const get = (path) => http.get(`/help/shop/api/${path}`);
  const [category] = (await get("categories?language=en")).categories;
  await get(`categories/${category.id}?page=1`);
  const { url } = await get(`articles/${id}?language=en`);
  await get("search?q=refund");
  await get("search?q=gift+vouchers");
  await http.post("/help/shop/api/suggestions", { question: QUESTION, language: "en" });
  await http.post(`/help/shop/api/articles/${id}/rating`, { is_helpful: true });
  for (const path of [
    "/help/shop/en",
    new URL(url).pathname,
    "/help/shop/en/search?q=refund",
    "/help/shop/sitemap.xml",
  ])
    facts.add(`GET ${path} ${(await fetch(web + path)).status}`);

  const headers = { authorization: `Bearer ${(await chat.visitor()).ticket}` };
  await http.post(`/chat/${chat.public_key}/articles`, { question: QUESTION, language: "en" }, headers);
}

async function modelSettings({ admin }, model) {
  const call = (name, input) => admin.call(`knowledge/settings/${name}`, input);
  const server = { address: model.address, model: "small", time_limit_s: 60 };
  const masking = { kinds: ["email"], patterns: ["ORD-##"] };
  const { revision, settings } = await call("get");
  const keys = { language_model: "model-key" };
  await call("save", { revision, settings: { ...settings, language_model: server, masking }, keys });
  await call("test", { kind: "language_model", server });
  await call("mask", { rules: masking, text: "ORD-12 of eva@example.com" });
  await call("progress");
}

async function helpAtDesk(trip, model) {
  const { firm, ana, kept } = trip;
  const call = (name, input) => ana.call(`knowledge/desk/${name}`, input);
  const texts = [{ text: "Your refund will not take long." }];
  await firm.admin.call("templates/save", { template: { name: "Refund sent", texts } });
  await (await firm.app({}, firm.offered)).begin("Rita", QUESTION);
  const work = await trip.assigned();
  const { id, id: conversation } = work;
  const { number } = await trip.message(work, ({ text }) => text === QUESTION);

  model.reply = () => "A refund takes 5 days [1].";
  await call("suggest", { question: QUESTION, channel: "chat" });
  await call("search", { text: "refund" });
  await call("use-article", { id: kept.article.id, language: "en" });
  await call("draft", { id });
  await call("draft-outcome", { outcome: "taken" });
  model.reply = () => "It will not take long.";
  await call("change-tone", { conversation, text: "Wait a little.", tone: "friendly" });
  await call("languages", { id });
  await call("summarise", { conversation, language: "en" });
  model.reply = () => "¿Cuánto tarda un reembolso?";
  await call("translate-reply", { conversation, text: "How long does it take?", language: "es" });
  await call("translate-message", { conversation, number, language: "es" });
  await call("translations", { id });
  await trip.end(work);
}

async function insights({ admin, kept }) {
  const call = (name, input) => admin.call(`knowledge/${name}`, input);
  const { id } = kept.article;
  await call("articles", { filter: { state: "published" } });
  await call("articles/overview", { today: "2099-01-02" });
  await call("published", { language: "en" });
  await call("published/categories");
  await call("published/get", { id, language: "en" });

  const hasVouchers = ({ examples }) => examples.includes("gift vouchers");
  await admin.settled("knowledge/missing", {}, ({ groups }) => groups.some(hasVouchers));
  const { fingerprints } = (await call("missing")).groups.find(hasVouchers);
  for (const verb of ["dismiss", "restore"]) await call(`missing/${verb}`, { fingerprints });
  await call("replay", { id, ...REFUNDS, body: "A refund takes 7 days.", audience: "public" });
  // The counts are written in the order of their events, and the translations came last.
  const hasTranslations = ({ purpose, counts }) => purpose === "translation" && counts.model_requests === 2;
  await admin.settled("knowledge/measures", {}, ({ model_uses }) => model_uses.some(hasTranslations));
  await call("measures", { span: "last_7_days" });
  await call("measures/export", { period: { span: "last_7_days" }, table: "articles", separator: "comma" });
}

/** A recorded store leaves this part out, because it would go on asking the recorded server for embeddings. */
export async function modelAnswers({ firm, admin }) {
  const model = await startModelServer();
  model.reply = () => "A refund takes 5 days [1].";
  await useModel(firm.admin, model, { embeddings: true });
  await embeddingsSettled(firm.admin);
  await admin.call("knowledge/settings/progress");
  const visitor = await chatVisitor(await chatWith(firm, await newBot(firm, { articles: "write" })));
  await visitor.ask(QUESTION);
}

export async function knowledge(trip) {
  const model = await startModelServer();
  for (const part of [writeArticles, importAndDelete, helpCentre, modelSettings, helpAtDesk, insights])
    await part(trip, model);
}
