// The kinds of actions: their first settings, services, icons and sentences.

import { isSetUp } from "../flows/case-variables.js";
import { icon } from "../lib/icons.js";
import { fill, span } from "../lib/text.js";
import { agentName, fieldLabel, fieldValueText, queueName, stateName } from "./case-names.js";
import { t, word } from "./texts.js";

/** @typedef {Api.RuleAction["kind"]} Kind */

/** @type {{[K in Kind]: Omit<Extract<Api.RuleAction, {kind: K}>, "kind">}} */
const SETTINGS = {
  reply: { text: "" },
  state: { state: "pending", reminder_s: 0 },
  assign: { queue: "", agent: "" },
  fields: { fields: {} },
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

export const offeredKinds = () => ACTION_KINDS.filter((kind) => kind !== "fields" || isSetUp("case.fields"));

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
  reply: "reply",
  state: "check",
  assign: "transfer",
  fields: "bullets",
};

/** @param {Kind} kind @param {object} [settings] @returns {Api.RuleAction} */
export const newAction = (kind, settings) =>
  /** @type {Api.RuleAction} */ ({ kind, ...structuredClone(SETTINGS[kind]), ...settings });

/** @param {string} kind */
export const actionName = (kind) => word("action", kind);

/** @param {string} kind */
export const actionIcon = (kind) => icon(SIGNS[/** @type {Kind} */ (kind)] ?? "send");

/** @param {[name: string, value: string]} entry */
function describeFieldValue([name, value]) {
  return t(value ? "sets_field" : "clears_field", { name: fieldLabel(name), value: fieldValueText(name, value) });
}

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
    case "state": {
      const reminder = action.reminder_s > 0 && t("with_reminder", { time: span(action.reminder_s * 1000, true) });
      return [does({ state: stateName(action.state) }), reminder].filter(Boolean).join(", ");
    }
    case "assign":
      return does({ names: [agentName(action.agent), queueName(action.queue)].filter(Boolean).join(", ") || "…" });
    case "fields":
      return Object.entries(action.fields).map(describeFieldValue).join(", ");
    default:
      return does();
  }
}
