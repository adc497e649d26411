// The columns that a list of cases can have.

import { tagBadges } from "../desk/lists/badges.js";
import { customFieldText, definedFields } from "../lib/custom-fields.js";
import { h } from "../lib/dom.js";
import { inBrowser } from "../lib/storage.js";
import { dateTime, moment, span, t } from "../lib/text.js";
import { caseFlags, caseStateTag, deadlineTag } from "../shell/case-labels.js";
import { channel, clippedName, priority } from "../shell/labels.js";
import { directory, now } from "../shell/session.js";
import { nextDeadline, queueName } from "./case-row.js";

const DEFAULT_COLUMNS = ["subject", "number", "customer", "state", "priority", "due", "queue", "owner", "age"];
const STORAGE_KEY = `case-columns.${directory.user.id}`;
const TAGS_SHOWN = 2;

/**
 * @typedef {object} Column
 * @property {string} name as saved views have it
 * @property {string} label
 * @property {(row: Api.CaseRow) => Child} cell
 * @property {Api.CaseOrder[]} [orders] those that a press on its heading goes through
 */

/** The columns of the built-in views, which the browser remembers. @returns {string[]} */
export const usualColumns = () => inBrowser.get(STORAGE_KEY) ?? DEFAULT_COLUMNS;

/** @param {string[]} names */
export const setUsualColumns = (names) => inBrowser.set(STORAGE_KEY, names);

/** A text that may be too long for its column. @param {string} text */
const clipped = (text) => text && h("bdi", { class: "clip", title: text }, text);

/** @param {number} at */
const timeSince = (at) => h("span", { title: dateTime(at) }, span(now() - at));

/** @param {Api.CaseRow} row */
function due(row) {
  const deadline = nextDeadline(row);
  return deadline && deadlineTag(deadline);
}

/** A failed message says more than the state that it has caused. @param {Api.CaseRow} row */
const stateCell = (row) => (row.failure === "new" ? caseFlags(row)[0] : caseStateTag(row.state));

/** @param {Api.CaseRow} row */
function lastMessage({ latest: { customer_wrote_at, replied_at } }) {
  const at = Math.max(customer_wrote_at ?? 0, replied_at ?? 0);
  return at > 0 && [timeSince(at), ` · ${t(at === replied_at ? "author.agent" : "author.customer")}`];
}

/** @param {Api.CustomField} definition @returns {Column} */
const fieldColumn = (definition) => ({
  name: `field.${definition.name}`,
  label: definition.label,
  cell: ({ fields }) => clipped(customFieldText(definition, fields[definition.name])),
});

/** All but the subject, which always comes first. What the workspace has not set up is left out. @returns {Column[]} */
export function optionalColumns() {
  const { has_sla_policies, has_companies, domain, fields } = directory;
  /** @type {(Column | false)[]} */
  const columns = [
    { name: "number", label: t("backlog_number"), cell: (row) => row.number },
    { name: "customer", label: t("author.customer"), cell: (row) => h("bdi", "clip", clippedName(row.latest)) },
    has_companies && { name: "company", label: t("company"), cell: (row) => clipped(row.company_name) },
    { name: "state", label: t("backlog_state"), cell: stateCell },
    { name: "priority", label: t("priority"), cell: (row) => priority(row.priority), orders: ["priority"] },
    has_sla_policies && { name: "due", label: t("backlog_due"), cell: due, orders: ["due"] },
    has_sla_policies && { name: "policy", label: t("backlog_policy"), cell: (row) => clipped(row.policy_name) },
    { name: "queue", label: t("queue"), cell: (row) => clipped(queueName(row.queue)) },
    { name: "owner", label: t("backlog_owner"), cell: (row) => clipped(row.owner_name) },
    { name: "channel", label: t("channel"), cell: (row) => channel(row.channel) },
    { name: "age", label: t("age"), cell: (row) => timeSince(row.created_at), orders: ["oldest", "newest"] },
    {
      name: "in_state",
      label: t("backlog_in_state"),
      cell: (row) => timeSince(row.state_since),
      orders: ["longest_in_state", "latest_change"],
    },
    { name: "last_message", label: t("backlog_last_message"), cell: lastMessage },
    { name: "reminder", label: t("backlog_reminder"), cell: (row) => row.reminder_at && moment(row.reminder_at) },
    domain.settings.tags.length > 0 && {
      name: "tags",
      label: t("tags"),
      cell: (row) => row.latest.tags.length > 0 && h("span", "tags", tagBadges(row.latest, TAGS_SHOWN)),
    },
    { name: "external_id", label: t("backlog_external_id"), cell: (row) => clipped(row.external_id) },
    ...definedFields(fields, "case").map(fieldColumn),
  ];
  return columns.flatMap((column) => column || []);
}

/** @param {string[]} names */
export function columnsNamed(names) {
  const columns = optionalColumns();
  return [...new Set(names)].flatMap((name) => columns.find((column) => column.name === name) ?? []);
}
