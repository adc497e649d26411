// The address of a list of cases: a view, and whatever the user has changed of it.

import { url } from "../shell/session.js";

/**
 * @typedef {object} ListAddress
 * @property {string} view its id
 * @property {Partial<Api.CaseFilter>} [filter] it replaces the view's own
 * @property {Api.CaseOrder} [order]
 * @property {string[]} [columns]
 * @property {string} [search]
 * @property {number} [offset]
 */

/** @type {Api.CaseOrder[]} */
export const ORDERS = ["priority", "due", "oldest", "newest", "longest_in_state", "latest_change"];

/** @param {unknown} value */
const isText = (value) => typeof value === "string" && value !== "";
/** @param {unknown} value */
const isList = (value) => Array.isArray(value) && value.length > 0 && value.every((one) => typeof one === "string");

/** @param {Json} value */
const isCount = (value) => Number.isInteger(value) && value > 0;

/** For each condition, whether a value is valid and narrows the list. @type {Record<string, (value: Json) => boolean>} */
const IS_SET = {
  states: isList,
  is_waiting: (value) => value === true,
  is_mine: (value) => value === true,
  is_in_inbox: (value) => value === true,
  is_followed: (value) => value === true,
  removal: (value) => value === "spam" || value === "deleted",
  created_within_days: isCount,
  older_than_days: isCount,
  created_from: isCount,
  created_until: isCount,
  last_message_by: (value) => value === "customer" || value === "agent",
  silent_for_hours: isCount,
  touchpoints: isList,
  queues: isList,
  owners: isList,
  teams: isList,
  channels: isList,
  priority_min: isCount,
  due_within_minutes: (value) => Number.isInteger(value) && value >= 0,
  company: isText,
  tag: isText,
  fields: (value) => value?.constructor === Object && isList(Object.values(value)),
};

/** Only the conditions that are set, always in the same order. @param {Json} filter @returns {Partial<Api.CaseFilter>} */
export function setConditions(filter) {
  const names = Object.keys(IS_SET).filter((name) => IS_SET[name](filter?.[name]));
  return Object.fromEntries(names.map((name) => [name, filter[name]]));
}

/** @param {ListAddress} address */
export function casesUrl({ view, filter, order, columns, search, offset }) {
  const parts = {
    view,
    filter: filter && JSON.stringify(setConditions(filter)),
    order,
    columns: columns?.join(),
    search,
    offset,
  };
  const filled = Object.entries(parts).filter(([, value]) => value);
  return url("/cases", Object.fromEntries(filled.map(([name, value]) => [name, String(value)])));
}

/** @param {string | null} text */
function readFilter(text) {
  try {
    return text ? setConditions(JSON.parse(text)) : undefined;
  } catch {
    return undefined;
  }
}

/** The parts of the window's address that cannot be read are left out. @returns {ListAddress} */
export function readAddress() {
  const query = new URLSearchParams(location.search);
  return {
    view: query.get("view") ?? "",
    filter: readFilter(query.get("filter")),
    order: ORDERS.find((order) => order === query.get("order")),
    columns: query.get("columns")?.split(","),
    search: query.get("search") ?? "",
    offset: Math.max(0, Number.parseInt(query.get("offset") ?? "", 10) || 0),
  };
}
