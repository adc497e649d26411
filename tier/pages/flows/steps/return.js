// The “Return” step in the editor.

import { pathIcon } from "../icons.js";
import { t } from "../texts.js";

/** @type {import("./definition.js").StepDefinition<"return">} */
export const returnStep = {
  category: "ending",
  icon: () => pathIcon("M9 6l-5 5 5 5M4 11h10a6 6 0 0 1 6 6v1"),
  defaults: () => ({}),
  exits: () => ({}),
  fields: () => [],
  summary: () => t("about_kind.return"),
};
