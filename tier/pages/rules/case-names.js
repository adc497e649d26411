// The names of what rules about cases refer to: states, fields, queues and agents.

import { customFieldText, definedFields } from "../lib/custom-fields.js";
import { caseStateName } from "../shell/case-labels.js";
import { call, directory } from "../shell/session.js";
import { word } from "./texts.js";

/** @type {Api.CaseState[]} */
export const CASE_STATES = ["open", "pending", "on_hold", "solved", "closed"];
/** The case's own properties, whose changes trigger rules as those of its fields do. */
const OWN_FIELDS = ["priority", "owner", "queue", "company", "subject"];

/** @param {string} state */
export const stateName = (state) => caseStateName(/** @type {Api.CaseState} */ (state));

/** @param {string[]} states @returns {Choice[]} */
export const stateChoices = (states) => states.map((state) => [state, stateName(state)]);

/** @param {string} name */
const definitionOf = (name) => definedFields(directory.fields, "case").find((one) => one.name === name);

/** @param {string} name */
export const fieldLabel = (name) => definitionOf(name)?.label ?? word("own_field", name);

/** @returns {Choice[]} */
export function fieldChoices() {
  const names = [...definedFields(directory.fields, "case").map(({ name }) => name), ...OWN_FIELDS];
  return names.map((name) => [name, fieldLabel(name)]);
}

/** @param {string} name @param {string} value */
export function fieldValueText(name, value) {
  const definition = definitionOf(name);
  return definition?.kind === "yes_no" ? customFieldText(definition, value) : value;
}

/** @param {string} queue an id or a name */
export const queueName = (queue) => directory.queues.find(({ id }) => id === queue)?.name ?? queue;

/** @type {Resource[]} */
let agents = [];

export async function loadAgents() {
  agents = await call("agents");
  return agents;
}

/** An id is known only after `loadAgents`. @param {string} agent an id or a name */
export const agentName = (agent) => agents.find(({ id }) => id === agent)?.name ?? agent;
