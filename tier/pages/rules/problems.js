// The problems of a rule: their sentences, at the fields that they are about.

import { h } from "../lib/dom.js";
import { fields } from "../lib/form.js";
import { fill } from "../lib/text.js";
import { t, word } from "./texts.js";

/** @typedef {{element: HTMLElement, label: string}} Place the element gets the sentence at its end */

let lastId = 0;

/** A form that knows the place of each field. @param {Field[]} list none has a remark @param {Json} values */
export function placedFields(list, values) {
  const { element, read } = fields(list, values);
  const children = /** @type {HTMLElement[]} */ ([...element.children]);
  /** @param {string} name @returns {Place | undefined} */
  function placeOf(name) {
    const at = list.findIndex((one) => one.name === name);
    return at < 0 ? undefined : { element: children[at], label: list[at].label };
  }
  return { element, read, placeOf };
}

/** @param {Api.RuleProblem} problem @param {string} label of its field */
export function problemText({ field, fault }, label) {
  const sentence = word(`fault.${field}`, fault.code, word("fault", fault.code, t("bad_setting")));
  return fill(sentence, { ...fault, field: label });
}

/** The control that fixes a problem. @param {Element} element @returns {HTMLElement | undefined} */
export function controlIn(element) {
  const usable = (/** @type {string} */ selector) =>
    /** @type {HTMLElement[]} */ ([...element.querySelectorAll(selector)]).find((one) => one.checkVisibility());
  return usable("input, select, textarea") ?? usable("button");
}

/** Shows an error at its field, and returns a function that removes it. @param {Place} place @param {string} text */
export function mark({ element }, text) {
  const sentence = h("p", { class: "bad problem", id: `problem-${++lastId}` }, text);
  const control = controlIn(element);
  const hint = control?.getAttribute("aria-describedby");
  element.append(sentence);
  control?.setAttribute("aria-describedby", [sentence.id, hint].filter(Boolean).join(" "));
  if (control && control.localName !== "button") control.ariaInvalid = "true";
  return () => {
    sentence.remove();
    control?.removeAttribute("aria-invalid");
    if (hint) control?.setAttribute("aria-describedby", hint);
    else control?.removeAttribute("aria-describedby");
  };
}
