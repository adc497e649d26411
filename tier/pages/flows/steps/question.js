// The “Question” step in the editor.

import { fraction, labels, onlyIf, ownTimeoutField, seconds, select, whole } from "../controls.js";
import { pathIcon } from "../icons.js";
import { nextOf } from "../model.js";
import { field, t } from "../texts.js";
import { withVariables } from "../variables.js";
import { keypadFields, whenSpoken } from "./speech.js";

/** @param {Api.QuestionStep} step */
const choicesOf = (step) => (step.expects === "choice" ? step.choices : []);

/** A choice without a next step takes the exit `answered`, so one of the two must be connected. @param {Step & Api.QuestionStep} step */
function questionExits(step) {
  const isCovered = choicesOf(step).length > 0 && choicesOf(step).every((label) => nextOf(step, label));
  return {
    required: isCovered ? ["invalid", "timeout"] : ["answered", "invalid", "timeout"],
    optional: isCovered ? ["answered", "error"] : ["error"],
    areOwnOptional: Boolean(nextOf(step, "answered")),
  };
}

/** @type {import("./definition.js").StepDefinition<"question">} */
export const questionStep = {
  category: "messaging",
  icon: () => pathIcon("M12 3a9 9 0 1 0 .01 0zM9.5 9.5a2.5 2.5 0 1 1 3.6 2.2c-.8.5-1.1 1-1.1 1.8M12 16.8v.1"),
  defaults: () => ({
    text: "",
    expects: "text",
    choices: [],
    min: null,
    max: null,
    variable: "",
    retry: "",
    tries: 3,
    timeout_s: 0,
    pause_s: 2,
  }),
  // A file leaves this setting out when it is off, so it is not among the defaults that every question has.
  variants: () => [{ apologises: true }],
  exits: questionExits,
  mainExit: "answered",
  ownExits: choicesOf,
  variables: (step) => [step.variable],
  fields: (editor, step) => [
    field("text", withVariables(editor)),
    field("expects", select("expects", ["text", "choice", "number", "code", "email", "phone", "date"])),
    field("choices", {
      ...labels("choice", "add_choice", ["answered", "invalid", "timeout", "error"]),
      ...onlyIf("expects", "choice"),
      hint: t("choices_hint"),
    }),
    field("min", { ...fraction, ...onlyIf("expects", "number") }),
    field("max", { ...fraction, ...onlyIf("expects", "number") }),
    field("dates", {
      ...select("dates", ["any", "future", "past"]),
      ...onlyIf("expects", "date"),
      hint: t("dates_hint"),
    }),
    field("variable", { hint: t("variable_hint") }),
    ...whenSpoken(editor, step, keypadFields()),
    field("retry", { ...withVariables(editor), hint: t("retry_hint") }),
    field("apologises", { type: "checkbox", when: ({ retry, confirm }) => !retry && confirm !== "never" }),
    field("confirm", {
      ...select("confirm", ["auto", "en", "es", "de", "fr", "it", "pt", "never"]),
      when: ({ expects }) => expects !== "text",
      hint: t("confirm_hint"),
    }),
    field("tries", whole(1, 10)),
    ownTimeoutField(editor.draft.flow),
    field("pause_s", { ...seconds, hint: t("pause_hint") }),
  ],
  summary: (step) => step.text,
};
