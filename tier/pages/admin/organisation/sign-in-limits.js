// How long sign-ins last, and the networks from which they may come.

import { form } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { call } from "../../shell/session.js";

/** The server's limits. */
const IDLE_MINUTES = { min: 5, max: 1440 };
const LONGEST_HOURS = { min: 1, max: 168 };

/** @returns {Promise<{element: HTMLElement, hasChanges(): boolean}>} */
export async function limitsForm() {
  const { limits, own_address, is_behind_unlisted_proxy } = await call("sign-in-limits");
  let original = limits;
  let hasChanges = false;

  const element = form({
    fields: [
      field("idle_minutes", { type: "number", ...IDLE_MINUTES, hint: t("idle_minutes_hint") }),
      field("longest_hours", { type: "number", ...LONGEST_HOURS, required: true, hint: t("longest_hours_hint") }),
      field("networks", { type: "lines", hint: t("staff_networks_hint", { address: own_address }) }),
    ],
    values: limits,
    details: is_behind_unlisted_proxy && h("p", "notice", t("unlisted_proxy", { address: own_address })),
    verb: t("save_limits"),
    async action(values) {
      await call("sign-in-limits/save", { ...values, original });
      original = (await call("sign-in-limits")).limits;
      hasChanges = false;
      toast(t("saved"));
    },
  });
  element.classList.add("card", "sign-in-limits");
  element.prepend(h("h2", {}, t("sign_in_limits")));
  element.addEventListener("input", () => {
    hasChanges = true;
  });
  return { element, hasChanges: () => hasChanges };
}
