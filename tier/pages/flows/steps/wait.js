// The “Wait” step in the editor.

import { span } from "../../lib/text.js";
import { seconds } from "../controls.js";
import { pathIcon } from "../icons.js";
import { field } from "../texts.js";

/** @type {import("./definition.js").StepDefinition<"wait">} */
export const waitStep = {
  category: "processing",
  icon: () => pathIcon("M6 3h12M6 21h12M7 3c0 8 10 10 10 18M17 3c0 8-10 10-10 18"),
  defaults: () => ({ wait_s: 5 }),
  exits: () => ({ required: ["next"] }),
  mainExit: "next",
  fields: () => [field("wait_s", seconds)],
  summary: (step) => span(step.wait_s * 1000, true),
};
