// The progress of the user's changes that run in the background. They go on when the screen is closed.

import { dialog } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { coalesce, Problem } from "../lib/net.js";
import { t } from "../lib/text.js";
import { attempt, button, explain } from "../lib/ui.js";
import { caseLink } from "../shell/case-labels.js";
import { changesConversations } from "../shell/rights.js";
import { call, on, unlessTemporary } from "../shell/session.js";

/** @param {Api.BulkProgress} change */
function showRefusals({ refusals, refused, total }) {
  /** @param {Api.BulkRefusal} refusal */
  const line = (refusal) =>
    h("li", {}, caseLink(refusal.number), `: ${explain(new Problem({ ...refusal, reason: "CONFLICT" }, 400))}`);
  dialog(t("bulk_failed", { failed: refused, count: total }), h("ul", "failures", refusals.map(line)));
}

/** @param {() => unknown} onend @param {AbortSignal} signal */
export function bulkProgress(onend, signal) {
  /** @type {Api.BulkProgress[]} */
  let changes = [];
  const element = h("div", "bulk-progress");
  const isRunning = () => changes.some(({ remaining }) => remaining > 0);

  /** @param {Api.BulkProgress} change */
  function line(change) {
    const { id, total, remaining, refused } = change;
    const remove = () => call("cases/bulk/remove", { id }).then(read);
    return h(
      "p",
      { class: "notice calm", key: id },
      h(
        "span",
        { role: remaining ? null : "status" },
        t("bulk_done", { done: total - remaining - refused, count: total }),
      ),
      remaining > 0 && h("progress", { max: total, value: total - remaining, "aria-label": t("bulk_progress") }),
      refused > 0 && button(t("bulk_refused", { count: refused }), () => showRefusals(change)),
      button(t(remaining ? "bulk_stop" : "close"), remove),
    );
  }

  const read = coalesce(async () => {
    const wasRunning = isRunning();
    changes = await call("cases/bulk");
    patch(element, changes.map(line));
    if (wasRunning && !isRunning()) await onend();
  });
  const refresh = () => attempt(() => read().catch(unlessTemporary));

  on(["second"], () => isRunning() && refresh(), signal);
  if (changesConversations()) refresh();
  return { element, read };
}
