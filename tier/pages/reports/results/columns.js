// Describes the values of a result's rows: its measures, and then its custom measures.

import { t } from "../../lib/text.js";
import { hasAny } from "../../shell/rights.js";
import { hasSeveralValues, library, measureOf } from "../library.js";
import { agentDayLink, drillDownLink } from "../url-state.js";

/** @param {Measure} measure @param {Api.ReportTime} time */
export function formula(measure, time) {
  const { formula, has_business_time } = measureOf(measure);
  return has_business_time && time === "business" ? `${formula} ${t("reports_in_business_time")}` : formula;
}

/** @param {OneReport} report @param {AnsweredReport} result @returns {ValueColumn[]} */
export function valueColumns({ targets = [] }, { question, answer, rows_left_out }) {
  const builtIn = answer.measures.map((measure) => {
    const { title, unit, good, adds_up } = measureOf(measure);
    const target = targets.find((one) => one.measure === measure)?.value;
    return { measure, title, unit, good, target, addsUp: adds_up, about: formula(measure, question.time) };
  });
  const custom = (answer.custom_measures ?? []).map(({ name, formula, unit, good }) => ({
    title: name,
    unit,
    good,
    addsUp: false,
    about: formula,
  }));
  // A group without a row had nothing to count, unless rows were left out.
  const hasAllRows = !answer.is_cut && !rows_left_out;
  return [...builtIn, ...custom].map((column, index) => {
    const absentValue = hasAllRows && column.addsUp && answer.totals[index] != null ? 0 : null;
    return { ...column, index, absentValue };
  });
}

/** Beside the hours of a shift, 17:30 would be read as hours too. @param {Api.ReportQuestion} question */
export const showsHours = ({ data_set }) => data_set === "adherence";

/** The totals as a row without keys. @param {Api.ReportAnswer} answer @returns {Api.ReportRow} */
export const totalRow = ({ totals, target }) => ({ keys: [], values: totals, target: target ?? undefined });

/** The row of the previous period that the server has paired with this one. @param {Api.ReportAnswer} answer @param {Api.ReportRow | undefined} row */
export const previousRow = (answer, row) => answer.former?.rows[row?.former_row ?? -1];

/** The report's own target, or else the service level target of the row's queues. @param {ValueColumn} column @param {Api.ReportRow | undefined} row */
export const targetOf = ({ measure, target }, row) =>
  target ?? (measure === "service_level" ? row?.target : null) ?? null;

/** Whether a total shows that something happened. A count of 0 does not, but a rate of 0 does. @param {ValueColumn} column @param {ChartValues} totals */
export const hasData = ({ addsUp, index }, totals) => (addsUp ? Boolean(totals[index]) : totals[index] != null);

/** The address of a row's agent on its day, or else on the period's last. @param {Api.ReportQuestion} question @param {Api.ReportRow} row */
function agentDayOf({ period, groupings }, { keys }) {
  const agent = keys[groupings.indexOf("agent")]?.id;
  if (!agent || !hasAny("planning.view", "planning.manage")) return undefined;
  const start = keys.find((_, index) => ["hour", "day", "week", "month"].includes(groupings[index]))?.id;
  return agentDayLink(agent, start?.slice(0, 10) ?? period.to);
}

/**
 * The address of the rows behind a value, if the reader can list them.
 * @param {Api.ReportQuestion} question @param {ValueColumn} column @param {Api.ReportRow | undefined} row
 */
export function drillDown(question, { measure, index }, row) {
  const { data_set, period, time, groupings, filters } = question;
  const value = row?.values[index];
  if (!row || value == null || !measure) return undefined;
  if (data_set === "adherence") return agentDayOf(question, row);
  if (data_set === "forecasts" || measure === "backlog" || measure === "overdue_backlog") return undefined;
  if (!library.may_list_rows) return undefined;
  const ofKeys = row.keys.map(({ id }, at) => ({ dimension: groupings[at], values: [id] }));
  // A row may have several tags or field values, so a key of them does not make their filter needless.
  const kept = filters.filter(
    ({ dimension }) => hasSeveralValues(dimension) || !ofKeys.some((key) => key.dimension === dimension),
  );
  return drillDownLink({ measure, period, time, filters: [...kept, ...ofKeys], value });
}
