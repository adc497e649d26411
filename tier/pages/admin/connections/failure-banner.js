// The notice to administrators of connections and rules that keep failing.

import { h } from "../../lib/dom.js";
import { isolated, t } from "../../lib/text.js";
import { directory, url } from "../../shell/session.js";
import { causeOf } from "./error-texts.js";

/** Connections come first, since their failure is often the rules' cause. */
export function automationNotice() {
  const connections = directory.automation_notices.filter(({ kind }) => kind === "connection");
  const isRule = !connections.length;
  const failing = isRule ? directory.automation_notices : connections;
  const count = new Set(failing.map(({ id }) => id)).size;
  const [{ id, name, cause }] = failing;
  const values = { count, name: isolated(name), cause: causeOf(cause) };
  if (isRule) {
    const log = url("/admin/runs", count > 1 ? { state: "failed" } : { rule: id });
    return notice(t(count > 1 ? "connection_rules_failing" : "connection_rule_failing", values), log);
  }
  return notice(t(count > 1 ? "connections_failing" : "connection_failing", values), url("/admin/connections"));
}

/** @param {string} text @param {string} href */
const notice = (text, href) =>
  h("p", { class: "notice", key: "automations" }, text, h("a", { href }, t("connection_look")));
