// The step with an action: its form, and its line in the test chat. Rules have the same actions.

import { addConnection } from "../../admin/connections/dialog.js";
import { h } from "../../lib/dom.js";
import { fields } from "../../lib/form.js";
import { span } from "../../lib/text.js";
import { facts } from "../../lib/ui.js";
import { actionFields } from "../../rules/action-fields.js";
import { actionIcon, actionName, describeAction, newAction, offeredKinds } from "../../rules/actions.js";
import { word as ruleWord } from "../../rules/texts.js";
import { namesAt, variablesFor } from "../../rules/variables.js";
import { seconds } from "../controls.js";
import { field, t, word } from "../texts.js";

/** The wait that a step gets with its variable. */
const USUAL_WAIT_S = 30;

/** @param {Api.RuleAction} action */
export const hasId = ({ kind }) => kind === "ticket" || kind === "case";

/** @param {FlowEditor} editor @returns {import("../../rules/action-fields.js").Offer} */
export const offerOf = ({ names, draft }) => ({
  variables() {
    const placeholderOf = (/** @type {string} */ name) => `{vars.${name}}`;
    const variables = draft.variables.map((name) => ({
      label: `${word("row_field", "vars")}: ${name}`,
      detail: placeholderOf(name),
      value: placeholderOf(name),
    }));
    return [...variables, ...variablesFor(namesAt(names.terms, "flow").filter((name) => name !== "vars"))];
  },
  connections: (service) => names.connections.filter((one) => one.service === service).map(({ name }) => [name, name]),
  async addConnection(service) {
    const made = await addConnection([service]);
    if (made) names.connections.push(made);
    return made?.name;
  },
});

/** @param {FlowEditor} editor @param {Api.RuleAction} action @returns {Field[]} */
const actionStepFields = (editor, action) => [
  field("action", { control: (_, value) => fields(actionFields(action.kind, offerOf(editor)), value) }),
  field("action_wait", { name: "wait_s", ...seconds, hint: t("action_wait_hint") }),
  field("variable", {
    hint: t("id_variable_hint"),
    when: ({ variable }) => hasId(action) || Boolean(variable),
    fills: ({ variable, wait_s }) => (variable && !wait_s ? { wait_s: USUAL_WAIT_S } : {}),
  }),
];

/** @param {Field} setting @param {Json} value @returns {string} */
function settingText({ name, choices }, value) {
  if (name === "reminder_s") return value ? span(value * 1000, true) : "";
  if (typeof value === "boolean") return value ? t("yes") : "";
  if (Array.isArray(value)) return value.join(", ");
  if (typeof value === "object")
    return Object.entries(value)
      .map((pair) => pair.join(": "))
      .join("\n");
  return (value && choices?.find(([one]) => one === value)?.[1]) || String(value);
}

/** An action that a real run would have. @param {FlowEditor} editor @param {Api.RuleAction} action */
export function actionLine(editor, action) {
  const values = /** @type {Json} */ (action);
  const settings = actionFields(action.kind, offerOf(editor));
  return h(
    "div",
    "simulated-action kind-processing",
    actionIcon(action.kind),
    h("strong", {}, actionName(action.kind)),
    h("small", {}, t("only_shown")),
    facts(settings.map((one) => [one.label, settingText(one, values[one.name] ?? "")])),
  );
}

/** @type {import("./definition.js").StepDefinition<"action">} */
export const actionStep = {
  category: "processing",
  icon: ({ action }) => actionIcon(action.kind),
  defaults: () => ({ action: newAction("note"), variable: "", wait_s: 0 }),
  exits: (step) => ({ required: ["next"], optional: step.wait_s > 0 ? ["error"] : [] }),
  mainExit: "next",
  // A conversation in a flow has no queue or agent to leave. The Assign step routes it.
  variants: () =>
    offeredKinds()
      .filter((kind) => kind !== "assign")
      .map((kind) => ({ action: newAction(kind) })),
  title: ({ action }) => actionName(action.kind),
  description: ({ action }) => ruleWord("about_action", action.kind),
  variables: (step) => [step.variable],
  fields: (editor, step) => actionStepFields(editor, step.action),
  summary: ({ action }) =>
    action.kind === "note" || action.kind === "reply"
      ? action.text
      : describeAction(action, "connection" in action ? action.connection : ""),
};
