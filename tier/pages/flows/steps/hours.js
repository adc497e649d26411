// The “Opening hours” step in the editor.

import { oneOf } from "../controls.js";
import { pathIcon } from "../icons.js";
import { field, t } from "../texts.js";

/** @type {import("./definition.js").StepDefinition<"hours">} */
export const hoursStep = {
  category: "branching",
  icon: () => pathIcon("M12 3a9 9 0 1 0 .01 0zM12 7v5l4 2"),
  defaults: (flow) => ({ queue: flow.fallback_queue }),
  exits: () => ({ required: ["open", "closed"], optional: ["error"] }),
  mainExit: "open",
  fields: ({ names }) => [field("queue", { ...oneOf(names.queues), hint: t("hours_hint") })],
  summary: (step) => step.queue,
};
