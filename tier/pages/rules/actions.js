// The kinds of actions: their first settings, services, icons and sentences.

import { icon } from "../lib/icons.js";
import { fill } from "../lib/text.js";
import { t, word } from "./texts.js";

/** @typedef {Api.RuleAction["kind"]} Kind */

/** @type {{[K in Kind]: Omit<Extract<Api.RuleAction, {kind: K}>, "kind">}} */
const SETTINGS = {
  ticket: {
    connection: "",
    subject: "",
    replaces_subject: false,
    comment: "",
    is_public: false,
    status: "",
    priority: "",
    tags: [],
    fields: {},
  },
  case: { connection: "", subject: "", replaces_subject: false, description: "", status: "", origin: "", fields: {} },
  slack: { connection: "", channel: "", text: "" },
  mail: { connection: "", to: [], subject: "", text: "" },
  call: { connection: "", method: "post", path: "", headers: {}, body: {} },
  tag: { add: [], remove: [] },
  priority: { priority: 1 },
  note: { text: "" },
};

export const ACTION_KINDS = /** @type {Kind[]} */ (Object.keys(SETTINGS));

/** The service that an action reaches; the others stay within the conversation. @type {Partial<Record<Kind, Api.Service>>} */
export const SERVICES = { ticket: "zendesk", case: "salesforce", slack: "slack", mail: "mail", call: "http" };

/** @type {Record<Kind, import("../lib/icons.js").Icon>} */
const SIGNS = {
  ticket: "inbox",
  case: "template",
  slack: "chat",
  mail: "email",
  call: "link",
  tag: "tag",
  priority: "flag",
  note: "edit",
};

/** @param {Kind} kind @param {object} [settings] @returns {Api.RuleAction} */
export const newAction = (kind, settings) =>
  /** @type {Api.RuleAction} */ ({ kind, ...structuredClone(SETTINGS[kind]), ...settings });

/** @param {string} kind */
export const actionName = (kind) => word("action", kind);

/** @param {string} kind */
export const actionIcon = (kind) => icon(SIGNS[/** @type {Kind} */ (kind)] ?? "send");

/** An action in a few words. @param {Api.RuleAction} action @param {string} connection its name */
export function describeAction(action, connection) {
  const does = (/** @type {object} */ values = {}) =>
    fill(word("does", action.kind), { connection: connection || "…", ...values });
  switch (action.kind) {
    case "slack":
      return does({ channel: action.channel || connection || "…" });
    case "mail":
      return does({ to: action.to.join(", ") || "…" });
    case "tag": {
      const added = action.add.length > 0 && t("adds_tags", { tags: action.add.join(", ") });
      const removed = action.remove.length > 0 && t("removes_tags", { tags: action.remove.join(", ") });
      return [added, removed].filter(Boolean).join(", ");
    }
    case "priority":
      return does({ priority: action.priority });
    default:
      return does();
  }
}
