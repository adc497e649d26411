// One action on many cases.

import { openMenu } from "../desk/actions/menu.js";
import { askTags, changeTags } from "../desk/actions/tags.js";
import { askToRemove } from "../desk/case/removal.js";
import { ask, dialog } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { t } from "../lib/text.js";
import { explain, toast } from "../lib/ui.js";
import { caseStateName } from "../shell/case-labels.js";
import { has } from "../shell/rights.js";
import { call, directory } from "../shell/session.js";
import { caseTitle, STATES } from "./case-row.js";
import { askPriority, pickChoice, pickOwner, pickQueue } from "./pickers.js";

const REQUESTS_AT_ONCE = 4;
/** So many cases are asked for their macros, because the user may not be allowed to run any on the first. */
const MACRO_LOOKUPS_MAX = 5;
const REMINDER_TIME = "09:00";

/** @typedef {{update: Sparse<Api.CaseUpdate>} | Exclude<Api.BulkAction, {update: unknown}>} Action */
/** It asks for its input and returns the action, or nothing if the user cancels. `count` may go beyond the rows. @typedef {(rows: Api.CaseRow[], count: number) => Promise<Action | undefined>} Plan */

/** @param {Sparse<Api.CaseUpdate>} update @returns {Action} */
const updating = (update) => ({ update });

/** A case whose customer has written, or whose message has failed, since the list was read stays open. @param {Action} action @param {Api.CaseRow} row */
function applyToCase(action, { id, conversation, latest, failure }) {
  if ("macro" in action) return call("conversations/run-rule", { conversation, rule: action.macro });
  if ("tags" in action) return changeTags(latest, action.tags);
  return call("cases/update", { id, update: { ...action.update, last_text: latest.last_text, failure } });
}

/** @param {"spam" | "deleted"} removal @returns {Plan} */
const removing = (removal) => async (_, count) =>
  (await askToRemove(removal, count, () => {})) ? updating({ removal }) : undefined;

/** @type {Plan} */
async function changeState(_, count) {
  /** @type {[Api.CaseRow["state"], string][]} */
  const states = STATES.map((state) => [state, caseStateName(state)]);
  const state = await pickChoice(t("backlog_state"), states);
  if (!state) return;
  const reminder = field("backlog_reminder", { name: "day", type: "date", hint: t("backlog_reminder_hint") });
  const values = await ask(t("backlog_set_state", { count, state: caseStateName(state) }), {
    text: t(`backlog_state_effect.${state}`),
    fields: state === "pending" || state === "on_hold" ? [reminder] : [],
    verb: t("backlog_apply"),
    danger: state === "closed",
    action() {},
  });
  if (!values) return;
  return updating({ state, until: values.day ? new Date(`${values.day}T${REMINDER_TIME}`).getTime() : null });
}

/** @type {Plan} */
async function changeOwner() {
  const owner = await pickOwner();
  return owner === undefined ? undefined : updating({ owner });
}

/** @type {Plan} */
async function changeQueue() {
  const queue = await pickQueue();
  return queue ? updating({ queue }) : undefined;
}

/** @type {Plan} */
async function changePriority() {
  const priority = await askPriority("priority");
  return priority === undefined ? undefined : updating({ priority });
}

/** @type {Plan} */
async function tag(rows) {
  const change = await askTags(rows.map(({ latest }) => latest));
  return change && { tags: change };
}

/** @param {Api.CaseRow[]} rows @returns {Promise<Choice[]>} */
async function offeredMacros(rows) {
  for (const { conversation } of rows.slice(0, MACRO_LOOKUPS_MAX)) {
    const found = await call("conversations/automations", { conversation }).catch(() => undefined);
    if (found?.rules.length) return found.rules.map(({ id, name }) => [id, name]);
  }
  return [];
}

/** A macro may write to customers, so it needs a confirmation. @type {Plan} */
async function runMacro(rows, count) {
  const macros = await offeredMacros(rows);
  if (!macros.length) throw new Error(t("backlog_no_macros"));
  const rule = await pickChoice(t("backlog_run_macro"), macros);
  if (!rule) return;
  const text = t("backlog_macro_text", { count, name: new Map(macros).get(rule) });
  if (!(await ask(t("confirm"), { text, verb: t("backlog_apply"), action() {} }))) return;
  return { macro: rule };
}

/** @param {Api.CaseRow[]} rows @param {Map<Api.CaseRow, string>} causes */
function showRefusals(rows, causes) {
  /** @param {Api.CaseRow} row */
  const line = (row) =>
    h("li", {}, h("strong", {}, `#${row.number} `, h("bdi", {}, caseTitle(row))), `: ${causes.get(row)}`);
  const lines = rows.filter((row) => causes.has(row)).map(line);
  dialog(t("bulk_failed", { failed: causes.size, count: rows.length }), h("ul", "failures", lines));
}

/** @param {Api.CaseRow[]} rows @param {Action} action @returns {Promise<Api.CaseRow[]>} those that were refused */
async function applyToCases(rows, action) {
  const waiting = rows.values();
  /** @type {Map<Api.CaseRow, string>} */
  const causes = new Map();
  let done = 0;

  async function work() {
    for (const row of waiting) {
      try {
        await applyToCase(action, row);
        done++;
      } catch (error) {
        causes.set(row, explain(error));
      }
      toast(t("bulk_done", { done, count: rows.length }));
    }
  }

  await Promise.all(Array.from({ length: REQUESTS_AT_ONCE }, work));
  if (causes.size) showRefusals(rows, causes);
  return [...causes.keys()];
}

/**
 * @param {Element} anchor @param {Api.CaseRow[]} rows
 * @param {{onstart(): void, onend(refused: Api.CaseRow[]): unknown}} listener
 * @param {{filter: Partial<Api.CaseFilter>, count: number}} [whole] the list, if all its cases are selected
 */
export function openBulkMenu(anchor, rows, { onstart, onend }, whole) {
  /** @param {Plan} plan */
  const run = (plan) => async () => {
    const action = await plan(rows, whole?.count ?? rows.length);
    if (!action) return;
    if (!whole) {
      onstart();
      return onend(await applyToCases(rows, action));
    }
    const { withheld } = await call("cases/bulk/start", { filter: whole.filter, action: /** @type {Json} */ (action) });
    if (withheld) toast(t("bulk_withheld", { count: withheld }));
    onstart();
    return onend([]);
  };
  if (rows.some(({ removal }) => removal))
    return openMenu(anchor, [
      { label: t("case_restore"), icon: "history", act: run(async () => updating({ removal: "" })) },
    ]);
  openMenu(anchor, [
    { label: t("backlog_state"), icon: "check", act: run(changeState) },
    { label: t("backlog_owner"), icon: "person", act: run(changeOwner) },
    { label: t("queue"), icon: "transfer", act: run(changeQueue) },
    { label: t("priority"), icon: "flag", act: run(changePriority) },
    directory.domain.settings.tags.length > 0 && { label: t("tags"), icon: "tag", act: run(tag) },
    directory.has_manual_rules && { label: t("backlog_run_macro"), icon: "play", act: run(runMacro) },
    { label: t("case_mark_spam"), icon: "block", act: run(removing("spam")) },
    has("conversations.manage") && { label: t("delete"), icon: "bin", act: run(removing("deleted")) },
  ]);
}
