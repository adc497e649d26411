// Sets the service target or the dispositions of the selected queues.

import { causeOf, changeAll } from "../../components/bulk-changes.js";
import { optional } from "../../components/editable-table.js";
import { ask } from "../../lib/dialog.js";
import { fold } from "../../lib/folding.js";
import { field } from "../../lib/form.js";
import { choices, t } from "../../lib/text.js";
import { CHANNELS } from "../../shell/labels.js";
import { call } from "../../shell/session.js";
import { setChannelTarget } from "./channel-targets.js";
import { confirmDispositions } from "./dispositions.js";

/** @typedef {import("../../components/editable-table.js").Selected} Selected */

/** The server's limit. */
const QUEUES_PER_CALL = 50;

/** @param {TextKey} title @param {Selected} selected @param {Partial<Api.ChangeQueues>} wanted */
async function change(title, { ids, reload }, wanted) {
  await changeAll(t(title), ids, QUEUES_PER_CALL, async (queues) => {
    const leftOut = await call("queues/change", { queues, ...wanted });
    return leftOut.map(({ name, refusal }) => ({ name, cause: causeOf(refusal) }));
  });
  await reload();
}

/** @param {import("../../components/editable-table.js").ChangeSelected} changeSelected @param {Selected} selected */
export async function setTarget(changeSelected, selected) {
  const when = (/** @type {Json} */ { target_change }) => target_change === "set";
  const given = await ask(t("queue_target"), {
    text: `${t("queue_target_text")} ${t("selected_count", { count: selected.ids.length })}`,
    fields: [
      field("channel", optional(choices("channel", CHANNELS), t("queue_general_target"))),
      field("target_change", { type: "select", choices: choices("target_change", ["set", "remove"]) }),
      field("percent", { type: "number", min: 1, max: 100, required: true, when }),
      field("within", { name: "within_ms", type: "duration", required: true, hint: t("queue_within_hint"), when }),
    ],
    values: { percent: 80, within_ms: 20_000 },
    action() {},
  });
  if (!given) return;
  const target = when(given) ? { percent: given.percent, within_ms: given.within_ms } : undefined;
  if (given.channel) await changeSelected(t("queue_target"), ({ id }) => setChannelTarget(id, given.channel, target));
  else await change("queue_target", selected, target ? { target } : { remove_target: true });
}

/** @param {Json} values of the dialog @returns {Partial<Api.ChangeQueues>} */
function dispositionChange({ disposition_change, dispositions, requirement }) {
  return {
    add_dispositions: disposition_change === "add" ? dispositions : [],
    remove_dispositions: disposition_change === "remove" ? dispositions : [],
    dispositions: disposition_change === "replace" ? dispositions : null,
    disposition_required: requirement === "keep" ? null : requirement === "required",
  };
}

/** @param {Selected} selected */
export async function setDispositions(selected) {
  const changes = choices("disposition_change", ["add", "remove", "replace", "clear"]);
  const given = await ask(t("dispositions"), {
    text: t("selected_count", { count: selected.ids.length }),
    fields: [
      field("disposition_change", { type: "select", choices: changes }),
      field("dispositions", {
        type: "lines",
        hint: t("queue_dispositions_hint"),
        when: ({ disposition_change }) => disposition_change !== "clear",
      }),
      field("disposition_requirement", {
        name: "requirement",
        type: "select",
        choices: choices("disposition_requirement", ["keep", "required", "optional"]),
      }),
    ],
    async action({ disposition_change, dispositions, requirement }) {
      if (disposition_change === "clear") return confirmDispositions(selected.ids, () => true);
      // Only the requirement may change without a list. An empty list must not replace anything by accident.
      if (!dispositions.length && (disposition_change === "replace" || requirement === "keep"))
        throw new Error(t("enter_disposition"));
      if (disposition_change === "add") return;
      const listed = dispositions.map(fold);
      await confirmDispositions(
        selected.ids,
        (name) => listed.includes(fold(name)) === (disposition_change === "remove"),
      );
    },
  });
  if (!given) return;
  const cleared = given.disposition_change === "clear" && { dispositions: [] };
  await change("dispositions", selected, { ...dispositionChange(given), ...cleared });
}
