// Tables of contacts: the results of a search, and the list to browse.

import { mayCall } from "../calls/call-offer.js";
import { startConversation } from "../desk/actions/start-conversation.js";
import { h } from "../lib/dom.js";
import { t } from "../lib/text.js";
import { iconButton, table } from "../lib/ui.js";
import { nameOf } from "../shell/labels.js";
import { call, directory, url } from "../shell/session.js";
import { pagedList } from "./paged-list.js";

/** @typedef {Contact & {addresses: Address[], company?: string}} Row */

export const mayWrite = () => Boolean(directory.agent) && directory.apps.length > 0;

/** @param {string} contact */
export const callContact = async (contact) => (await import("../calls/dial.js")).callCustomer({ contact });

/** @param {Row} row */
function rowActions({ id, addresses }) {
  const hasPhone = addresses.some(({ kind }) => kind === "phone");
  return [
    mayCall() && hasPhone && iconButton("phone", t("contact_row_call"), () => callContact(id)),
    mayWrite() && addresses.length > 0 && iconButton("chat", t("contact_row_write"), () => startConversation(id)),
  ];
}

/**
 * @param {Row[]} rows @param {string} none
 * @param {Partial<Fields>} [companies] their names by id, for a column of companies
 */
export function contactTable(rows, none, companies) {
  /** @type {[string, (row: Row) => Child, string?][]} */
  const columns = [
    [t("name"), (row) => h("a", { href: url(`/contacts/${row.id}`) }, nameOf(row))],
    [t("address"), (row) => row.addresses.map(({ typed }) => typed).join(" · "), "prose"],
  ];
  /** @param {Row} row */
  const companyLink = ({ company }) =>
    company && h("a", { href: url(`/contacts/companies/${company}`) }, companies?.[company]);
  if (companies) columns.push([t("company"), companyLink]);
  if (mayCall() || mayWrite()) columns.push([t("actions"), rowActions, "controls"]);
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
