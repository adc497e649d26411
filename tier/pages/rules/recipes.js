// Rules to start from. Each is valid as it comes, but for its connections.

import { writeRows } from "../flows/condition-rows.js";
import { directory } from "../shell/session.js";
import { newAction } from "./actions.js";
import { isInMacros } from "./macros.js";
import { t, word } from "./texts.js";
import { OF_RULES } from "./variables.js";

/** @param {string} field @param {string} operator */
const only = (field, operator, value = "", key = "") =>
  writeRows({ join: "all", rows: [{ field, key, operator, value }] }, OF_RULES);

const DAY_S = 86_400;
const subject = t("recipe_subject");

/** A rule can add only the tags of the domain's list. */
function vipMark() {
  const tag = directory.domain.settings.tags.find((name) => /\bvip\b/i.test(name));
  return tag ? newAction("tag", { add: [tag] }) : newAction("note", { text: t("recipe_vip") });
}

/** @returns {Record<string, {trigger: Api.RuleTrigger, condition?: string, actions: Api.RuleAction[]}>} */
const recipes = () => ({
  reply_pending: {
    trigger: { kind: "manual" },
    actions: [newAction("reply", { text: t("recipe_ask") }), newAction("state", { state: "pending" })],
  },
  reply_solve: {
    trigger: { kind: "manual" },
    actions: [newAction("reply", { text: t("recipe_solved") }), newAction("state", { state: "solved" })],
  },
  hold: {
    trigger: { kind: "manual" },
    actions: [newAction("state", { state: "on_hold", reminder_s: 2 * DAY_S })],
  },
  solve_pending: {
    trigger: { kind: "time_passed", state: "pending", after_s: 5 * DAY_S },
    actions: [newAction("state", { state: "solved" })],
  },
  remind_pending: {
    trigger: { kind: "time_passed", state: "pending", after_s: 2 * DAY_S },
    actions: [newAction("reply", { text: t("recipe_reminder") })],
  },
  missed_deadline: {
    trigger: { kind: "deadline", is_missed: true },
    condition: only("conversation.priority", "below", "9"),
    actions: [newAction("priority", { priority: 9 }), newAction("note", { text: t("recipe_missed") })],
  },
  ticket: {
    trigger: { kind: "case_created" },
    actions: [newAction("ticket", { subject, comment: t("recipe_opening") })],
  },
  transcript: {
    trigger: { kind: "state_changed", state: "solved" },
    actions: [newAction("ticket", { subject, comment: t("recipe_summary") })],
  },
  case: {
    trigger: { kind: "state_changed", state: "solved" },
    actions: [newAction("case", { subject, description: t("recipe_summary") })],
  },
  overdue: {
    trigger: { kind: "overdue", after_s: 300 },
    actions: [newAction("slack", { text: t("recipe_overdue") })],
  },
  long_queue: {
    trigger: { kind: "queue", queues: [], measure: "waiting", above: 10 },
    actions: [newAction("slack", { text: t("recipe_long_queue") })],
  },
  bad_rating: {
    trigger: { kind: "rated" },
    condition: only("rating.score", "at_most", "2"),
    actions: [newAction("slack", { text: t("recipe_bad_rating") })],
  },
  undelivered: {
    trigger: { kind: "delivery_failed" },
    actions: [newAction("slack", { text: t("recipe_undelivered") })],
  },
  mail: {
    trigger: { kind: "state_changed", state: "solved" },
    condition: only("contact.email", "filled"),
    actions: [
      newAction("mail", { to: ["{contact.email}"], subject: t("recipe_mail_subject"), text: t("recipe_mail") }),
    ],
  },
  vip: {
    trigger: { kind: "started" },
    condition: only("contact.properties", "is", "vip", "plan"),
    actions: [newAction("priority", { priority: 5 }), vipMark()],
  },
  call: {
    trigger: { kind: "ended" },
    actions: [newAction("call")],
  },
  escalate: {
    trigger: { kind: "manual" },
    actions: [
      newAction("ticket", { subject, comment: t("recipe_escalation"), priority: "high" }),
      newAction("note", { text: t("recipe_escalated") }),
    ],
  },
});

export const RECIPE_NAMES = Object.keys(recipes());

/** An empty rule for a name that no recipe has. @param {string} name @returns {Api.Rule} */
export function fromRecipe(name) {
  const kind = isInMacros() ? "manual" : "started";
  if (!RECIPE_NAMES.includes(name)) return { name: "", trigger: { kind }, condition: "", actions: [] };
  return { name: word("recipe", name), condition: "", ...recipes()[name] };
}
