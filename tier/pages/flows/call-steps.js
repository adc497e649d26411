// Flows on calls: the forms of the steps that need one, and the remarks on those that differ there.

import { h } from "../lib/dom.js";
import { url } from "../shell/session.js";
import { oneOf } from "./controls.js";
import { field, t, word } from "./texts.js";
import { withVariables } from "./variables.js";

/** @param {FlowNames} names */
export const sendersOf = ({ touchpoints }) => touchpoints.filter(({ service }) => service === "sms");

/** @param {FlowNames} names */
export const targetsOf = ({ touchpoints }) => touchpoints.filter(({ service }) => service !== "sms");

/** @param {{name: string}[]} touchpoints */
const oneTouchpoint = (touchpoints) => oneOf(touchpoints.map(({ name }) => name));

/** @param {FlowEditor} editor @returns {Field[]} */
export function sendLinkFields(editor) {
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

/** @param {FlowEditor} editor @returns {Field[]} */
export const callbackFields = ({ names }) => [
  field("queue", { ...oneOf(names.queues, t("where_it_waits")), hint: t("callback_queue_hint") }),
];

/** @param {string} path @param {FlowTextKey} label */
const linkTo = (path, label) => h("a", { href: url(path) }, t(label));

/** A remark on a step's needs beyond its own settings. @param {FlowNames} names @param {Step["kind"]} kind */
export function callStepRemark(names, kind) {
  if (kind === "callback") return h("small", {}, t("needs_callbacks"), " ", linkTo("/admin/settings", "to_settings"));
  if (kind !== "send_link" || sendersOf(names).length) return;
  return h("p", "remark", t("needs_sms"), " ", linkTo("/admin/touchpoints", "touchpoints"));
}

/** @param {Api.FlowNote} note */
export const noteText = ({ on_call }) => word("on_call", on_call);

/** An SMS that a real run would send. @param {Api.SendLinkStep} step */
export const linkLine = ({ sender, text, leads_to }) =>
  h(
    "div",
    "message",
    h("div", "by", `${t("channel.sms")} · ${sender} · ${t("only_shown")}`),
    h("div", "bubble", text, " ", h("em", {}, t("link_to", { name: leads_to }))),
  );
