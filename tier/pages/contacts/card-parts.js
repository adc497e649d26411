// The parts of the contact card that only some customers need: other cases, a company and typed fields.

import { caseTitle } from "../cases/case-row.js";
import { customFieldFacts, definedFields } from "../lib/custom-fields.js";
import { h } from "../lib/dom.js";
import { addStyles } from "../lib/styles.js";
import { addTexts, isolated, t } from "../lib/text.js";
import { caseStateName, caseUrl } from "../shell/case-labels.js";
import { directory, url } from "../shell/session.js";

await Promise.all([addTexts("customers"), addStyles("cases")]);

const CASES_SHOWN = 3;

/** @param {Api.CaseRow} row */
function otherCase(row) {
  const owner = row.owner_name && t("customer_case_with", { name: isolated(row.owner_name) });
  return h(
    "li",
    { key: row.id },
    h("a", { class: "clip", href: caseUrl(row.number) }, h("bdi", {}, caseTitle(row))),
    h("small", {}, [`#${row.number}`, caseStateName(row.state), owner].filter(Boolean).join(" · ")),
  );
}

/** @param {Contact} contact @param {Api.CaseRow[]} rows */
export const otherCasesNotice = (contact, rows) =>
  rows.length > 0 &&
  h(
    "div",
    { class: "other-cases", key: "other-cases" },
    h("strong", {}, t("customer_other_cases", { count: rows.length })),
    h("ul", {}, rows.slice(0, CASES_SHOWN).map(otherCase)),
    rows.length > CASES_SHOWN && h("a", { href: url(`/contacts/${contact.id}`) }, t("customer_all_cases")),
  );

/** @param {Api.Company} company */
export function companyDetails({ id, name, fields }) {
  const values = customFieldFacts(definedFields(directory.fields, "company"), fields);
  return [
    h("a", { href: url(`/contacts/companies/${id}`) }, name),
    values.map(([label, text]) => h("div", {}, h("small", {}, `${label}: ${text}`))),
  ];
}

/** The typed fields under their labels, and then the free ones. @param {Partial<Fields>} properties */
export function labelledProperties(properties) {
  const definitions = definedFields(directory.fields, "contact");
  const free = Object.entries(properties).filter(([name]) => !definitions.some((one) => one.name === name));
  return [...customFieldFacts(definitions, properties), ...free];
}
