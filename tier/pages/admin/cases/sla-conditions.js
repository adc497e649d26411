// The cases that an SLA policy applies to: the controls of its conditions, and their sentences.

import { searchable } from "../../components/searchable-choices.js";
import { customFieldChoices, customFieldText, definedFields } from "../../lib/custom-fields.js";
import { pick } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { icon } from "../../lib/icons.js";
import { choices, t, word } from "../../lib/text.js";
import { button } from "../../lib/ui.js";
import { CHANNELS, named } from "../../shell/labels.js";
import { hasAny } from "../../shell/rights.js";
import { call, directory } from "../../shell/session.js";

const NAMES_SHOWN = 5;
export const PRIORITY_MAX = 255;

/** @param {Api.SlaConditions} conditions */
export function matchesEveryCase({ queues, channels, companies, priority_min, case_fields, company_fields }) {
  const lists = [queues, channels, companies, Object.keys(case_fields), Object.keys(company_fields)];
  return !priority_min && lists.every((list) => list.length === 0);
}

/** @param {Api.CustomFieldEntity} entity */
const choiceFields = (entity) =>
  definedFields(directory.fields, entity).filter(({ kind }) => kind === "choice" || kind === "yes_no");

/** @param {string} search */
async function findCompanies(search) {
  const { rows } = await call("companies", { search });
  return rows.map((company) => ({ label: company.name, detail: company.domains.join(", "), value: company }));
}

/** @param {Fields} names of companies, by id @returns {Required<Field>["control"]} */
const companiesControl =
  (names) =>
  ({ label }, ids) => {
    /** @type {Map<string, string>} */
    const chosen = new Map(ids.map((/** @type {string} */ id) => [id, names[id] ?? t("sla_deleted")]));
    const tags = h("div", "tags");
    const more = button(t("sla_add_company"), add, { icon: "plus" });
    more.disabled = !hasAny("contacts.search", "contacts.view");

    async function add() {
      const company = await pick(t("sla_add_company"), findCompanies);
      if (company) chosen.set(company.id, company.name);
      show();
    }

    /** @param {string} id */
    function remove(id) {
      chosen.delete(id);
      show();
      more.focus();
    }

    /** @param {[string, string]} company */
    function tag([id, name]) {
      const own = { type: "button", key: id, class: "tag good", "aria-label": t("remove_choice", { name }) };
      return h("button", { ...own, onclick: () => remove(id) }, h("span", "clip", name), icon("close"));
    }

    const show = () => patch(tags, [...chosen].map(tag));
    show();
    const element = h("fieldset", "field sla-companies", h("legend", {}, label), tags, more);
    return { element, read: () => [...chosen.keys()] };
  };

/** A select for each choice field. A deleted field stays, so that its condition can be removed. @param {Api.CustomFieldEntity} entity @returns {Required<Field>["control"]} */
const fieldValuesControl =
  (entity) =>
  ({ label }, wanted) => {
    const known = choiceFields(entity).map((one) => ({ ...one, choices: customFieldChoices(one) }));
    const deleted = Object.keys(wanted)
      .filter((name) => !known.some((one) => one.name === name))
      .map((name) => ({ name, label: `${name} (${t("sla_deleted")})`, choices: [] }));
    const selects = [...known, ...deleted].map(({ name, label, choices }) =>
      searchable({ name, label, type: "select", choices: [["", t("sla_any_value")], ...choices] }),
    );
    const { element, read } = fields(selects, wanted);
    return {
      element: h("fieldset", "field sla-field-values", h("legend", {}, label), element),
      read: () => Object.fromEntries(Object.entries(read()).filter(([, value]) => value)),
    };
  };

/** @param {Api.CustomFieldEntity} entity @param {Fields} wanted */
const hasFields = (entity, wanted) => choiceFields(entity).length + Object.keys(wanted).length > 0;

/** @param {Api.SlaConditions} conditions @param {Fields} companyNames by id @returns {Field[]} */
export const conditionFields = (conditions, companyNames) => [
  searchable(field("queues", { type: "several", choices: named(directory.queues) })),
  field("channels", { type: "several", choices: choices("channel", CHANNELS) }),
  field("sla_priority_min", { name: "priority_min", type: "number", min: 0, max: PRIORITY_MAX }),
  field("sla_companies", {
    name: "companies",
    control: companiesControl(companyNames),
    when: () => directory.has_companies || conditions.companies.length > 0,
  }),
  field("sla_case_fields", {
    name: "case_fields",
    control: fieldValuesControl("case"),
    when: () => hasFields("case", conditions.case_fields),
  }),
  field("sla_company_fields", {
    name: "company_fields",
    control: fieldValuesControl("company"),
    when: () => hasFields("company", conditions.company_fields),
  }),
];

/** @param {string} label @param {string[]} names */
function anyOf(label, names) {
  const more = names.length > NAMES_SHOWN ? ` ${t("and_more", { count: names.length - NAMES_SHOWN })}` : "";
  return names.length ? `${label}: ${names.slice(0, NAMES_SHOWN).join(", ")}${more}` : "";
}

/** @param {Api.CustomFieldEntity} entity @param {Fields} wanted */
function describeValues(entity, wanted) {
  return Object.entries(wanted).map(([name, value]) => {
    const definition = choiceFields(entity).find((one) => one.name === name);
    if (!definition) return `${name} (${t("sla_deleted")}): ${value}`;
    const isOffered = customFieldChoices(definition).some(([choice]) => choice === value);
    if (!isOffered) return `${definition.label}: ${value} (${t("sla_deleted")})`;
    return `${definition.label}: ${customFieldText(definition, value)}`;
  });
}

/** @param {Api.SlaConditions} conditions @param {Fields} companyNames by id */
export function describeConditions(conditions, companyNames) {
  const queueNames = new Map(named(directory.queues));
  const queues = conditions.queues.map((id) => queueNames.get(id) ?? t("sla_deleted"));
  const channels = conditions.channels.map((name) => word("channel", name));
  const companies = conditions.companies.map((id) => companyNames[id] ?? t("sla_deleted"));
  const parts = [
    anyOf(t("queues"), queues),
    anyOf(t("channels"), channels),
    conditions.priority_min > 0 && t("sla_from_priority", { priority: conditions.priority_min }),
    anyOf(t("sla_companies"), companies),
    ...describeValues("case", conditions.case_fields),
    ...describeValues("company", conditions.company_fields),
  ];
  return parts.filter(Boolean).join(" · ") || t("sla_every_case");
}
