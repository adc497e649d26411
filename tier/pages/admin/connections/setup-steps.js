// The steps that follow a connection's settings: its test, its signing secret, its sign-in.

import { signInLabel } from "../../components/oauth-sign-in.js";
import { ask, dialog } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { isolated, t } from "../../lib/text.js";
import { button } from "../../lib/ui.js";
import { call, url } from "../../shell/session.js";
import { reportArea, testReport } from "../health/test-report.js";
import { snippet } from "../touchpoints/install.js";
import { connectionErrorTexts } from "./error-texts.js";

/** @typedef {import("./form.js").Connection} Connection */

/** @param {HTMLDialogElement} element */
export const closing = (element) => new Promise((closed) => element.addEventListener("close", closed));

/**
 * Tests, and shows the report.
 * @param {Pick<Connection, "id" | "service">} connection @param {Element} area @param {string} [failed] the words for a failure
 */
export async function testConnection({ id, service }, area, failed) {
  patch(area, t("testing"));
  const outcome = await call("connections/test", { id }).finally(() => patch(area));
  const account = outcome.tested?.account;
  const more = account && h("p", {}, t("connection_account", { account: isolated(account) }));
  patch(area, testReport(outcome, connectionErrorTexts(service), { failed, more }));
  area.lastElementChild?.scrollIntoView({ block: "nearest" });
  return outcome;
}

/** @param {Connection} connection @param {string} secret */
export function showSecret(connection, secret) {
  const report = reportArea();
  const controls = [
    button(t("test"), () => testConnection(connection, report)),
    button(t("connection_done"), () => element.close(), { look: "primary" }),
  ];
  const content = [
    h("p", "notice", t("shown_once")),
    snippet("signing_secret", secret),
    h("p", "muted", t("connection_secret_use")),
    h("div", "buttons", report, controls),
  ];
  const element = dialog(connection.name, h("div", "stack", content), "connection");
  return closing(element);
}

/** @param {Connection} connection */
export async function renewSecret(connection) {
  let secret = "";
  await ask(t("connection_renew"), {
    text: t("connection_renew_text", connection),
    verb: t("create"),
    async action() {
      secret = (await call("connections/renew", { id: connection.id })).signing_secret;
    },
  });
  if (secret) await showSecret(connection, secret);
}

/** Its label, and its action. Another screen may hold an unsaved draft, so there it opens a tab. @param {Connection} connection */
export function signInOf({ id, settings }) {
  const address = url("/api/oauth/start", { connection: id });
  return {
    label: t(signInLabel(/** @type {Json} */ (settings).provider)),
    leave: () => open(address, location.pathname === "/admin/connections" ? "_self" : "_blank", "noopener"),
  };
}

/** @param {Connection} connection */
export function askToSignIn(connection) {
  const { label, leave } = signInOf(connection);
  function go() {
    leave();
    element.close();
  }
  const content = [
    h("p", {}, t("connection_sign_in_text")),
    snippet("redirect_address", `${location.origin}/api/oauth/callback`),
    h("div", "buttons", button(label, go, { look: "primary" })),
  ];
  const element = dialog(connection.name, h("div", "stack", content), "connection");
  return closing(element);
}
