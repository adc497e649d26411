// The page of categories, with their names in each language.

import { itemHeading, itemLink } from "../../components/item-page.js";
import { languageName } from "../../flows/languages/names.js";
import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { number, t } from "../../lib/text.js";
import { button, iconButton, table } from "../../lib/ui.js";
import { askToDelete } from "../../references/deletion.js";
import { call, url } from "../../shell/session.js";
import { listAddress } from "./addresses.js";
import { mayPublish } from "./rights.js";

/** @type {Api.ArticleCategory} */
const NEW_CATEGORY = { id: 0, slug: "", position: 0, name: "", translations: {} };

/** @param {Api.ArticleCategory} category @param {string[]} usedLanguages @param {() => Promise<void>} reload */
function edit(category, usedLanguages, reload) {
  const languages = new Set([
    ...(usedLanguages.length > 1 ? usedLanguages : []),
    ...Object.keys(category.translations),
  ]);
  /** @param {string} code @returns {Field} */
  const nameIn = (code) => ({ name: code, label: t("library_name_in", { language: languageName(code) }) });
  return ask(category.name || t("library_new_category"), {
    fields: [
      field("name", { required: true, hint: languages.size ? t("library_name_hint") : undefined }),
      ...[...languages].map(nameIn),
      { name: "position", label: t("library_position"), type: "number", min: 1, hint: t("library_position_hint") },
    ],
    values: { ...category.translations, name: category.name, position: category.position || null },
    async action({ name, position, ...translations }) {
      await call("knowledge/categories/save", {
        id: category.id,
        name,
        position: position ?? 0,
        translations,
        original: category.id ? category : undefined,
      });
      await reload();
    },
  });
}

/** @param {Api.ArticleCategory} category @param {() => Promise<void>} reload */
const remove = ({ id, slug, name }, reload) =>
  askToDelete([{ kind: "article_category", id: String(id) }], {
    text: t("library_delete_category", { name }),
    action: () => call("knowledge/categories/delete", { slug }).then(reload),
  });

/** @param {Api.ArticleOverview} overview @param {() => Promise<void>} reload */
function content({ categories, article_counts, languages }, reload) {
  const counts = new Map(article_counts);
  const rows = categories.map((category) => ({ id: String(category.id), category }));
  const add = button(t("library_new_category"), () => edit(NEW_CATEGORY, languages, reload), {
    icon: "plus",
    look: "primary",
  });
  /** @param {Api.ArticleCategory} category */
  const controls = (category) => [
    iconButton("edit", t("edit"), () => edit(category, languages, reload)),
    iconButton("bin", t("delete"), () => remove(category, reload)),
  ];
  return [
    itemHeading(t("library_categories"), listAddress(), mayPublish() && add),
    table(t("library_categories"), rows, [
      [t("name"), ({ id, category }) => itemLink(url("/knowledge/articles", { category: id }), category.name)],
      [t("library_translations"), ({ category }) => Object.values(category.translations).join(", ")],
      [t("knowledge_tab.articles"), ({ category }) => number(counts.get(category.id) ?? 0)],
      [t("library_position"), ({ category }) => category.position || "–"],
      [t("actions"), ({ category }) => mayPublish() && controls(category), "controls"],
    ]),
  ];
}

/** @param {HTMLElement} element @param {AbortSignal} signal */
export async function showCategories(element, signal) {
  const page = h("div", { class: "stack", tabindex: -1 });
  async function reload() {
    patch(page, content(await call("knowledge/articles/overview", {}), reload));
  }
  await reload();
  if (!signal.aborted) element.append(page);
}
