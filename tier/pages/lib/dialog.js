// Modal dialogs: with any content, with a form, with a list to pick from.

import { focus, h } from "./dom.js";
import { fields } from "./form.js";
import { pickList } from "./pick-list.js";
import { t } from "./text.js";
import { button, explain, iconButton, once } from "./ui.js";

const EDITABLE = "input:not([type=search], [readonly]:not([data-saving])), select, textarea, [contenteditable]";

/** What each form held when it was shown or last saved. @type {WeakMap<Element, string>} */
const savedStates = new WeakMap();
/** Reads a form's values, some of which may be in no input. @type {WeakMap<Element, () => Json>} */
const readers = new WeakMap();

/** @param {Element} control */
function contentOf(control) {
  if (control instanceof HTMLInputElement && ["checkbox", "radio"].includes(control.type))
    return control.checked && (control.labels?.[0]?.textContent ?? control.value);
  return "value" in control ? control.value : control.textContent;
}

/** A search among checkboxes is not a change, so empty controls are left out, and so are a chooser's. @param {Element} form */
function contentsOf(form) {
  const controls = [...form.querySelectorAll(EDITABLE)].filter((control) => !control.closest(".chooser"));
  return controls.map(contentOf).filter(Boolean);
}

/** @param {Element} form */
const stateOf = (form) => JSON.stringify(readers.get(form)?.() ?? contentsOf(form));

/** For a form whose inputs alone do not tell whether it has changed. @param {Element} form @param {() => Json} read */
export function trackChanges(form, read) {
  readers.set(form, read);
}

/**
 * A form that closes after its save accepts no typing meanwhile, because that text would be lost.
 * @param {Element} form @param {() => unknown} save
 */
export async function readOnlyDuring(form, save) {
  const inputs = form.querySelectorAll(":is(input, textarea):read-write");
  /** @param {boolean} isSaving */
  function mark(isSaving) {
    for (const input of inputs) {
      input.toggleAttribute("readonly", isSaving);
      input.toggleAttribute("data-saving", isSaving);
    }
  }
  // A rich-text field has no read-only state.
  const refuse = (/** @type {Event} */ event) => event.preventDefault();
  form.addEventListener("beforeinput", refuse);
  mark(true);
  try {
    await save();
  } finally {
    mark(false);
    form.removeEventListener("beforeinput", refuse);
  }
}

/** @param {Element} element a dialog */
function rememberNewForms(element) {
  for (const form of element.querySelectorAll("form")) {
    if (!savedStates.has(form)) savedStates.set(form, stateOf(form));
  }
}

/** @param {Element} element a dialog */
const hasChanges = (element) =>
  [...element.querySelectorAll("form")].some(
    (form) => savedStates.has(form) && savedStates.get(form) !== stateOf(form),
  );

/** Asks whether unsaved changes may be lost. Enter and Esc both keep them. @returns {Promise<boolean>} */
export function confirmDiscard() {
  const keep = button(t("keep_editing"), () => element.close());
  const discard = button(t("discard_unsaved"), () => element.close("discard"), { look: "danger" });
  const content = h("div", "form", h("p", {}, t("unsaved_text")), h("div", "buttons", keep, discard));
  const element = dialog(t("unsaved_title"), content);
  keep.focus();
  return new Promise((resolve) => element.addEventListener("close", () => resolve(element.returnValue === "discard")));
}

/** @param {HTMLDialogElement} element */
async function closeOrAsk(element) {
  if (!hasChanges(element) || (await confirmDiscard())) element.close();
}

// Chromium lets a page refuse only one `cancel` event in a row, so Esc is taken before it becomes one.
addEventListener("keydown", (event) => {
  if (event.key !== "Escape" || event.defaultPrevented || event.isComposing) return;
  const open = [...document.querySelectorAll("dialog")].filter((one) => one.open);
  if (!open.some(hasChanges)) return;
  event.preventDefault();
  if (!event.repeat) closeOrAsk(open[open.length - 1]);
});

