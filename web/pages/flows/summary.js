// A step's settings in one line.

import { span } from "../lib/text.js";
import { describeCondition } from "./rows.js";
import { t } from "./words.js";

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
    case "wait":
      return span(step.wait_s * 1000, true);
    case "bot":
      return step.bot;
    case "sub_flow":
      return step.flow;
    case "assign":
      return [step.queues.join(", ") || flow.fallback_queue, step.agent, ...step.skills].filter(Boolean).join(" · ");
    case "close":
      return step.text || step.disposition || t("about_kind.close");
    default:
      return t("about_kind.return");
  }
}
