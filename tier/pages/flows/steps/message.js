// The “Message” step in the editor.

import { labels } from "../controls.js";
import { pathIcon } from "../icons.js";
import { field, t } from "../texts.js";
import { withVariables } from "../variables.js";

/** @type {import("./definition.js").StepDefinition<"message">} */
export const messageStep = {
  category: "messaging",
  icon: () => pathIcon("M4 5h16v11H9l-5 4z"),
  defaults: () => ({ text: "", buttons: [] }),
  exits: () => ({ required: ["next"] }),
  mainExit: "next",
  fields: (editor) => [
    field("text", withVariables(editor)),
    field("buttons", { ...labels("button", "add_button"), hint: t("buttons_hint") }),
  ],
  summary: (step) => step.text,
};
