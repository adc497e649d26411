// The forms of changes to routing settings. They are those of Administration, but they save nothing.

import { routingQuestion } from "../../admin/queues/general.js";
import { scheduleQuestion } from "../../admin/queues/opening-hours.js";
import { rulesQuestion, targetsQuestion } from "../../admin/queues/policy.js";
import { weightsQuestion } from "../../admin/settings/weights.js";
import { addTexts } from "../../lib/text.js";

await addTexts("settings", "touchpoints");

/** @typedef {Omit<import("../../components/try-last-week.js").RoutingQuestion, "action">} SettingsForm */

export const QUEUE_FORMS = ["queue_routing", "queue_rules", "queue_targets"];

/** The name of the form that edits a change. @param {Api.WhatIfChange | Api.WhatIfSettingsChange} change */
export function formOf(change) {
  if (change.kind !== "queue") return change.kind;
  if (!change.policy) return "queue_routing";
  return "rules" in change.policy ? "queue_rules" : "queue_targets";
}

/** The queues as Administration lists them. @param {Api.WhatIfChoices} current @returns {Json[]} */
export const queueRows = ({ queues, channel_targets }) =>
  queues.map((queue) => ({ ...queue, name: queue.settings?.name, channelTargets: channel_targets[queue.id] ?? {} }));

/** @param {Json} row @param {Partial<Api.WhatIfQueueChange>} change */
const changedQueue = (row, { settings, policy, hours, channel_targets }) => ({
  ...row,
  settings: { ...row.settings, ...settings },
  policy: { policy: { rules: [], ...row.policy?.policy, ...policy } },
  hours: hours ? { hours } : row.hours,
  channelTargets: channel_targets ?? row.channelTargets,
});

/**
 * @param {string} form @param {Api.WhatIfChoices} current
 * @param {Json} change the one to edit. A new one has only its queue, or its schedule's name.
 * @param {Choice[]} schedules those that a queue can keep to
 * @returns {SettingsForm}
 */
export function settingsForm(form, current, change, schedules) {
  if (form === "routing") return weightsQuestion(current.domain, change.settings);
  if (form === "hours") {
    const saved = current.schedules.find(({ name }) => name === change.name);
    return scheduleQuestion(change.schedule ? change : saved);
  }
  const rows = queueRows(current);
  const queue = changedQueue(
    rows.find(({ id }) => id === change.queue) ?? { id: change.queue, channelTargets: {} },
    change,
  );
  if (form === "queue_routing") return routingQuestion(queue, schedules);
  return form === "queue_rules" ? rulesQuestion(queue, rows) : targetsQuestion(queue);
}
