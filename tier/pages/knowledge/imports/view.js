// The page that previews and imports files of articles.

import { itemHeading } from "../../components/item-page.js";
import { h } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { choices, language, number, t } from "../../lib/text.js";
import { button, explain } from "../../lib/ui.js";
import { hasAny } from "../../shell/rights.js";
import { url } from "../../shell/session.js";
import { languageChoices } from "../articles/labels.js";
import { isChange, rowsOf, rowsTable, totals } from "./report.js";
import { readFiles, sendArticles } from "./requests.js";

/** @typedef {import("./requests.js").Contents} Contents */

function optionFields() {
  const when = () => hasAny("knowledge.publish");
  const audiences = choices("article_import_audience", ["staff", "public"]);
  const list = [
    field("article_import_language", {
      name: "language",
      type: "select",
      choices: languageChoices([language]),
      hint: t("article_import_language_hint"),
    }),
    field("article_import_audience", {
      name: "audience",
      type: "select",
      choices: audiences,
      hint: t("article_import_audience_hint"),
      when,
    }),
    field("article_import_publishes", {
      name: "publishes",
      type: "checkbox",
      hint: t("article_import_publishes_hint"),
      when,
    }),
    field("article_import_overwrites", {
      name: "overwrites",
      type: "checkbox",
      hint: t("article_import_overwrites_hint"),
    }),
  ];
  return fields(list, { language });
}

/** @param {string} label @param {boolean} isFolder @param {(files: File[]) => void} onChosen */
function chooser(label, isFolder, onChosen) {
  const input = h("input", { type: "file", multiple: true, hidden: true });
  input.webkitdirectory = isFolder;
  input.onchange = () => {
    onChosen([...(input.files ?? [])]);
    // The same files may be chosen again after they were corrected.
    input.value = "";
  };
  return [button(label, () => input.click()), input];
}

/** @type {View} */
export async function view(element, _steps, leaving) {
  /** @type {File[]} */
  let files = [];
  let previewing = new AbortController();
  const form = optionFields();
  const status = h("p", { class: "muted", role: "status" });
  const report = h("div", { class: "stack", tabindex: -1 });
  const choosers = [
    chooser(t("article_import_files"), false, preview),
    chooser(t("article_import_folder"), true, preview),
  ];
  const controls = h(
    "fieldset",
    "card stack",
    h("p", {}, t("article_import_text")),
    h("div", "bar", choosers, status),
    form.element,
  );
  form.element.addEventListener("change", () => preview(files));

  /** @param {string} message @param {(HTMLElement | string)[]} content */
  function show(message, ...content) {
    status.textContent = message;
    report.replaceChildren(...content);
  }
  const showError = (/** @type {string} */ text) => show("", h("p", { class: "bad", role: "alert" }, text));

  /** @param {TextKey} text @param {Contents} contents */
  const progress =
    (text, { articles }) =>
    (/** @type {number} */ done) =>
      show(t(text, { done: number(done), total: number(articles.length) }));

  /** @param {File[]} chosen */
  async function preview(chosen) {
    if (chosen.length === 0) return;
    files = chosen;
    previewing.abort();
    previewing = new AbortController();
    const signal = AbortSignal.any([leaving, previewing.signal]);
    const { language, audience, publishes, overwrites } = form.read();
    const options = { is_public: audience === "public", publishes, overwrites };
    show(t("article_import_reading"));
    try {
      const contents = await readFiles(files, language);
      const onProgress = progress("article_import_checking", contents);
      const rows = rowsOf(contents, await sendArticles("preview", contents, options, { onProgress, signal }));
      if (!signal.aborted) showPreview(rows, () => add(contents, options));
    } catch (error) {
      if (!signal.aborted) showError(explain(error));
    }
  }

  /** @param {import("./report.js").Row[]} rows @param {() => Promise<void>} start */
  function showPreview(rows, start) {
    const count = rows.filter(isChange).length;
    const forCustomers = rows.filter(
      ({ outcome }) => outcome?.audience === "public" && outcome.published_languages.length > 0,
    );
    const action =
      count > 0
        ? button(t("article_import_start", { count }), start, { look: "primary" })
        : t("article_import_nothing");
    show(
      t("article_import_chosen", { count: files.length }),
      h("div", "bar", h("h2", {}, t("article_import_preview")), totals(rows), action),
      forCustomers.length > 0
        ? h("p", "notice", t("article_import_for_customers", { count: forCustomers.length }))
        : "",
      ...rowsTable(rows, false),
    );
  }

  /** @param {Contents} contents @param {Api.ArticleImportOptions} options */
  async function add(contents, options) {
    controls.disabled = true;
    try {
      const onProgress = progress("article_import_running", contents);
      const rows = rowsOf(contents, await sendArticles("add", contents, options, { onProgress }));
      const back = h("a", { href: url("/knowledge/articles") }, t("article_import_to_list"));
      show("", h("div", "bar", h("h2", {}, t("article_import_done")), totals(rows), back), ...rowsTable(rows, true));
    } catch (error) {
      showError(t("article_import_stopped", { cause: explain(error) }));
    }
    controls.disabled = false;
    report.focus({ preventScroll: true });
  }

  element.append(
    itemHeading(t("article_import_title"), url("/knowledge/articles")),
    h("div", "stack article-import", controls, report),
  );
}
