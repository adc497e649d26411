// The capacity that a conversation takes on each channel: usually, and while it awaits its customer.

import { channelChoices } from "../../components/editable-table.js";
import { guardLeaving } from "../../components/leave-guard.js";
import { tryLastWeekButton } from "../../components/try-last-week.js";
import { form } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { fields } from "../../lib/form.js";
import { addStyles } from "../../lib/styles.js";
import { t } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { routingSaver } from "./saving.js";

const WRITTEN_CHANNELS = channelChoices.filter(([name]) => name !== "CHANNEL_VOICE");

/** The same as the server's `handling_of_new_domains`: only a chat keeps its weight while it awaits its customer. */
export const HANDLING_OF_NEW_DOMAINS = {
  channels: WRITTEN_CHANNELS.filter(([name]) => name !== "CHANNEL_CHAT").map(([channel]) => ({
    channel,
    idle_weight: 0,
  })),
};

/** @param {string} channel */
const idleName = (channel) => `idle ${channel}`;

/** @param {Cluster.Handling | undefined} handling @param {string} channel */
const handlingOf = (handling, channel) => handling?.channels.find((one) => one.channel === channel);

/** @param {Choice} choice @returns {Field} */
const weightField = ([name, label]) => ({ name, label, type: "number", min: 1, max: 100, required: true });

/** @param {Choice} choice @returns {Field[]} */
const channelFields = ([name, label]) => [
  weightField([name, label]),
  {
    name: idleName(name),
    label: t("idle_weight", { channel: label }),
    type: "number",
    min: 0,
    max: 100,
    placeholder: t("idle_weight_none"),
  },
];

/** The handling is replaced as a whole, so it keeps its other parts. @param {Cluster.Handling | undefined} handling @param {Json} values */
function withIdleWeights(handling, values) {
  const channels = channelChoices.map(([channel]) => {
    const own = { ...handlingOf(handling, channel), channel };
    return idleName(channel) in values ? { ...own, idle_weight: values[idleName(channel)] ?? undefined } : own;
  });
  return { ...handling, channels: channels.filter((one) => one.idle_weight != null || one.connect_ms != null) };
}

/** @param {Json} values */
const toWeights = (values) => WRITTEN_CHANNELS.map(([channel]) => ({ channel, points: values[channel] }));

/** @param {Json} values @param {Cluster.Handling | undefined} handling the saved one */
function toSettings(values, handling) {
  /** @type {Json} */
  const settings = { weights: toWeights(values) };
  const changesIdleWeight = WRITTEN_CHANNELS.some(
    ([channel]) => values[idleName(channel)] !== (handlingOf(handling, channel)?.idle_weight ?? null),
  );
  if (changesIdleWeight) settings.handling = withIdleWeights(handling, values);
  return settings;
}

/**
 * The form for a what-if. It has no idle weights, because a replay does not know when a customer was awaited.
 * @param {Cluster.Domain} domain @param {Partial<Cluster.DomainSettings>} unsaved shown in place of the saved values
 * @returns {Omit<import("../../components/try-last-week.js").RoutingQuestion, "action">}
 */
export function weightsQuestion({ settings }, unsaved = {}) {
  const usual = (unsaved.weights ?? settings?.weights ?? []).map(({ channel, points }) => [channel, points]);
  return {
    fields: WRITTEN_CHANNELS.map(weightField),
    values: Object.fromEntries(usual),
    toChange: (values) => ({ kind: "routing", settings: { weights: toWeights(values) } }),
  };
}

/** @param {HTMLElement} element */
export async function weights(element) {
  const [domain] = await Promise.all([call("Admin/GetDomain"), addStyles("admin/cases")]);
  const question = weightsQuestion(domain);
  const idle = WRITTEN_CHANNELS.map(([channel]) => [
    idleName(channel),
    handlingOf(domain.handling, channel)?.idle_weight,
  ]);
  const controls = fields(WRITTEN_CHANNELS.flatMap(channelFields), { ...question.values, ...Object.fromEntries(idle) });
  const saveRouting = routingSaver(domain);
  let saved = JSON.stringify(controls.read());

  async function action() {
    const typed = controls.read();
    await saveRouting(toSettings(typed, (await call("Admin/GetDomain")).handling));
    toast(t("saved"));
    saved = JSON.stringify(typed);
  }

  const tryButton = tryLastWeekButton(() => question.toChange(controls.read()));
  const page = form({ action }, tryButton);
  page.prepend(h("p", {}, t("idle_weight_hint")), controls.element);
  element.append(h("div", "card padded channel-weights", page));
  guardLeaving(page, () => JSON.stringify(controls.read()) !== saved);
}
