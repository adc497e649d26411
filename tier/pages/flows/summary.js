// A step in short: its kind, its sign, and its settings in one line.

import { span } from "../lib/text.js";
import { actionIcon, actionName, describeAction } from "../rules/actions.js";
import { word as ruleWord } from "../rules/texts.js";
import { describeCondition } from "./condition-rows.js";
import { sign } from "./icons.js";
import { t, word } from "./texts.js";

/** Each action counts as a kind of its own. @param {Step} step */
export const kindOf = (step) => (step.kind === "action" ? actionName(step.action.kind) : word("kind", step.kind));

/** @param {Step} step */
export const aboutKind = (step) =>
  step.kind === "action" ? ruleWord("about_action", step.action.kind) : word("about_kind", step.kind);

/** @param {Step} step */
export const iconOf = (step) => (step.kind === "action" ? actionIcon(step.action.kind) : sign(step.kind));

/** @param {Step} step @param {Flow} flow @returns {string} */
export function summaryOf(step, flow) {
  switch (step.kind) {
    case "message":
    case "question":
      return step.text;
    case "condition":
      return step.branches.map(({ when }) => describeCondition(when) || "…").join(" · ");
    case "split":
      return step.shares.map(({ name, percent }) => `${name} ${percent} %`).join(" · ");
    case "hours":
      return step.queue;
    case "set":
      return step.field && `${step.field} = ${step.value}`;
    case "look_up":
      return [step.method.toUpperCase(), step.connection, step.address].filter(Boolean).join(" ");
    case "action":
      if (step.action.kind === "note") return step.action.text;
      return describeAction(step.action, "connection" in step.action ? step.action.connection : "");
    case "wait":
      return span(step.wait_s * 1000, true);
    case "bot":
      return step.bot;
    case "sub_flow":
      return step.flow;
    case "assign":
      return [step.queues.join(", ") || flow.fallback_queue, step.agent, ...step.skills].filter(Boolean).join(" · ");
    case "send_link":
      return step.leads_to;
    case "callback":
      return step.queue || t("where_it_waits");
    case "close":
      return step.text || step.disposition || t("about_kind.close");
    default:
      return t("about_kind.return");
  }
}
