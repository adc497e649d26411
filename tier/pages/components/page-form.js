// A long form on a page of its own. Its buttons stay in view, and leaving it with unsaved changes asks first.

import { form, readOnlyDuring } from "../lib/dialog.js";
import { focus, h } from "../lib/dom.js";
import { fields } from "../lib/form.js";
import { addStyles } from "../lib/styles.js";
import { t } from "../lib/text.js";
import { attempt, button, toast } from "../lib/ui.js";
import { postponeReload } from "../shell/postponed-reload.js";
import { listAddress, showHeading } from "./item-page.js";
import { guardLeaving, leaveForm } from "./leave-guard.js";
import { searchable } from "./searchable-choices.js";

await addStyles("admin/page-form");

/** A heading between the fields of a form. It has no value. @param {TextKey} title @param {Field["when"]} [when] @returns {Field} */
export const formHeading = (title, when) => ({
  name: title,
  label: t(title),
  when,
  control: ({ label }) => ({ element: h("h2", {}, label), read() {} }),
});

/**
 * @param {HTMLElement} element gets the form
 * @param {import("../lib/dialog.js").Question} question
 * @param {object} options
 * @param {(values: Json) => unknown} options.onSaved usually leads to another page
 * @param {string} [options.cancelAddress] without it, the form has no Cancel button and does not take the focus
 */
export function showForm(element, question, { onSaved, cancelAddress }) {
  const { fields: list = [], values, text, verb, more } = question;
  const controls = fields(list.map(searchable), values);
  const storedFields = list.filter(({ onlyUnfolds }) => !onlyUnfolds);
  const stateOf = (/** @type {Json} */ typed) => JSON.stringify(storedFields.map(({ name }) => typed[name]));
  let savedState = stateOf(controls.read());
  let lastSave = Promise.resolve();

  async function save() {
    const typed = controls.read();
    await readOnlyDuring(page, () => question.action(typed));
    savedState = stateOf(typed);
    await attempt(() => onSaved(typed));
  }

  function action() {
    // A change of the user's own desk or rights reloads the page.
    const allowReload = postponeReload();
    lastSave = save().finally(allowReload);
    return lastSave;
  }

  const cancel = cancelAddress && button(t("cancel"), () => leaveForm(cancelAddress));
  const page = form({ verb, action }, [more, cancel]);
  page.classList.add("page-form");
  page.prepend(h("div", "card stack", text && h("p", "introduction", text), controls.element));
  element.append(page);
  if (cancelAddress) focus(page.querySelector(":is(input, select, textarea):enabled"));
  const hasChanges = () => stateOf(controls.read()) !== savedState;
  guardLeaving(page, hasChanges, () => lastSave);
  return { element: page, read: controls.read };
}

/** Confirms a save, and goes back unless the user has left already. @param {HTMLElement} element @param {string} back */
export function returnAfterSave(element, back, message = t("saved")) {
  toast(message);
  if (element.isConnected) leaveForm(back);
}

/**
 * The whole page of an item that has one form. Save and Cancel both lead back to the section's list.
 * @param {HTMLElement} element @param {string} section @param {string} title
 * @param {import("../lib/dialog.js").Question} question
 */
export function showItemForm(element, section, title, question) {
  const back = listAddress(section);
  showHeading(element, title, back);
  showForm(element, question, { onSaved: () => returnAfterSave(element, back), cancelAddress: back });
}
