// The facts on a case's page, with the buttons that change its owner and its queue.

import "./load-assets.js";
import { pick } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { fold } from "../../lib/folding.js";
import { dateTime, t, word } from "../../lib/text.js";
import { facts, iconButton } from "../../lib/ui.js";
import { caseStateName, deadlineTag } from "../../shell/case-labels.js";
import { named, nameOf } from "../../shell/labels.js";
import { readsContacts } from "../../shell/rights.js";
import { call, directory, url } from "../../shell/session.js";
import { caseSection, isChangeable } from "./side-panel.js";

/** @typedef {(changes: Partial<Api.CaseUpdate>) => Promise<void>} Update */

/** The dialog opens at once, while its choices may still be loading. @param {string} title @param {Promise<Choice[]> | Choice[]} choices */
const pickByName = (title, choices) =>
  pick(title, async (query) =>
    (await choices)
      .filter(([, label]) => fold(label).includes(fold(query)))
      .map(([value, label]) => ({ label, detail: "", value })),
  );

/** @returns {Promise<Choice[]>} */
const owners = async () => [...named(await call("agents")), ["", t("case_no_owner")]];

/** @param {Api.CaseDetail} detail */
function deadlineSection({ deadlines, policy_name }) {
  /** @param {Api.SlaDeadline} deadline @returns {[string, Child]} */
  const line = (deadline) => [
    word("deadline_target", deadline.target),
    h("div", "tags", deadline.due_at && dateTime(deadline.due_at), deadlineTag(deadline)),
  ];
  if (!deadlines.length) return null;
  return caseSection(t("case_deadlines"), null, facts([...deadlines.map(line), [t("case_policy"), policy_name]]));
}

/** @param {Api.CaseDetail} detail @param {Update} update */
export function caseFacts(detail, update) {
  const { latest, state, reminder_at, closes_at } = detail;

  async function changeOwner() {
    const owner = await pickByName(t("case_change_owner"), owners());
    if (owner !== undefined) await update({ owner });
  }

  async function changeQueue() {
    const queue = await pickByName(t("case_change_queue"), named(directory.queues));
    if (queue) await update({ queue });
  }

  /** @param {string} value @param {TextKey} label @param {() => Promise<void>} change */
  const changeable = (value, label, change) =>
    h("div", "bar", h("bdi", "grow", value), isChangeable(detail) && iconButton("edit", t(label), change));
  const queueName = directory.queues.find(({ id }) => id === detail.queue)?.name;
  const pairs = facts([
    [
      t("contact"),
      readsContacts() ? h("a", { href: url(`/contacts/${latest.root}`) }, nameOf(latest)) : nameOf(latest),
    ],
    [t("company"), detail.company_name],
    [t("case_state_fact"), t("case_state_since", { state: caseStateName(state), time: dateTime(detail.state_since) })],
    [t("case_returns"), reminder_at && dateTime(reminder_at)],
    [t("case_closes"), state === "solved" && closes_at && dateTime(closes_at)],
    [t("case_owner_fact"), changeable(detail.owner_name || t("case_no_owner"), "case_change_owner", changeOwner)],
    [t("queue"), changeable(queueName ?? "–", "case_change_queue", changeQueue)],
    [t("priority"), `${detail.priority}`],
    [t("tags"), latest.tags.join(", ")],
    [t("started"), dateTime(detail.created_at)],
    [t("case_outside_id"), detail.external_id],
  ]);
  return [caseSection(t("case"), null, pairs), deadlineSection(detail)];
}
