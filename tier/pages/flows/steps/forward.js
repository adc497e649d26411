// The “Forward” step in the editor.

import { h } from "../../lib/dom.js";
import { adminLink } from "../../shell/admin-link.js";
import { pathIcon } from "../icons.js";
import { field, t } from "../texts.js";

/** @type {import("./definition.js").StepDefinition<"forward">} */
export const forwardStep = {
  category: "ending",
  icon: () =>
    pathIcon("M5 4h4l1.5 4.5L8 10.5a12 12 0 0 0 5.5 5.5l2-2.5L20 15v4l-2 1C10 20 4 14 4 6zM15 9l5-5M16 4h4v4"),
  defaults: () => ({ number: "" }),
  exits: () => ({ optional: ["busy", "no_answer", "refused", "error"] }),
  notice: (names) =>
    !names.has_audio && h("p", "remark", t("needs_audio"), " ", adminLink("touchpoints", t("touchpoints"))),
  fields: () => [field("number", { hint: t("forward_number_hint") })],
  summary: (step) => step.number,
};
