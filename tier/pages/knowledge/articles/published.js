// The list and the pages of published articles, for staff who do not write any.

import { itemHeading, itemLink } from "../../components/item-page.js";
import { listing } from "../../components/paged-table.js";
import { h } from "../../lib/dom.js";
import { language, moment, t } from "../../lib/text.js";
import { attempt } from "../../lib/ui.js";
import { call, navigate } from "../../shell/session.js";
import { articleAddress, inAddress, keepListState, listAddress, listStateInAddress } from "./addresses.js";
import { audienceTag, categoryChoices, categoryName, selectBox } from "./labels.js";
import { articleContent } from "./reader.js";

/** @typedef {{id: string, name: string, article: Api.PublishedTitle}} Row */

/** @param {HTMLElement} element */
export async function showPublishedList(element) {
  const { categories } = await call("knowledge/published/categories");
  /** @type {Choice[]} */
  const choices = [["", t("library_any_category")], ...categoryChoices(categories)];
  const category = selectBox(t("library_category"), choices, inAddress("category"));

  /** @type {import("../../components/paged-table.js").Kind<Row>} */
  const kind = {
    title: t("knowledge_tab.articles"),
    none: t("library_none_published"),
    columns: [
      { label: t("title"), cell: ({ article }) => itemLink(articleAddress(article.id), article.title) },
      { label: t("library_category"), cell: ({ article }) => categoryName(categories, article.category) },
      { label: t("library_audience"), cell: ({ article }) => audienceTag(article.audience), look: "one-line" },
      { label: t("library_state.published"), cell: ({ article }) => moment(article.published_at), look: "one-line" },
    ],
    async find({ search, page }) {
      // A search covers all categories.
      if (search) category.value = "";
      keepListState({ search, page, category: category.value });
      const request = { search, page, language, category: category.value ? Number(category.value) : null };
      const { rows, total } = await call("knowledge/published", request);
      return { rows: rows.map((article) => ({ id: article.slug, name: article.title, article })), total, page };
    },
    findIds: async () => [],
    open: ({ article }) => navigate(articleAddress(article.id)),
    isFiltered: () => Boolean(category.value),
  };
  const list = listing(kind, listStateInAddress());
  list.element.classList.add("article-list");
  category.onchange = () => {
    list.search.value = "";
    attempt(() => list.narrow({ search: "" }));
  };
  await list.refresh();
  element.append(h("div", "article-filters", list.search, categories.length > 0 && category), list.element);
}

/** @param {HTMLElement} element @param {number} id @param {AbortSignal} signal */
export async function showPublishedArticle(element, id, signal) {
  const read = await call("knowledge/published/get", { id, language: inAddress("language") || language });
  if (signal.aborted) return;
  const content = articleContent(read, (other) => navigate(articleAddress(id, other)));
  element.append(
    itemHeading(read.article.title, listAddress()),
    h("article", "card padded stack article-alone", content),
  );
}
