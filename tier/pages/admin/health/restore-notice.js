// What a restore may have lost, and what administrators must therefore do again.

import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { dateTime, t } from "../../lib/text.js";
import { button } from "../../lib/ui.js";
import { call } from "../../shell/session.js";

/** @param {Api.RestoreNotice} notice @param {() => Promise<void>} reload */
export function restoreNotice({ lost_since, restored_at }, reload) {
  async function dismiss() {
    const action = () => call("failures/dismiss-restore");
    await ask(t("restore_dismiss"), { text: t("restore_dismiss_text"), verb: t("restore_dismiss"), action });
    await reload();
  }
  const withdrawals = [
    t("restore_again_users"),
    t("restore_again_passwords"),
    t("restore_again_keys"),
    t("restore_again_secrets"),
    t("restore_again_customers"),
    t("restore_again_content"),
  ];
  return h(
    "section",
    "card padded stack",
    h("h2", {}, t("restore_title")),
    h("p", {}, t("restore_lost", { from: dateTime(lost_since), to: dateTime(restored_at) })),
    h("p", {}, t("restore_again")),
    h(
      "ul",
      {},
      withdrawals.map((text) => h("li", {}, text)),
    ),
    h("p", {}, t("restore_held")),
    h("div", "buttons", button(t("restore_dismiss"), dismiss)),
  );
}
