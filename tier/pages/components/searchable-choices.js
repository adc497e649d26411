// Fields with many choices: sorted, and with a search.

import { arrows, focus, h, patch } from "../lib/dom.js";
import { fold } from "../lib/folding.js";
import { fields, unoffered } from "../lib/form.js";
import { icon } from "../lib/icons.js";
import { language, number, t } from "../lib/text.js";
import { button } from "../lib/ui.js";

/** A list with more checkboxes than this gets a search. */
const BOXES_PLAIN_MAX = 12;
const OPTIONS_PLAIN_MAX = 30;
const BOXES_SHOWN = 100;
const TAGS_SHOWN = 12;

/** Sorts "Queue 9" before "Queue 10". */
export const compare = new Intl.Collator(language, { numeric: true }).compare;

/** Whether a folded text has each of the typed words. @param {string} typed */
export function matcher(typed) {
  const words = fold(typed).split(/\s+/);
  return (/** @type {string} */ folded) => words.every((word) => folded.includes(word));
}

/** @param {Choice[]} choices */
const sorted = (choices) =>
  choices
    .map(([value, label]) => ({ value, label, folded: fold(label) }))
    .sort((one, other) => compare(one.label, other.label));

/** @param {string} label @param {Partial<GlobalEventHandlers>} handlers */
const searchIn = (label, handlers) =>
  h("input", { type: "search", placeholder: t("search"), "aria-label": t("search_in", { label }), ...handlers });

/**
 * A multiple choice. Enter in the search selects the first match, and the arrow keys move between checkboxes.
 * "Select all" is offered for no more matches than the field's `max`.
 * @param {Field} field @param {string[] | undefined} value @returns {import("../lib/form.js").Control}
 */
export function chooser({ label, hint, choices = [], max = Number.POSITIVE_INFINITY }, value) {
  // In the order of choosing, which is that of preference.
  const chosen = new Set(value);
  const all = sorted(choices);
  const labels = new Map(choices);
  let matches = all;
  const tags = h("div", { class: "tags", tabindex: -1 });
  const boxes = h("div", { class: "choices", onkeydown: arrows });
  const foot = h("div", { class: "bar", tabindex: -1 });

  const search = searchIn(label, {
    oninput: narrow,
    onkeydown(event) {
      if (event.key === "ArrowDown") focus(boxes.querySelector("input"));
      // With nothing typed, Enter sends the form.
      else if (event.key !== "Enter" || event.isComposing || !search.value) return;
      else if (matches.length) takeFirst();
      event.preventDefault();
    },
  });

  function narrow() {
    const fits = matcher(search.value);
    matches = all.filter(({ folded }) => fits(folded));
    show();
  }

  function takeFirst() {
    const typed = fold(search.value);
    chosen.add((matches.find(({ folded }) => folded === typed) ?? matches[0]).value);
    search.value = "";
    narrow();
  }

  /** @param {string} one */
  function toggle(one) {
    if (!chosen.delete(one)) chosen.add(one);
    show();
  }

  function takeMatches() {
    for (const { value } of matches) chosen.add(value);
    show();
    search.focus();
  }

  /** A value that is no longer offered stays removable. @param {string} one */
  function tag(one) {
    const name = labels.get(one) ?? unoffered.label(one);
    const own = { type: "button", key: one, class: "tag good", "aria-label": t("remove_choice", { name }) };
    return h("button", { ...own, onclick: () => toggle(one) }, h("span", "clip", name), icon("close"));
  }

  /** @param {{value: string, label: string}} choice @param {number} at */
  function box({ value, label }, at) {
    const own = { type: "checkbox", value, "data-item": true, tabindex: at ? -1 : 0 };
    return h("label", { key: value }, h("input", { ...own, onclick: () => toggle(value) }), label);
  }

  function show() {
    const unshown = chosen.size - TAGS_SHOWN;
    patch(
      tags,
      [...chosen].slice(0, TAGS_SHOWN).map(tag),
      unshown > 0 && h("small", {}, t("and_more", { count: unshown })),
    );
    patch(boxes, matches.length ? matches.slice(0, BOXES_SHOWN).map(box) : h("p", "muted", t("no_match")));
    for (const input of boxes.querySelectorAll("input")) input.checked = chosen.has(input.value);
    const hidden = matches.length - BOXES_SHOWN;
    const mayTakeAll = matches.length > 1 && matches.length <= max && matches.some(({ value }) => !chosen.has(value));
    patch(
      foot,
      h("small", "grow", hidden > 0 && t("more_rows", { count: hidden })),
      mayTakeAll && button(t("select_all_count", { count: matches.length }), takeMatches, { look: "quiet" }),
    );
  }

  show();
  const parts = [h("legend", {}, label), hint && h("small", {}, hint), search, boxes, foot, tags];
  return { element: h("fieldset", "field is-several chooser", parts), read: () => [...chosen] };
}

/**
 * One of many: a select whose options a search narrows.
 * @param {Field} field @param {string | undefined} value @returns {import("../lib/form.js").Control}
 */
function narrowed(field, value) {
  const [all, none] = [sorted(field.choices ?? []), field.choices?.find(([one]) => !one)];
  const search = searchIn(field.label, { oninput: narrow });
  function current() {
    const fits = matcher(search.value);
    const found = all.filter((one) => one.value && fits(one.folded));
    const choices = found.map((one) => /** @type {Choice} */ ([one.value, one.label]));
    return none && !search.value ? [none, ...choices] : choices;
  }
  const plain = fields([{ ...field, control: undefined, when: undefined, current }], { [field.name]: value });
  const select = /** @type {HTMLSelectElement} */ (plain.element.querySelector("select"));
  function narrow() {
    const choices = current();
    if (!choices.length) return;
    if (!choices.some(([one]) => one === select.value)) select.selectedIndex = -1;
    plain.refresh();
  }
  select.before(search);
  return { element: /** @type {HTMLElement} */ (select.parentElement), read: () => select.value };
}

/** The field, with a search if it has many choices. @param {Field} field @returns {Field} */
export function searchable(field) {
  const count = field.control ? 0 : (field.choices?.length ?? 0);
  if (field.type === "several" && count > BOXES_PLAIN_MAX) return { ...field, control: chooser };
  if (field.type === "select" && count > OPTIONS_PLAIN_MAX) return { ...field, control: narrowed };
  return field;
}
