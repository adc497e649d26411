// The “Link by SMS” step in the editor.

import { h } from "../../lib/dom.js";
import { adminLink } from "../../shell/admin-link.js";
import { oneOf } from "../controls.js";
import { pathIcon } from "../icons.js";
import { field, t } from "../texts.js";
import { withVariables } from "../variables.js";
import { promptField, whenSpoken } from "./speech.js";

/** @param {FlowNames} names */
export const sendersOf = ({ touchpoints }) => touchpoints.filter(({ service }) => service === "sms");

/** @param {FlowNames} names */
export const targetsOf = ({ touchpoints }) => touchpoints.filter(({ service }) => service !== "sms");

/** @param {{name: string}[]} touchpoints */
const oneTouchpoint = (touchpoints) => oneOf(touchpoints.map(({ name }) => name));

/** @param {FlowEditor} editor @returns {Field[]} */
function sendLinkFields(editor) {
  const targets = targetsOf(editor.names);
  /** Empty unless it is a chat. @param {string} name */
  const ownPageOf = (name) => targets.find((one) => one.name === name)?.page ?? "";
  return [
    field("sender", oneTouchpoint(sendersOf(editor.names))),
    field("text", { ...withVariables(editor), hint: t("link_text_hint") }),
    field("leads_to", { ...oneTouchpoint(targets), fills: ({ leads_to }) => ({ page: ownPageOf(leads_to) }) }),
    field("page", { hint: t("link_page_hint"), when: ({ leads_to, page }) => Boolean(page || ownPageOf(leads_to)) }),
  ];
}

/** An SMS that a real run would send. @param {Api.SendLinkStep} step */
export const linkLine = ({ sender, text, leads_to }) =>
  h(
    "div",
    "message",
    h("div", "by", `${t("channel.sms")} · ${sender} · ${t("only_shown")}`),
    h("div", "bubble", text, " ", h("em", {}, t("link_to", { name: leads_to }))),
  );

/** @type {import("./definition.js").StepDefinition<"send_link">} */
export const sendLinkStep = {
  category: "ending",
  icon: () => pathIcon("M7 3h10v18H7zM11 18h2M10 8h4M10 11.5h4"),
  defaults: () => ({ sender: "", text: t("starter.link_text"), leads_to: "", page: "" }),
  exits: () => ({ optional: ["error"] }),
  notice: (names) =>
    !sendersOf(names).length && h("p", "remark", t("needs_sms"), " ", adminLink("touchpoints", t("touchpoints"))),
  fields: (editor, step) => [...sendLinkFields(editor), ...whenSpoken(editor, step, [promptField("farewell")])],
  summary: (step) => step.leads_to,
};
