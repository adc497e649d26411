// The writers' list of all articles, with what needs their attention.

import { itemLink, NEW } from "../../components/item-page.js";
import { listing } from "../../components/paged-table.js";
import { languageName } from "../../flows/languages/names.js";
import { h, patch } from "../../lib/dom.js";
import { moment, number, t, word } from "../../lib/text.js";
import { attempt, button, empty } from "../../lib/ui.js";
import { call, navigate, url } from "../../shell/session.js";
import { articleAddress, editorAddress, keepListState, listStateInAddress } from "./addresses.js";
import { bulkActions } from "./bulk-actions.js";
import { articleFilters } from "./filters.js";
import { audienceTag, categoryName, reviewDate, stateTags, today } from "./labels.js";
import { mayPublish } from "./rights.js";

/** @typedef {Api.ListedArticle & {id: string, name: string, shown: Api.ArticleLanguage}} Row */

const NEEDS_ATTENTION = /** @type {const} */ (["in_review", "changes_requested", "review_due", "outdated"]);

const loadOverview = () => call("knowledge/articles/overview", { today: today() });

/** @param {Row} row */
const addressOf = ({ article, shown }) => articleAddress(article.id, shown.language);

/** A row shows the translation that fits the filter. @param {Api.ListedArticle} listed @param {Api.ArticleFilter} filter @returns {Row} */
function toRow(listed, { language, state }) {
  /** @param {Api.ArticleLanguage} one */
  function fits(one) {
    if (language) return one.language === language;
    if (state === "published") return one.published_version !== null;
    return state === "outdated" ? one.is_outdated : one.state === state;
  }
  const shown = listed.languages.find(fits) ?? listed.languages[0];
  return { ...listed, id: listed.article.slug, name: shown.title, shown };
}

/** @param {Api.ArticleLanguage} translation */
function languageTag({ language, state, is_outdated }) {
  const title = `${languageName(language)}: ${word("library_state", is_outdated ? "outdated" : state)}`;
  const look = state === "published" ? "good" : "";
  return h("span", { class: `tag ${is_outdated ? "warm" : look}`, title }, language.toUpperCase());
}

/** @param {Api.ArticleCategory[]} categories @returns {import("../../components/paged-table.js").Column<Row>[]} */
const columns = (categories) => [
  { label: t("title"), cell: (row) => itemLink(addressOf(row), row.name) },
  { label: t("library_category"), cell: ({ article }) => categoryName(categories, article.settings.category) },
  { label: t("library_state"), cell: ({ shown }) => h("span", "tags", stateTags(shown)), look: "one-line" },
  { label: t("library_audience"), cell: ({ article }) => audienceTag(article.settings.audience), look: "one-line" },
  { label: t("library_languages"), cell: (row) => h("span", "tags", row.languages.map(languageTag)), look: "one-line" },
  {
    label: t("library_review_date"),
    cell: ({ article }) => reviewDate(article.settings.review_date),
    look: "one-line",
  },
  { label: t("library_edited"), cell: ({ article }) => moment(article.updated_at), look: "one-line" },
];

const mainButtons = () => [
  mayPublish() && h("a", { class: "button", href: url("/knowledge/articles/categories") }, t("library_categories")),
  h("a", { class: "button", href: url("/knowledge/import") }, t("import")),
  button(t("library_new"), () => navigate(url(`/knowledge/articles/${NEW}`)), { icon: "plus", look: "primary" }),
];

/** @param {Api.OversizedArticle[]} articles */
function oversizedNotice(articles) {
  const links = articles.map(({ id, language, title }) => h("a", { href: editorAddress(id, language) }, title));
  return links.length ? [h("p", "notice", t("library_oversized"), links)] : [];
}

/** @param {HTMLElement} element @param {AbortSignal} signal */
export async function showList(element, signal) {
  const overview = await loadOverview();
  if (signal.aborted) return;
  if (!overview.article_counts.length) {
    const start = [h("p", {}, t("library_none_text")), h("div", "article-buttons", mainButtons())];
    return element.append(h("div", "card padded", empty("book", t("library_none"), start)));
  }

  const { categories } = overview;
  const filters = articleFilters(overview);
  const attention = h("div", { class: "article-buttons grow", tabindex: -1 }, shortcuts(overview));

  /** @type {import("../../components/paged-table.js").Kind<Row>} */
  const kind = {
    title: t("knowledge_tab.articles"),
    columns: columns(categories),
    async find({ search, page }) {
      keepListState({ search, page, ...filters.values() });
      const filter = filters.request(search);
      const found = await call("knowledge/articles", { filter, page });
      return { ...found, rows: found.rows.map((listed) => toRow(listed, filter)) };
    },
    findIds: async ({ search }) => (await call("knowledge/articles/slugs", filters.request(search))).slugs,
    open: (row) => navigate(addressOf(row)),
    inBulk: (slugs) => bulkActions({ slugs, language: filters.values().language, categories, reload }),
    isFiltered: () => Object.values(filters.values()).some(Boolean),
  };
  const list = listing(kind, listStateInAddress());
  list.element.classList.add("article-list");

  async function reload() {
    await list.settle();
    patch(attention, shortcuts(await loadOverview()));
  }

  /** @param {string} state */
  function showOnly(state) {
    for (const control of [list.search, ...Object.values(filters.selects)]) control.value = "";
    filters.selects.state.value = state;
    return list.narrow({ search: "" });
  }

  /** @param {Api.ArticleOverview} counts @returns {HTMLElement[]} */
  function shortcuts(counts) {
    return NEEDS_ATTENTION.filter((state) => counts[state]).map((state) =>
      button(`${word("library_state", state)}: ${number(counts[state])}`, () => showOnly(state), { look: "attention" }),
    );
  }

  for (const select of Object.values(filters.selects)) select.onchange = () => attempt(list.narrow);
  await list.refresh();
  element.append(
    ...oversizedNotice(overview.oversized),
    h("div", "article-buttons", attention, mainButtons()),
    h("div", "article-filters", list.search, Object.values(filters.selects)),
    list.element,
  );
}
