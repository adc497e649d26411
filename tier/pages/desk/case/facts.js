// The facts of a case in the side panel, with the buttons that change them.

import "./load-assets.js";
import { askPriority, pickChoice } from "../../cases/pickers.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { dateTime, t, word } from "../../lib/text.js";
import { button, facts, iconButton } from "../../lib/ui.js";
import { caseStateName, caseStateTag, deadlineTag } from "../../shell/case-labels.js";
import { named } from "../../shell/labels.js";
import { call, directory } from "../../shell/session.js";
import { splitAddresses, usesEmailEditor } from "../email/reply-headers.js";
import { completeFields } from "./edit.js";
import { mayEnd } from "./pause.js";
import { caseSection, isChangeable } from "./side-panel.js";

/** @type {Api.CaseState[]} */
const STATES = ["open", "pending", "on_hold", "solved"];

/** @returns {Promise<Choice[]>} */
const owners = async () => [...named(await call("agents")), ["", t("case_no_owner")]];

/** @param {Api.SlaDeadline} deadline @returns {[string, Child]} */
const deadlineLine = (deadline) => [
  word("deadline_target", deadline.target),
  h("div", "tags", deadline.due_at && dateTime(deadline.due_at), deadlineTag(deadline)),
];

/** @param {Api.CaseDetail} detail @param {string[]} copies @param {import("./menu-items.js").Context} context */
export function caseFacts(detail, copies, context) {
  const { id, state, reminder_at, closes_at, is_followed } = detail;
  const { update, reload } = context;

  async function changeState() {
    /** @type {[Api.CaseState, string][]} */
    const others = STATES.filter((other) => other !== state).map((other) => [other, caseStateName(other)]);
    const chosen = await pickChoice(t("case_change_state"), others);
    if (!chosen || (chosen === "solved" && !(await completeFields(detail, context)))) return;
    if (chosen === "open" || (await mayEnd(detail.conversation))) await update({ state: chosen });
  }

  async function changeOwner() {
    const owner = await pickChoice(t("case_change_owner"), owners());
    if (owner !== undefined) await update({ owner });
  }

  async function changeQueue() {
    const queue = await pickChoice(t("case_change_queue"), named(directory.queues));
    if (queue) await update({ queue });
  }

  async function changePriority() {
    const priority = await askPriority("priority");
    if (priority !== undefined) await update({ priority });
  }

  const changeCopies = () =>
    ask(t("case_change_copies"), {
      fields: [field("case_copies", { name: "copies", hint: t("case_copies_hint") })],
      values: { copies: copies.join(", ") },
      action: (values) => update({ copies: splitAddresses(values.copies) }),
    });

  /** @param {Child} value @param {TextKey} label @param {() => Promise<unknown>} change */
  const changeable = (value, label, change) =>
    h("div", "bar", h("bdi", "grow", value), isChangeable(detail) && iconButton("edit", t(label), change));
  const queueName = directory.queues.find((queue) => queue.id === detail.queue)?.name;
  const stateTag = h("span", { title: dateTime(detail.state_since) }, caseStateTag(state));
  const pairs = facts([
    [t("case_state_fact"), changeable(stateTag, "case_change_state", changeState)],
    [t("case_returns"), reminder_at && dateTime(reminder_at)],
    [t("case_closes"), state === "solved" && closes_at && dateTime(closes_at)],
    [t("case_owner_fact"), changeable(detail.owner_name || t("case_no_owner"), "case_change_owner", changeOwner)],
    [t("queue"), changeable(queueName ?? "–", "case_change_queue", changeQueue)],
    [t("priority"), changeable(`${detail.priority}`, "case_change_priority", changePriority)],
    [
      t("case_copies"),
      usesEmailEditor(detail.touchpoint) && changeable(copies.join(", ") || "–", "case_change_copies", changeCopies),
    ],
    ...detail.deadlines.map(deadlineLine),
    [t("case_policy"), detail.deadlines.length > 0 && detail.policy_name],
    [t("company"), detail.company_name],
    [t("started"), dateTime(detail.created_at)],
    [t("case_outside_id"), detail.external_id],
    [t("case_followers"), detail.followers.toSorted().join(", ")],
  ]);
  const follow = () => call("cases/follow", { id, is_following: !is_followed }).then(reload);
  const followButton = state !== "closed" && button(t(is_followed ? "case_unfollow" : "case_follow"), follow);
  return caseSection(t("case"), followButton, pairs);
}
