// The parts of an entry in the audit log's table.

import { truncatedTags } from "../../components/truncated-tags.js";
import { h } from "../../lib/dom.js";
import { dateTime, labelOfField, span, t, word } from "../../lib/text.js";
import { has, hasAny } from "../../shell/rights.js";
import { directory, url } from "../../shell/session.js";

/** @typedef {Api.AuditPage["names"]} Names */

/** An entry's further changes are folded away. */
const CHANGES_SHOWN = 3;
const STORED_ID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
const CLUSTER_ID = /^[a-z]+(_\d+)+$/;
const ABOUT_CONVERSATION =
  /^(conversations\/|download\/(?!set-aside$|audit-log$)|html$|reporting\/conversation$|rules\/(try|firing)$|Supervisor\/)/;

/** @param {Api.AuditEntry} entry */
export function result({ outcome }) {
  if (outcome === "OK") return h("span", "tag good", t("succeeded"));
  return h(
    "span",
    { class: "tag warm", title: outcome },
    outcome ? word("refusal", outcome, t("audit_refused")) : t("not_known"),
  );
}

/** The log holds no customer's name: a link leads to the record while it exists. @param {string} action @param {string} id @param {string} domain */
function reference(action, id, domain) {
  const isAboutContact = action.startsWith("contacts/") || action === "download/person";
  if (isAboutContact && !hasAny("contacts.search", "contacts.view")) return t("contact");
  if (isAboutContact) return h("a", { href: url(`/contacts/${id}`) }, t("contact"));
  // A case has the id of its first conversation.
  const isAboutCase = /^cases\/(update|merge|split|link)$/.test(action);
  if (!isAboutCase && !ABOUT_CONVERSATION.test(action)) return null;
  if (!has("conversations.view")) return t("conversation");
  // A link into another workspace needs a full page load.
  const target = domain === directory.domain.id ? null : "_self";
  return h("a", { href: url(`/history/${id}`, { domain }), target }, t("conversation"));
}

/** An e-mail address is no id: it may have passed to someone else. @param {string} text @param {Names} names */
const nameOfId = (text, names) => (Object.hasOwn(names, text) && !text.includes("@") ? names[text] : undefined);

/** The text of a built-in role, a right or another word of the server. @param {string} action @param {string} part */
function fixedWord(action, part) {
  if (action === "sign-in-rule/save") return word("sign_in_rule", part);
  return word("role", part, "") || word("right", part, "") || word("subject", part);
}

/** @param {Api.AuditEntry} entry @param {Names} names */
export function target({ action, subject, client, changes }, names) {
  const parts = subject.split(", ").filter((part) => part && part !== client);
  const domain = parts[0]?.startsWith("dom_") ? String(parts.shift()) : directory.domain.id;
  const isNameless = (/** @type {string} */ part) => !names[part] && (STORED_ID.test(part) || CLUSTER_ID.test(part));
  /** @param {string} part */
  const nameOf = (part) => nameOfId(part, names) ?? fixedWord(action, part);
  const things = new Set(parts.filter((part) => !isNameless(part)).map(nameOf));
  for (const { name } of changes.list) if (name) things.add(name);
  const records = parts.filter((part) => isNameless(part) && STORED_ID.test(part));
  return [
    things.size > 0 && truncatedTags([...things]),
    records.map((id) => [reference(action, id, domain), " "]),
    domain !== directory.domain.id && h("small", {}, t("in_domain", { name: names[domain] ?? domain })),
    changeList(changes, names),
  ];
}

/** A value as a person reads it, with names in place of ids. @param {unknown} value @param {Names} names @returns {string} */
function valueText(value, names) {
  if (typeof value === "boolean") return t(value ? "audit_yes" : "audit_no");
  if (value === "(hidden)") return t("audit_hidden");
  if (typeof value === "string") return nameOfId(value, names) ?? value;
  if (value === null || typeof value !== "object") return String(value ?? "");
  /** @param {unknown} part */
  const nested = (part) => {
    const text = valueText(part, names);
    return text && typeof part === "object" && !Array.isArray(part) ? `(${text})` : text;
  };
  if (Array.isArray(value)) return value.map(nested).join(", ");
  const given = Object.entries(value).filter(([, part]) => nested(part));
  return given.map(([name, part]) => `${name}: ${nested(part)}`).join("; ");
}

/** A setting's name says whether it is a moment or a duration. @param {string} field @param {unknown} value */
function timeText(field, value) {
  if (typeof value !== "number") return undefined;
  if (field.endsWith("_at")) return dateTime(value);
  return field.endsWith("_ms") && value % 1000 === 0 ? span(value, true) : undefined;
}

/** @param {Api.AuditChanges} changes @param {Names} names */
function changeList({ list, is_incomplete }, names) {
  const hasSeveralThings = list.some(({ name }) => name !== list[0].name);
  /** A setting has the label of its form, or else its name in configuration files. @param {Api.AuditChange} change */
  function line({ name, field, old, new: value }) {
    const [before, after] = [old, value].map((one) => timeText(field, one) ?? valueText(one, names));
    const label = `${hasSeveralThings ? `${name} · ` : ""}${labelOfField(field.replace(/\[\d+\]$/, "")) ?? field}: `;
    const values = [before && h("del", {}, before), before && " → ", h("ins", {}, after || t("audit_empty"))];
    return h("li", {}, h("span", "muted", label), values);
  }
  const rest = list.slice(CHANGES_SHOWN);
  const summary = h("summary", {}, t("audit_more_changes", { count: rest.length }));
  return [
    list.length > 0 && h("ul", "audit-changes", list.slice(0, CHANGES_SHOWN).map(line)),
    rest.length > 0 && h("details", {}, summary, h("ul", "audit-changes", rest.map(line))),
    is_incomplete && h("small", {}, t("audit_incomplete")),
  ];
}

/** An entry of an earlier release has only an e-mail address, which may have passed to someone else. @param {Api.AuditEntry} entry @param {Names} names */
export function actor({ actor, actor_id, client }, names) {
  const name = names[actor_id || actor];
  const detail = actor.includes("@") ? actor : t("api_key");
  return [
    h("div", {}, name ?? word("subject", actor)),
    name && h("small", {}, detail),
    client && h("small", {}, client),
  ];
}
