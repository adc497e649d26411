// The “Sub-flow” step in the editor.

import { oneOf } from "../controls.js";
import { pathIcon } from "../icons.js";
import { field, t } from "../texts.js";

/** @type {import("./definition.js").StepDefinition<"sub_flow">} */
export const subFlowStep = {
  category: "processing",
  icon: () => pathIcon("M3 5h18v14H3zM7 5v14M17 5v14"),
  defaults: () => ({ flow: "" }),
  exits: () => ({ required: ["done"], optional: ["error"] }),
  mainExit: "done",
  fields: ({ names, draft }) => [
    field("flow", { ...oneOf(names.flows.filter((name) => name !== draft.flow.name)), hint: t("sub_flow_hint") }),
  ],
  summary: (step) => step.flow,
};
