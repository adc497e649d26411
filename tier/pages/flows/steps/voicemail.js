// The “Voicemail” step in the editor.

import { h } from "../../lib/dom.js";
import { adminLink } from "../../shell/admin-link.js";
import { oneOf, seconds } from "../controls.js";
import { pathIcon } from "../icons.js";
import { field, t } from "../texts.js";
import { promptField } from "./speech.js";

/** @type {import("./definition.js").StepDefinition<"voicemail">} */
export const voicemailStep = {
  category: "ending",
  icon: () => pathIcon("M6 8a4 4 0 1 0 .01 0zM18 8a4 4 0 1 0 .01 0zM6 16h12"),
  defaults: () => ({ text: t("starter.voicemail_text"), prompt: "", queue: "", max_s: 120, farewell: "" }),
  exits: () => ({ optional: ["error"] }),
  notice: (names) =>
    !names.has_audio && h("p", "remark", t("needs_audio"), " ", adminLink("touchpoints", t("touchpoints"))),
  fields: ({ names }) => [
    field("text", { type: "textarea", hint: t("voicemail_text_hint") }),
    promptField("prompt"),
    field("queue", { ...oneOf(names.queues, t("fallback_queue")), hint: t("voicemail_queue_hint") }),
    field("max_s", { ...seconds, hint: t("max_s_hint") }),
    promptField("farewell"),
  ],
  summary: (step, flow) => step.queue || flow.fallback_queue,
};
