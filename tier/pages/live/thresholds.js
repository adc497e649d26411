// The pages of a user's thresholds: the general ones, and those of one queue.

import { itemHeading } from "../components/item-page.js";
import { returnAfterSave, showForm } from "../components/page-form.js";
import { h } from "../lib/dom.js";
import { fields } from "../lib/form.js";
import { t } from "../lib/text.js";
import { button, empty } from "../lib/ui.js";
import { isForTeamsOnly } from "../shell/rights.js";
import { call, directory } from "../shell/session.js";
import { address } from "./filter.js";

/** @typedef {import("../lib/dialog.js").Question} Question */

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

/** The server refuses this too, but does not say in which pair. @param {Field[]} pairs @param {Json} values */
function checkOrder(pairs, values) {
  for (const { name, label } of pairs) {
    const { warning, critical } = values[name];
    if (critical && warning > critical) throw new Error(t("live_threshold_order", { name: label }));
  }
}

/** Reads the layout again, because another tab may have changed it. @param {(layout: Api.LiveLayout) => Partial<Api.LiveLayout>} changesTo */
async function changeLayout(changesTo) {
  const layout = await call("live/layout");
  await call("live/save-layout", { ...layout, ...changesTo(layout) });
}

/** @param {string} queue @param {Api.LiveThresholds} [thresholds] without them, the general ones apply */
const saveOwnThresholds = (queue, thresholds) =>
  changeLayout(({ own_thresholds }) => {
    const { [queue]: _, ...others } = own_thresholds;
    return { own_thresholds: thresholds ? { ...others, [queue]: thresholds } : others };
  });

/** The thresholds of all queues, and of agents. @param {Api.LiveLayout} layout @returns {Question} */
const generalQuestion = (layout) => ({
  fields: [...(isForTeamsOnly("live.view") ? [] : queueFields()), pair("away_ms")],
  values: { ...layout.thresholds, away_ms: layout.away_ms },
  action: ({ away_ms, ...thresholds }) => changeLayout(() => ({ thresholds, away_ms })),
});

/** @param {Api.LiveLayout} layout @param {string} queue @param {() => void} onRemoved @returns {Question} */
function queueQuestion(layout, queue, onRemoved) {
  const own = layout.own_thresholds[queue];
  return {
    fields: queueFields(),
    values: own ?? layout.thresholds,
    more: own && button(t("live_use_general"), () => saveOwnThresholds(queue).then(onRemoved)),
    action: (thresholds) => saveOwnThresholds(queue, thresholds),
  };
}

/** @param {HTMLElement} element @param {string} [queueId] without it, the page has the general thresholds */
export async function showThresholds(element, queueId) {
  const back = address("/live");
  const layout = await call("live/layout");
  const queue = directory.queues.find(({ id }) => id === queueId);
  element.append(itemHeading(queue ? `${t("live_thresholds")}: ${queue.name}` : t("live_thresholds"), back));
  if (queueId && !queue) return element.append(empty("warning", t("live_queue_missing")));
  const onSaved = () => returnAfterSave(element, back);
  const question = queue ? queueQuestion(layout, queue.id, onSaved) : generalQuestion(layout);
  /** @param {Json} values */
  function action(values) {
    checkOrder(question.fields ?? [], values);
    return question.action(values);
  }
  showForm(element, { ...question, action, text: t("live_thresholds_text") }, { onSaved, cancelAddress: back });
}
