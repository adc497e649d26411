// The “Close” step in the editor.

import { pathIcon } from "../icons.js";
import { field, t } from "../texts.js";
import { withVariables } from "../variables.js";
import { promptField, whenSpoken } from "./speech.js";

/** @type {import("./definition.js").StepDefinition<"close">} */
export const closeStep = {
  category: "ending",
  icon: () => pathIcon("M12 3a9 9 0 1 0 .01 0zM8 12.5l3 3 5-6"),
  defaults: () => ({ text: "", disposition: "" }),
  exits: () => ({}),
  fields: (editor, step) => [
    field("text", { ...withVariables(editor), hint: t("last_text_hint") }),
    ...whenSpoken(editor, step, [promptField("prompt")]),
    field("disposition"),
  ],
  summary: (step) => step.text || step.prompt || step.disposition || t("about_kind.close"),
};
