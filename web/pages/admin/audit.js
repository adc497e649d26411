// The audit log of the account.

import { h, patch } from "../lib/dom.js";
import { dateTime, t } from "../lib/text.js";
import { button, table } from "../lib/ui.js";
import { call } from "../shell/session.js";

/** @param {Api.AuditEntry} entry */
const result = ({ outcome }) =>
  outcome === "OK" ? h("span", "tag good", t("succeeded")) : h("span", "tag warm", outcome || t("not_known"));

/** @param {HTMLElement} element */
export async function audit(element) {
  const results = element.appendChild(h("div", "stack"));
  /** @param {string} before */
  async function turn(before) {
    const { rows, next } = await call("audit", { before });
    patch(
      results,
      table(t("audit"), rows, [
        [t("made_at"), (one) => dateTime(one.made_at)],
        [t("actor"), (one) => one.actor],
        [t("action"), (one) => one.action],
        [t("target"), (one) => one.subject],
        [t("outcome"), result],
      ]),
      h(
        "div",
        "buttons",
        before && button(t("first_page"), () => turn("")),
        next && button(t("next_page"), () => turn(next)),
      ),
    );
  }
  await turn("");
}
