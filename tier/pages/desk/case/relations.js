// Merging, splitting and linking cases.

import "./load-assets.js";
import { ask, pick } from "../../lib/dialog.js";
import { focus } from "../../lib/dom.js";
import { dateTime, isolated, t } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { caseStateName } from "../../shell/case-labels.js";
import { nameOf } from "../../shell/labels.js";
import { call, unlessTemporary } from "../../shell/session.js";

/** @typedef {import("./menu-items.js").Context} Context */

/** @type {Api.CaseState[]} */
const SEARCHED_STATES = ["open", "pending", "on_hold", "solved"];

/** @param {Api.CaseRow} row */
const choice = (row) => ({
  label: `#${row.number} ${row.subject || row.latest.preview}`.trim(),
  detail: [nameOf(row.latest), caseStateName(row.state), dateTime(row.created_at)].join(" · "),
  value: row,
});

/**
 * Without a search it suggests the customer's other unsolved cases.
 * @param {string} title @param {Api.CaseDetail} detail @param {(row: Api.CaseRow) => boolean} isOffered
 */
function pickCase(title, detail, isOffered) {
  let isSuggesting = true;
  /** @param {string} query */
  async function find(query) {
    const search = query.trim();
    isSuggesting = !search;
    const filter = search ? { search, states: SEARCHED_STATES } : { contact: detail.latest.root };
    const { rows } = await call("cases", { filter, order: "newest" });
    return rows.filter((row) => row.id !== detail.id && isOffered(row)).map(choice);
  }
  return pick(title, find, () => (isSuggesting ? t("case_suggestions") : ""), t("case_search_hint"));
}

/** @param {Api.CaseDetail} detail @param {Context} context */
export async function mergeCase(detail, { reload, flushed }) {
  const into = await pickCase(t("merge_case"), detail, ({ state }) => state !== "closed");
  if (!into) return;
  const values = { number: detail.number, into: into.number };
  const names = { one: isolated(nameOf(detail.latest)), other: isolated(nameOf(into.latest)) };
  const customersDiffer = detail.latest.root !== into.latest.root;
  const merging = ask(t("merge_case"), {
    text: [customersDiffer && t("merge_case_warning", names), t("merge_case_text", values)].filter(Boolean).join(" "),
    verb: t(customersDiffer ? "merge_case_anyway" : "merge"),
    danger: customersDiffer,
    action: () => flushed().then(() => call("cases/merge", { id: detail.id, into: into.id })),
  });
  // A dialog starts on its Close button, where Enter cancels. That suits only the warning.
  if (!customersDiffer) focus(document.querySelector("dialog[open] .primary"));
  if (!(await merging)) return;
  toast(t("merge_case_done", values));
  await reload();
}

/** @param {Summary} one the first conversation of the new case @param {Context} context */
export async function splitCase(one, { reload }) {
  const split = await ask(t("split_case"), {
    text: t("split_case_text", { time: dateTime(one.started_at) }),
    verb: t("split"),
    action: () => call("cases/split", { conversation: one.id }),
  });
  if (split) await reload().catch(unlessTemporary);
}

/** @param {Api.CaseDetail} detail @param {Context} context */
export async function linkCase(detail, { reload }) {
  const other = await pickCase(t("link_case"), detail, ({ id }) => !detail.linked.some((row) => row.id === id));
  if (!other) return;
  await call("cases/link", { id: detail.id, other: other.id, is_linked: true });
  await reload();
}