/** Esc and the close button ask first if a form in it has unsaved changes. @param {string} title @param {Child} content */
export function dialog(title, content, look = "") {
  const element = h("dialog", { class: look, "aria-label": title, tabindex: -1 });
  element.append(
    h(
      "div",
      "bar",
      h("h2", {}, title),
      iconButton("close", t("close"), () => closeOrAsk(element)),
    ),
    h("div", "body", content),
    h("div", { class: "toasts", role: "status" }),
  );
  element.addEventListener("close", () => {
    const lost = element.contains(document.activeElement) || document.activeElement === document.body;
    element.remove();
    if (lost) focus(document.querySelector("main"));
  });
  // A phone's back gesture closes a dialog without a key.
  element.addEventListener("cancel", (event) => {
    if (event.target !== element || !event.cancelable || !hasChanges(element)) return;
    event.preventDefault();
    closeOrAsk(element);
  });
  element.addEventListener("focusin", () => rememberNewForms(element));
  document.body.append(element);
  rememberNewForms(element);
  element.showModal();
  focus(element.querySelector(":is(input, select, textarea):enabled"));
  return element;
}

/**
 * @typedef {object} Question
 * @property {Field[]} [fields]
 * @property {Json} [values]
 * @property {string} [text]
 * @property {Child} [details] shown below the text
 * @property {string} [verb] the label of the button
 * @property {boolean} [danger]
 * @property {Child} [more] further buttons of its dialog
 * @property {(values: Json) => unknown} action a refusal shows in the form
 */

/** @param {Question} question @param {Child} [more] further buttons */
export function form({ fields: list = [], values, text, details, verb = t("save"), danger, action }, more) {
  const { element, read } = fields(list, values);
  const error = h("p", { class: "bad", role: "alert" });
  let editCount = 0;
  const onsubmit = once(async () => {
    error.textContent = "";
    try {
      const sent = { state: stateOf(whole), editCount };
      await action(read());
      // An action may clear its form, which is no change. What the user has typed meanwhile is one.
      savedStates.set(whole, editCount === sent.editCount ? stateOf(whole) : sent.state);
    } catch (problem) {
      error.textContent = explain(problem);
    }
  });
  const whole = h(
    "form",
    { class: "form", onsubmit },
    text && h("p", {}, text),
    details,
    element,
    h("div", "buttons", error, more, h("button", danger ? "danger" : "primary", verb)),
  );
  whole.addEventListener("input", () => editCount++);
  trackChanges(whole, () => [contentsOf(whole), read()]);
  return whole;
}

/**
 * Resolves when the dialog closes: with the values if the action succeeded.
 * @param {string} title @param {Question} question @returns {Promise<Json>}
 */
export function ask(title, question) {
  return new Promise((resolve) => {
    const action = async (/** @type {Json} */ values) => {
      await readOnlyDuring(element, () => question.action(values));
      element.close();
      resolve(values);
    };
    const wide = question.fields?.some(({ type }) => type === "rows");
    const element = dialog(
      title,
      form({ ...question, action }, [question.more, button(t("cancel"), () => element.close())]),
      wide ? "wide" : "",
    );
    element.addEventListener("close", () => resolve(undefined));
  });
}

/**
 * A search field with its results. Enter takes the first.
 * @template Value
 * @param {string} title
 * @param {(query: string) => Promise<{label: string, detail: string, value: Value}[]>} search
 * @param {() => string} hint a text below the results
 * @param {string} none the text while an empty search finds nothing
 * @returns {Promise<Value | undefined>}
 */
export function pick(title, search, hint = () => "", none = t("type_to_search")) {
  return new Promise((resolve) => {
    const take = (/** @type {Value} */ value) => {
      element.close();
      resolve(value);
    };
    const element = dialog(title, pickList({ search, hint, none }, take));
    element.addEventListener("close", () => resolve(undefined));
  });
}
