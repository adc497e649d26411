// The identity provider's requests to deactivate a user that were refused, in whole or in part.

import { h } from "../../lib/dom.js";
import { moment, t, word } from "../../lib/text.js";
import { button, table } from "../../lib/ui.js";
import { has } from "../../shell/rights.js";
import { call, url } from "../../shell/session.js";

/** @param {Api.RefusedDeactivation} refusal */
const person = ({ id, name, email }) => [
  h("div", {}, has("people.manage") ? h("a", { href: url(`/admin/people/${id}`) }, name) : name),
  h("small", {}, email),
];

/** @param {Api.RefusedDeactivation} refusal */
const access = ({ is_shut_out }) =>
  is_shut_out ? h("span", "tag", word("person", "disabled")) : h("span", "tag bad", t("deactivation_has_access"));

/** The detail is SCIM's own error, which the provider's log has too. @param {Api.RefusedDeactivation} refusal */
const cause = ({ reason, detail }) => [
  h("div", {}, word("deactivation_reason", reason, t("deactivation_failed"))),
  reason !== "LAST_ADMINISTRATOR" && h("small", { lang: "en" }, detail),
];

/** @param {Api.RefusedDeactivation[]} refusals @param {() => Promise<void>} refresh */
export function refusedDeactivations(refusals, refresh) {
  if (!refusals.length) return [];

  /** @param {Api.RefusedDeactivation} refusal */
  const dismiss = ({ id }) =>
    button(t("dismiss_failures"), () => call("provisioning/dismiss-refusal", { id }).then(refresh));

  const title = t("deactivations_refused");
  return [
    h("h2", {}, title),
    h("p", "muted", t("deactivations_refused_text")),
    table(title, refusals, [
      [t("name"), person],
      [t("deactivation_access"), access],
      [t("reason"), cause, "prose"],
      [t("deactivation_time"), ({ refused_at }) => moment(refused_at), "unbroken"],
      [t("actions"), dismiss, "controls"],
    ]),
  ];
}
