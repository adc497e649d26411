// The form before a chat.

import { h, pageData } from "../lib/dom.js";
import { host, text } from "./host.js";

/** @typedef {{name: string, label?: string, options?: string[], required?: boolean}} Question */

/** The fields that a signed identity makes needless, with their kinds of input. */
const PERSONAL = new Map([
  ["name", "name"],
  ["email", "email"],
  ["phone", "tel"],
]);

export function questionnaire() {
  const given = host.options.form ?? pageData.form;
  /** @type {Question[]} */
  const all = typeof given === "string" ? JSON.parse(given) : given;
  const questions = all.filter(({ name }) => !(host.identity && PERSONAL.has(name)));
  const inputs = questions.map(({ name, options, required }) => {
    if (options?.length)
      return h(
        "select",
        { required },
        ["", ...options].map((value) => h("option", { value }, text(`choice_${value}`) || value)),
      );
    const kind = PERSONAL.get(name);
    return h("input", { required, maxlength: 256, autocomplete: kind, type: kind === "name" ? "text" : kind });
  });
  const labels = questions.map(({ name, label, required }, at) =>
    h(
      "label",
      {},
      h("span", {}, text(`label_${name}`) || label || name, " ", !required && h("small", {}, text("optional"))),
      inputs[at],
    ),
  );
  const element = h("div", "questions", labels);
  return {
    element,
    /** @param {boolean} shown @param {boolean} returning the visitor has given the personal fields before */
    show(shown, returning) {
      element.hidden = !shown;
      for (const [at, { name }] of questions.entries())
        labels[at].hidden = inputs[at].disabled = returning && PERSONAL.has(name);
    },
    isValid: () => inputs.every((input) => input.reportValidity()),
    read: () =>
      Object.fromEntries(
        questions.map(({ name }, at) => [name, inputs[at].value.trim()]).filter((_, at) => !inputs[at].disabled),
      ),
  };
}
