// The dialogs for a user's thresholds.

import { ask } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { fields } from "../lib/form.js";
import { t } from "../lib/text.js";
import { button } from "../lib/ui.js";
import { isForTeamsOnly } from "../shell/rights.js";

/** @param {keyof Api.LiveThresholds | "away_ms"} name @returns {Field} */
function pair(name) {
  /** @type {Partial<Field>} */
  const kind = name.endsWith("_ms") ? { type: "duration" } : { type: "number", min: 1 };
  const both = [
    { ...kind, name: "warning", label: t("live_warning") },
    { ...kind, name: "critical", label: t("live_critical") },
  ];
  return {
    name,
    label: t(`live_threshold.${name}`),
    control({ label }, value) {
      const form = fields(both, value);
      const read = () => ({ warning: form.read().warning || null, critical: form.read().critical || null });
      return { element: h("fieldset", "field threshold", h("legend", {}, label), form.element), read };
    },
  };
}

const queueFields = () => /** @type {const} */ (["waiting", "wait_ms", "inbox_ms", "reply_ms", "shortfall"]).map(pair);

/** Those of all queues, and of agents. @param {Api.LiveLayout} layout @param {LiveControls} controls */
export const editThresholds = (layout, controls) =>
  ask(t("live_thresholds"), {
    text: t("live_thresholds_text"),
    fields: [...(isForTeamsOnly("live.view") ? [] : queueFields()), pair("away_ms")],
    values: { ...layout.thresholds, away_ms: layout.away_ms },
    action: ({ away_ms, ...thresholds }) => controls.save({ ...layout, thresholds, away_ms }),
  });

/** @param {Api.LiveQueue} queue @param {Api.LiveLayout} layout @param {LiveControls} controls */
export function editOwnThresholds({ id, name }, layout, controls) {
  const { [id]: own, ...others } = layout.own_thresholds;
  const remove = button(t("live_use_general"), async () => {
    await controls.save({ ...layout, own_thresholds: others });
    remove.closest("dialog")?.close();
  });
  return ask(`${t("live_thresholds")}: ${name}`, {
    text: t("live_thresholds_text"),
    fields: queueFields(),
    values: own ?? layout.thresholds,
    more: own && remove,
    action: (thresholds) => controls.save({ ...layout, own_thresholds: { ...others, [id]: thresholds } }),
  });
}
