// How many people are waiting for the mappings, who did not get everything, and whose deactivation was refused.

import { causeOf } from "../../components/bulk-changes.js";
import { h, patch } from "../../lib/dom.js";
import { coalesce, sleep } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { button, table } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { refusedDeactivations } from "./refused-deactivations.js";

const BUSY_POLL_MS = 1000;
const IDLE_POLL_MS = 10_000;

/** @param {Api.ProvisioningStatus} status @param {() => Promise<void>} retry */
function refusals({ refused, refused_total }, retry) {
  if (!refused.length) return [];
  const title = t("mappings_refused", { count: refused_total });
  return [
    h("div", "bar", h("h3", "grow", title), button(t("retry"), retry)),
    table(title, refused, [
      [t("name"), ({ name, email }) => [h("div", {}, name), h("small", {}, email)]],
      [t("reason"), ({ refusal }) => causeOf(refusal), "prose"],
    ]),
  ];
}

/** It keeps itself up to date until the page is left. @param {AbortSignal} signal */
export async function progressSection(signal) {
  const line = h("p", { class: "muted", role: "status" });
  const element = h("div", "stack");
  const deactivations = h("section", "stack deactivations");
  let [isBusy, wasBusy, readAt] = [false, false, 0];

  /** @type {() => Promise<void>} */
  const refresh = coalesce(async () => {
    readAt = performance.now();
    const status = await call("provisioning/status");
    isBusy = status.due > 0;
    wasBusy ||= isBusy;
    const finished = wasBusy && !status.refused_total ? t("mappings_applied") : "";
    patch(line, isBusy ? t("mappings_due", { count: status.due }) : finished);
    patch(element, refusals(status, retry));
    patch(deactivations, refusedDeactivations(status.refused_deactivations, refresh));
  });

  async function retry() {
    await call("provisioning/retry");
    await refresh();
  }

  async function poll() {
    while (!signal.aborted) {
      // After a failure, the next round asks again.
      if (isBusy || performance.now() - readAt > IDLE_POLL_MS) await refresh().catch(() => {});
      await sleep(BUSY_POLL_MS);
    }
  }

  await refresh();
  void poll();
  return { element: h("div", {}, line, element), deactivations, refresh };
}
