// Tables of contacts: the results of a search, and the list to browse.

import { h } from "../lib/dom.js";
import { t } from "../lib/text.js";
import { table } from "../lib/ui.js";
import { nameOf } from "../shell/labels.js";
import { call, directory, url } from "../shell/session.js";
import { pagedList } from "./paged-list.js";

/** @typedef {Contact & {addresses: Address[], company?: string}} Row */

/**
 * @param {Row[]} rows @param {string} none
 * @param {Partial<Fields>} [companies] their names by id, for a column of companies
 */
export function contactTable(rows, none, companies) {
  /** @type {[string, (row: Row) => Child][]} */
  const columns = [
    [t("name"), (row) => h("a", { href: url(`/contacts/${row.id}`) }, nameOf(row))],
    [t("address"), (row) => row.addresses.map(({ typed }) => typed).join(" · ")],
  ];
  /** @param {Row} row */
  const companyLink = ({ company }) =>
    company && h("a", { href: url(`/contacts/companies/${company}`) }, companies?.[company]);
  if (companies) columns.push([t("company"), companyLink]);
  return table(t("contacts"), rows, columns, none);
}

/** All contacts, or one company's. It needs the right `contacts.view`. */
export function newestContacts(company = "") {
  /** @type {Partial<Fields>} */
  const names = {};
  const showsCompanies = directory.has_companies && !company;

  /** @param {string | undefined} after */
  async function read(after) {
    const page = await call("contacts/list", { company, after });
    Object.assign(names, page.companies);
    return page;
  }

  const none = t(company ? "company_no_contacts" : "contact_list_empty");
  return pagedList(
    read,
    (rows) => contactTable(rows, none, showsCompanies ? names : undefined),
    t("contacts_show_more"),
  );
}
