// The editor of one language of an article.

import { itemHeading } from "../../../components/item-page.js";
import { guardLeaving, leaveForm } from "../../../components/leave-guard.js";
import { languageName } from "../../../flows/languages/names.js";
import { readOnlyDuring } from "../../../lib/dialog.js";
import { h } from "../../../lib/dom.js";
import { field, fields } from "../../../lib/form.js";
import { language as ownLanguage, t } from "../../../lib/text.js";
import { attempt, button } from "../../../lib/ui.js";
import { call } from "../../../shell/session.js";
import { articleAddress, editorAddress, inAddress, listAddress } from "../addresses.js";
import { categoryField } from "../fields.js";
import { languageChoices } from "../labels.js";
import { notice, outdatedNotice, reviewNotice } from "../notices.js";
import { Draft } from "./draft.js";
import { previewPane } from "./preview.js";
import { toolbar } from "./toolbar.js";

/**
 * @typedef {object} Start
 * @property {Api.SavedArticleText} stored
 * @property {{title: string, body: string}} text
 * @property {Field[]} choices what is chosen before the first save
 * @property {Api.ArticleToEdit | null} original if a translation is edited
 * @property {Child} notices
 */

/** @returns {Promise<Start>} */
async function startNew() {
  const { categories, languages } = await call("knowledge/articles/overview", {});
  const language = inAddress("language").toLowerCase() || languages[0] || ownLanguage;
  return {
    stored: { id: 0, slug: "", language, edit_number: 0 },
    text: { title: inAddress("title"), body: "" },
    choices: [field("language", { type: "select", choices: languageChoices(languages) }), categoryField(categories)],
    original: null,
    notices: null,
  };
}

/** A new translation starts as a copy of the original, with its pictures and links. @param {number} id @returns {Promise<Start>} */
async function startExisting(id) {
  const wanted = inAddress("language").toLowerCase();
  const loaded = await call("knowledge/articles/get", { id, language: wanted });
  const { article, translation } = loaded;
  const language = wanted || translation.language;
  const exists = language === translation.language;
  return {
    stored: { id, slug: article.slug, language, edit_number: exists ? translation.edit_number : 0 },
    text: translation,
    choices: [],
    original: language === article.original_language ? null : await call("knowledge/articles/get", { id }),
    notices: exists
      ? [reviewNotice(loaded), outdatedNotice(loaded)]
      : notice(t("library_copy_of_original"), null, "calm"),
  };
}

/**
 * @param {Draft} draft
 * @param {{title: HTMLInputElement, area: HTMLTextAreaElement, language: HTMLSelectElement | null}} controls
 */
function backupNotice(draft, { title, area, language }) {
  const backup = draft.findBackup();
  if (!backup) return null;
  function close() {
    element.remove();
    area.focus();
    area.dispatchEvent(new Event("input", { bubbles: true }));
  }
  const recover = () => {
    title.value = backup.title;
    area.value = backup.body;
    if (language && !draft.stored.id) language.value = backup.language;
    // Saving must notice what colleagues have changed since the backup.
    draft.stored.edit_number = backup.edit_number;
    close();
  };
  const element = notice(t("library_backup"), [button(t("library_recover"), recover), button(t("discard"), close)]);
  return element;
}

/** @param {HTMLElement} element @param {number | null} id null for a new article @param {AbortSignal} signal */
export async function showEditor(element, id, signal) {
  const start = await (id === null ? startNew() : startExisting(id));
  if (signal.aborted) return;

  const { language } = start.stored;
  const head = fields([field("title", { required: true }), ...start.choices], { title: start.text.title, language });
  const title = /** @type {HTMLInputElement} */ (head.element.querySelector("input"));
  const placeholder = t("library_body_hint");
  const area = h("textarea", {
    "aria-label": t("text"),
    placeholder,
    lang: language,
    dir: "auto",
    value: start.text.body,
  });
  const status = h("span", { class: "muted", role: "status" });
  const chosenLanguage = () => head.read().language;
  const draft = new Draft(start.stored, () => ({
    text: { language: chosenLanguage(), title: title.value, body: area.value },
    settings: { category: Number(head.read().category) || null, audience: "staff", review_date: "" },
  }));

  const guard = () =>
    guardLeaving(
      page,
      () => draft.hasChanges(),
      () => draft.lastSave,
    );

  function oninput() {
    draft.backUp();
    status.textContent = draft.hasChanges() ? t("library_unsaved") : "";
  }

  async function save() {
    if (!title.reportValidity()) return false;
    const isNew = !draft.stored.id;
    if (!(await draft.save()) || signal.aborted) return false;
    status.textContent = draft.hasChanges() ? t("library_unsaved") : t("library_saved");
    if (isNew) {
      for (const select of head.element.querySelectorAll("select")) select.disabled = true;
      history.replaceState(null, "", editorAddress(draft.stored.id, draft.stored.language));
      guard();
    }
    return true;
  }

  async function saveAndClose() {
    if (!title.reportValidity()) return;
    await readOnlyDuring(page, async () => {
      if (await save()) leaveForm(articleAddress(draft.stored.id, draft.stored.language));
    });
  }

  async function slug() {
    if (!draft.stored.id && !(await save())) throw new Error(t("library_title_first"));
    return draft.stored.slug;
  }

  /** @param {KeyboardEvent} event */
  function onkeydown(event) {
    if (event.key !== "s" || !(event.ctrlKey || event.metaKey) || event.altKey) return;
    event.preventDefault();
    attempt(save);
  }

  const buttons = [
    button(t("library_save"), save),
    button(t("library_save_and_close"), saveAndClose, { look: "primary" }),
  ];
  const heading = itemHeading(
    id ? t("library_edit_in", { language: languageName(language) }) : t("library_new"),
    id ? articleAddress(id, language) : listAddress(),
    h("div", "article-buttons", status, buttons),
  );
  const panes = [
    h("div", "card", toolbar({ area, language: chosenLanguage, slug }), area),
    previewPane(area, () => ({ id: draft.stored.id, language: chosenLanguage() }), start.original),
  ];
  /** @type {HTMLElement} */
  const page = h(
    "div",
    { class: "stack article-page article-editor", oninput, onkeydown },
    heading,
    backupNotice(draft, { title, area, language: head.element.querySelector("select") }),
    start.notices,
    head.element,
    h("div", "article-panes", panes),
  );
  element.append(page);
  guard();
  // With changes, another screen opens only after the user has chosen to discard them.
  signal.addEventListener("abort", () => draft.hasChanges() && draft.dropBackup());
  area.setSelectionRange(0, 0);
  (title.value ? area : title).focus();
}
