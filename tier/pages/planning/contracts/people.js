// The list of people with their contracts, in which some or all of them get another.

import { listing, PAGE } from "../../components/paged-table.js";
import { matcher } from "../../components/searchable-choices.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { fold } from "../../lib/folding.js";
import { t } from "../../lib/text.js";
import { button, toast } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { contractName } from "./contract-form.js";

/** @typedef {Api.ScheduleMember & {id: string}} Row */

/** @param {Api.ContractList} all is updated in place by `reload` @param {() => Promise<void>} reload */
export function peopleList(all, reload) {
  const teamNames = new Map(all.teams.map(({ id, name }) => [id, name]));
  const readOnly = new Set(all.read_only);
  const options = all.teams.map(({ id, name }) => h("option", { value: id }, name));
  const team = h(
    "select",
    { "aria-label": t("team"), hidden: !options.length },
    h("option", { value: "" }, t("shifts_all_teams")),
    options,
  );

  /** @param {Api.ScheduleMember} person */
  const contractOf = (person) =>
    contractName(all.contracts.find(({ id }) => id === person.contract) ?? all.contracts[0]);

  /** @param {string} search @returns {Row[]} */
  function matching(search) {
    const matches = matcher(search);
    return all.people
      .filter((person) => !team.value || person.team === team.value)
      .filter((person) => matches(fold(`${person.name} ${contractOf(person)}`)))
      .map((person) => ({ ...person, id: person.agent }));
  }

  /** @param {string[]} agents @param {Partial<Api.AssignContract>} change */
  async function assign(agents, change) {
    if (agents.some((agent) => readOnly.has(agent))) throw new Error(t("contracts_not_yours"));
    await call("planning/contracts/assign", { ...change, agents });
    await reload();
    await list.settle();
    toast(t("saved"));
  }

  /** @param {string[]} agents @param {string} [current] */
  function askForContract(agents, current) {
    /** @type {Choice[]} */
    const choices = all.contracts.map((contract) => [contract.id, contractName(contract)]);
    return ask(t("contracts_assign"), {
      text: t("selected_count", { count: agents.length }),
      fields: [{ name: "contract", label: t("contracts_one"), type: "select", choices }],
      values: { contract: current },
      action: ({ contract }) => assign(agents, { contract }),
    });
  }

  /** @param {string[]} agents */
  const inBulk = (agents) => [
    button(t("contracts_assign"), () => askForContract(agents)),
    button(t("contracts_leave_out"), () => assign(agents, { is_left_out: true })),
    button(t("contracts_include"), () => assign(agents, { is_left_out: false })),
  ];

  /** @type {import("../../components/paged-table.js").Kind<Row>} */
  const kind = {
    title: t("people"),
    none: t("contracts_no_people"),
    columns: [
      { label: t("name"), cell: (row) => row.name },
      { label: t("team"), cell: (row) => teamNames.get(row.team) },
      { label: t("contracts_one"), cell: contractOf },
      {
        label: t("contracts_scheduling"),
        cell: (row) => (row.is_left_out ? h("span", "tag warm", t("contracts_left_out")) : t("contracts_included")),
      },
    ],
    async find(query) {
      const rows = matching(query.search);
      const page = Math.max(0, Math.min(query.page, Math.ceil(rows.length / PAGE) - 1));
      return { rows: rows.slice(page * PAGE, (page + 1) * PAGE), total: rows.length, page };
    },
    findIds: async ({ search }) => matching(search).map(({ id }) => id),
    open: (row) => askForContract([row.id], row.contract),
    inBulk: readOnly.size < all.people.length ? inBulk : undefined,
    isFiltered: () => Boolean(team.value),
  };
  const list = listing(kind);
  team.onchange = () => list.narrow();
  list.refresh();
  return [
    kind.inBulk && h("p", "muted", t("contracts_people_text")),
    h("div", "week-toolbar contract-filters", list.search, team),
    list.element,
  ];
}
