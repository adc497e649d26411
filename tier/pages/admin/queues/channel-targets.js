// The service targets of a queue's single channels.

import { listAll } from "../../components/editable-table.js";
import { field } from "../../lib/form.js";
import { choices, t } from "../../lib/text.js";
import { CHANNELS } from "../../shell/labels.js";
import { call } from "../../shell/session.js";

/** @typedef {ListRows["Queues"] & {channelTargets: Api.SaveChannelTargets["targets"]}} QueueWithTargets */

/** @returns {Promise<QueueWithTargets[]>} */
export async function loadQueues() {
  const [queues, targets] = await Promise.all([listAll("Queues"), call("queues/channel-targets")]);
  return queues.map((queue) => ({ ...queue, channelTargets: targets[queue.id] ?? {} }));
}

export function channelTargetsField() {
  const target = [
    field("channel", { type: "select", choices: choices("channel", CHANNELS) }),
    field("percent", { label: `${t("queue_target_column")} (%)`, type: "number", min: 1, max: 100, required: true }),
    field("within", { name: "within_ms", type: "duration", required: true }),
  ];
  return field("channel_targets", { type: "rows", fields: target, hint: t("channel_targets_text") });
}

/** The value of that field. @param {QueueWithTargets} queue */
export const channelTargetRows = ({ channelTargets }) =>
  Object.entries(channelTargets).map(([channel, target]) => ({ channel, ...target }));

/** @param {(Api.ChannelTarget & {channel: Api.Channel})[]} rows */
export function targetsByChannel(rows) {
  const targets = Object.fromEntries(rows.map(({ channel, ...target }) => [channel, target]));
  if (Object.keys(targets).length < rows.length) throw new Error(t("channel_target_repeated"));
  return targets;
}

/** Saves them if they differ. @param {QueueWithTargets} queue @param {(Api.ChannelTarget & {channel: Api.Channel})[]} rows */
export async function saveChannelTargets(queue, rows) {
  const targets = targetsByChannel(rows);
  if (JSON.stringify(targets) === JSON.stringify(queue.channelTargets)) return;
  await call("queues/save-channel-targets", { queue: queue.id, targets, original: { targets: queue.channelTargets } });
  queue.channelTargets = targets;
}

/** Keeps the targets of the other channels. @param {string} queue @param {Api.Channel} channel @param {Api.ChannelTarget} [target] nothing removes it */
export async function setChannelTarget(queue, channel, target) {
  const stored = await call("queues/channel-targets");
  await call("queues/save-channel-targets", { queue, targets: { ...stored[queue], [channel]: target } });
}
