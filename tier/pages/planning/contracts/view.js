// The Contracts tab: the rules for working time, and who has which.

import { askToDelete } from "../../references/deletion.js";
import "../weeks/assets.js";
import { itemHeading, itemLink, NEW } from "../../components/item-page.js";
import { h, patch } from "../../lib/dom.js";
import { number, t } from "../../lib/text.js";
import { button, empty, iconButton, table } from "../../lib/ui.js";
import { call, navigate, url } from "../../shell/session.js";
import { hoursText } from "../schedules/violations.js";
import { section } from "../weeks/parts.js";
import { contractName, DEFAULT, showContractForm } from "./contract-form.js";
import { peopleList } from "./people.js";

/** @param {string} id */
const addressOf = (id) => url(`/planning/contracts/${id}`);

/** @param {number[]} minutes */
const hoursRange = (minutes) => [...new Set([Math.min(...minutes), Math.max(...minutes)])].map(hoursText).join(" – ");

/** @param {Api.ContractList} all @param {() => Promise<void>} reload */
function contractTable({ contracts, people, may_change_contracts: mayChange }, reload) {
  /** @param {Api.NamedContract} contract */
  const remove = ({ id, name }) =>
    askToDelete([{ kind: "contract", id }], {
      text: t("delete_text", { name }),
      action: () => call("planning/contracts/delete", { id }).then(reload),
    });
  return table(t("planning_tab.contracts"), contracts, [
    [t("name"), (row) => (mayChange ? itemLink(addressOf(row.id), contractName(row)) : contractName(row))],
    [t("contracts_weekly_hours"), ({ rules }) => hoursRange([rules.weekly_minutes_min, rules.weekly_minutes_max])],
    [t("contracts_shifts"), ({ rules }) => hoursRange(rules.shift_minutes)],
    [t("contracts_field.days_max"), ({ rules }) => rules.days_max],
    [t("people"), ({ id }) => number(people.filter(({ contract }) => contract === id).length)],
    [
      t("actions"),
      (row) => mayChange && row.id !== DEFAULT && iconButton("bin", t("delete"), () => remove(row)),
      "controls",
    ],
  ]);
}

/** A new contract starts as a copy of the default one. @param {HTMLElement} element @param {Api.ContractList} all @param {string} id */
function showContract(element, { contracts }, id) {
  const contract = id === NEW ? { ...contracts[0], id: "" } : contracts.find((one) => one.id === id);
  if (contract) return showContractForm(element, contract);
  element.append(itemHeading(t("contracts_one"), url("/planning/contracts")), empty("warning", t("item_missing")));
}

/** @type {View} */
export async function view(element, [id], signal) {
  const all = await call("planning/contracts");
  if (signal.aborted) return;
  if (id) return showContract(element, all, id);

  const contracts = h("div", { tabindex: -1 }, contractTable(all, reload));
  async function reload() {
    Object.assign(all, await call("planning/contracts"));
    patch(contracts, contractTable(all, reload));
  }
  const add = button(t("contracts_add"), () => navigate(addressOf(NEW)), { icon: "plus", look: "primary" });
  element.append(
    section(
      t("planning_tab.contracts"),
      all.may_change_contracts && add,
      h("p", "muted", t("contracts_text")),
      contracts,
    ),
    section(t("people"), null, peopleList(all, reload)),
  );
}
