// The cases of a contact or a company: the unsolved ones, and then the others, each newest first.

import { caseTitle, nextDeadline, queueName, STATES, UNSOLVED } from "../cases/case-row.js";
import { h } from "../lib/dom.js";
import { dateTime, isolated, t } from "../lib/text.js";
import { explain } from "../lib/ui.js";
import { caseStateTag, caseUrl, deadlineTag } from "../shell/case-labels.js";
import { channel, nameOf, priority } from "../shell/labels.js";
import { call } from "../shell/session.js";
import { pagedList } from "./paged-list.js";

/** @param {Api.CaseRow} row */
const isUnsolved = (row) => UNSOLVED.includes(row.state);

/** @param {Api.CaseRow} row @param {boolean} namesCustomer */
function entry(row, namesCustomer) {
  const deadline = nextDeadline(row);
  const owner = row.owner_name && t("customer_case_with", { name: isolated(row.owner_name) });
  const details = [
    `#${row.number}`,
    namesCustomer && isolated(nameOf(row.latest)),
    dateTime(row.created_at),
    queueName(row.queue),
    owner || (isUnsolved(row) && t("customer_case_no_owner")),
    row.conversation_count > 1 && t("customer_case_conversations", { count: row.conversation_count }),
  ];
  return h(
    "li",
    { key: row.id },
    h(
      "div",
      "grow",
      h("a", { class: "clip", href: caseUrl(row.number) }, h("bdi", {}, caseTitle(row))),
      h("small", {}, details.filter(Boolean).join(" · ")),
    ),
    h(
      "div",
      "tags",
      channel(row.channel),
      priority(row.priority),
      deadline && deadlineTag(deadline),
      caseStateTag(row.state),
    ),
  );
}

/** @param {Api.CaseRow[]} rows @param {boolean} namesCustomer */
function sections(rows, namesCustomer) {
  /** @param {TextKey} title @param {Api.CaseRow[]} some */
  function section(title, some) {
    const entries = some.map((row) => entry(row, namesCustomer));
    const content = some.length ? h("ol", "card", entries) : h("p", "card none", t("customer_no_open_work"));
    return h("section", { key: title, "aria-label": t(title) }, h("h2", {}, t(title)), content);
  }

  // A case that arrives between two pages makes the second repeat a row.
  const distinct = [...new Map(rows.map((row) => [row.id, row])).values()];
  const finished = distinct.filter((row) => !isUnsolved(row));
  return [
    section("customer_open_work", distinct.filter(isUnsolved)),
    finished.length > 0 && section("customer_past_cases", finished),
  ];
}

/** @param {{contact?: string, company?: string}} whose */
export function caseTimeline(whose) {
  const element = h("div", "case-timeline");
  /** @param {number | undefined} offset */
  const read = (offset) => call("cases", { filter: { ...whose, states: STATES }, offset });
  pagedList(read, (rows) => sections(rows, !whose.contact), t("customer_more_cases")).then(
    (list) => element.append(list),
    (error) => element.append(h("p", "card none", explain(error))),
  );
  return element;
}
