// A queue's service targets, and its rules for conversations that wait.

import { optional, unchanged } from "../../components/editable-table.js";
import { field } from "../../lib/form.js";
import { joinReason, splitReason } from "../../lib/messages/close-reason.js";
import { choices, t } from "../../lib/text.js";
import { named } from "../../shell/labels.js";
import { call } from "../../shell/session.js";
import { channelTargetRows, channelTargetsField, saveChannelTargets, targetsByChannel } from "./channel-targets.js";

/** @typedef {import("./channel-targets.js").QueueWithTargets} Queue */
/** @typedef {import("../../components/try-last-week.js").RoutingQuestion} Question */

const ACTIONS = ["prioritise", "add_queue", "move_to", "to_inbox", "close"];
/** Rules with these actions come through the API, and are kept as they are. */
const OTHER_ACTIONS = ["send_to", "call_back", "ask"];
const MEASURES = ["AVAILABLE", "SIGNED_ON", "WAITING", "POSITION", "SERVICE_LEVEL", "OPEN", "FREE"].map(
  (name) => `MEASURE_${name}`,
);

/** @param {Json} condition */
const isServiceLevel = ({ measure }) => measure === "MEASURE_SERVICE_LEVEL";

/** @param {Json} rule */
const toRow = (rule) => ({
  ...rule,
  ...splitReason(rule.close ?? ""),
  action: [...ACTIONS, ...OTHER_ACTIONS].find((action) => action in rule),
  when: rule.when.map((/** @type {Json} */ one) => ({
    ...one,
    comparison: "below" in one ? "below" : "at_least",
    value: one.below ?? one.at_least,
    percent: one.below ?? one.at_least,
  })),
});

/** @param {Json} row */
const toRule = (row) => ({
  after_ms: row.after_ms,
  when: row.when.map((/** @type {Json} */ { of, measure, comparison, value, percent }) => ({
    of,
    measure,
    [comparison]: isServiceLevel({ measure }) ? percent : value,
  })),
  [row.action]: row.action === "close" ? joinReason(row.reason, row.told) : (row[row.action] ?? true),
});

/** @param {Json[]} rows */
const toRules = (rows) => rows.map(toRule).sort((one, other) => one.after_ms - other.after_ms);

/** @param {Json} values */
const toTarget = ({ percent, within_ms }) => (within_ms ? { percent, within_ms } : undefined);

/** The target and the rules are stored together, so each form keeps the other's part. @param {Queue} queue @param {Json} part */
const savePolicy = (queue, part) =>
  call("Admin/ChangeQueue", {
    mutation: unchanged(queue),
    queue: queue.id,
    settings: {},
    policy: { ...queue.policy?.policy, ...part },
    mask: ["policy"],
  });

/** @param {Queue} queue @returns {Question} */
export const targetsQuestion = (queue) => ({
  text: t("queue_targets_text"),
  fields: [
    field("percent", { type: "number", min: 1, max: 100, required: true }),
    field("within", { name: "within_ms", type: "duration", hint: t("target_hint") }),
    channelTargetsField(),
  ],
  values: { percent: 80, ...queue.policy?.policy?.target, channel_targets: channelTargetRows(queue) },
  toChange: (values) => ({
    kind: "queue",
    queue: queue.id,
    policy: { target: toTarget(values) ?? null },
    channel_targets: targetsByChannel(values.channel_targets),
  }),
  async action(values) {
    // These come first, because a saved policy has a new version and cannot be sent again.
    await saveChannelTargets(queue, values.channel_targets);
    await savePolicy(queue, { target: toTarget(values) });
  },
});

/** @param {Queue} queue @param {Queue[]} queues all of the workspace @returns {Question} */
export function rulesQuestion(queue, queues) {
  const others = named(queues).filter(([id]) => id !== queue.id);
  const argument = (/** @type {string} */ name) => ({
    name,
    required: true,
    when: (/** @type {Json} */ row) => row.action === name,
  });
  const condition = [
    field("measure", { type: "select", choices: choices("measure", MEASURES) }),
    field("of", optional(others, queue.name)),
    field("comparison", { type: "select", choices: choices("comparison", ["below", "at_least"]) }),
    field("value", { type: "number", min: 0, required: true, when: (row) => !isServiceLevel(row) }),
    field("queue_rule_percent", {
      name: "percent",
      type: "number",
      min: 1,
      max: 100,
      required: true,
      when: isServiceLevel,
      remark: (row) => (isServiceLevel(row) ? t("queue_rule_service_remark") : ""),
    }),
  ];
  const rule = [
    field("after", { name: "after_ms", type: "duration" }),
    field("action", { type: "select", choices: choices("action", ACTIONS) }),
    field("priority", { ...argument("prioritise"), type: "number", min: 0, max: 255 }),
    ...["add_queue", "move_to"].map((name) => field("queue", { ...argument(name), type: "select", choices: others })),
    field("reason", { ...argument("close"), name: "reason" }),
    field("policy_customer_text", {
      name: "told",
      type: "textarea",
      hint: t("policy_customer_text_hint"),
      when: argument("close").when,
    }),
    field("when", { type: "rows", fields: condition, addLabel: t("queue_add_condition") }),
  ];
  return {
    text: t("queue_rules_text"),
    fields: [field("rules", { type: "rows", fields: rule, addLabel: t("queue_add_rule") })],
    values: { rules: queue.policy?.policy?.rules.map(toRow) },
    toChange: ({ rules }) => ({ kind: "queue", queue: queue.id, policy: { rules: toRules(rules) } }),
    action: ({ rules }) => savePolicy(queue, { rules: toRules(rules) }),
  };
}
