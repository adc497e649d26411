// The “Callback” step in the editor.

import { h } from "../../lib/dom.js";
import { adminLink } from "../../shell/admin-link.js";
import { oneOf } from "../controls.js";
import { pathIcon } from "../icons.js";
import { field, t } from "../texts.js";
import { promptField, whenSpoken } from "./speech.js";

/** @type {import("./definition.js").StepDefinition<"callback">} */
export const callbackStep = {
  category: "ending",
  icon: () =>
    pathIcon("M5 4h4l1.5 4.5L8 10.5a12 12 0 0 0 5.5 5.5l2-2.5L20 15v4l-2 1C10 20 4 14 4 6zM20 4l-5 5M15 5v4h4"),
  defaults: () => ({ queue: "" }),
  exits: () => ({ optional: ["error"] }),
  notice: () => h("small", {}, t("needs_callbacks"), " ", adminLink("settings", t("to_settings"))),
  fields: (editor, step) => [
    field("queue", { ...oneOf(editor.names.queues, t("where_it_waits")), hint: t("callback_queue_hint") }),
    ...whenSpoken(editor, step, [promptField("farewell")]),
  ],
  summary: (step) => step.queue || t("where_it_waits"),
};
