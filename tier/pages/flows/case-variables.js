// The variables of cases and companies, for flows and rules. Each is offered only once it is set up.

import { customFieldChoices, definedFields } from "../lib/custom-fields.js";
import { directory } from "../shell/session.js";

/** @type {Record<string, Api.CustomFieldEntity>} */
const FIELD_MAPS = { "case.fields": "case", "company.fields": "company" };

/** The typed fields in a variable such as `case.fields`, and none for any other. @param {string} variable */
export const fieldsIn = (variable) =>
  variable in FIELD_MAPS ? definedFields(directory.fields, FIELD_MAPS[variable]) : [];

/** @param {string} variable @param {string} [name] */
export const fieldIn = (variable, name) => fieldsIn(variable).find((one) => one.name === name);

/** @param {string} variable */
export function isSetUp(variable) {
  if (variable in FIELD_MAPS) return fieldsIn(variable).length > 0;
  return variable !== "company.name" || directory.has_companies;
}

/** The values of a choice or yes/no field. @param {string} variable @param {string} [name] @returns {Choice[]} */
export function valuesIn(variable, name) {
  const definition = fieldIn(variable, name);
  return definition ? customFieldChoices(definition) : [];
}
