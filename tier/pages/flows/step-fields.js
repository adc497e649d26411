// The form of each kind of step.

import { h } from "../lib/dom.js";
import { fields } from "../lib/form.js";
import { button } from "../lib/ui.js";
import { callbackFields, sendLinkFields } from "./call-steps.js";
import { condition } from "./condition.js";
import { announce, fraction, labels, list, numbered, oneOf, pairs, seconds, single, uniqueName } from "./controls.js";
import { actionStepFields, offerOf } from "./steps/action.js";
import { choices, field, t } from "./texts.js";
import { withVariables } from "./variables.js";

/** @param {string} group @param {string[]} values @returns {Partial<Field>} */
const select = (group, values) => ({ type: "select", choices: choices(group, values) });

/** @param {number} min @param {number} max @returns {Partial<Field>} */
const whole = (min, max) => ({ type: "number", min, max, required: true });

/** @param {string} name @param {unknown} value @returns {Partial<Field>} */
const onlyIf = (name, value) => ({ when: (values) => values[name] === value });

/** @param {{name: string}[]} entries */
const namesOf = (entries) => entries.map(({ name }) => name);

/** @param {FlowEditor} editor */
const branches = (editor) =>
  list({
    add: t("add_branch"),
    isOrdered: true,
    isFramed: true,
    fresh: (all) => ({ name: numbered(t("branch"), namesOf(all)), when: "" }),
    entry(branch, all) {
      const taken = () => [...namesOf(all()), "otherwise", "error"];
      return fields(
        [field("branch", { name: "name", ...uniqueName(taken) }), field("when", condition(editor))],
        branch,
      );
    },
  });

const shares = list({
  add: t("add_share"),
  fresh: (all) => ({ name: numbered(t("share"), namesOf(all)), percent: 0 }),
  entry(share, all) {
    const taken = () => namesOf(all());
    return fields([field("share", { name: "name", ...uniqueName(taken) }), field("percent", whole(0, 100))], share);
  },
});

/** @param {FlowEditor} editor */
const queues = ({ names }) =>
  list({
    add: t("add_queue"),
    isOrdered: true,
    fresh: (all) => names.queues.find((name) => !all.includes(name)) ?? "",
    entry: (name) => single(field("queue", { type: "select", choices: names.queues.map((one) => [one, one]) }), name),
  });

/** A look-up's connection is optional, and can be made in place. @param {FlowEditor} editor @returns {Field["control"]} */
const connection = (editor) => (one, first) => {
  const offer = offerOf(editor);
  const names = () => offer.connections("http").map(([name]) => name);
  const selectWith = (/** @type {string} */ name) => single({ ...one, ...oneOf(names()) }, name);
  let select = selectWith(first);
  async function add() {
    const made = await offer.addConnection("http");
    if (!made) return;
    const previous = select;
    select = selectWith(made);
    previous.element.replaceWith(select.element);
    announce(element);
  }
  const element = h("div", "connection-choice", select.element, button(t("new_connection"), add, { icon: "plus" }));
  return { element, read: () => select.read() };
};

/** @type {Record<Step["kind"], (editor: FlowEditor, step: Step) => Field[]>} */
export const STEP_FIELDS = {
  message: (editor) => [
    field("text", withVariables(editor)),
    field("buttons", { ...labels("button", "add_button"), hint: t("buttons_hint") }),
  ],
  question: (editor) => [
    field("text", withVariables(editor)),
    field("expects", select("expects", ["text", "choice", "number", "code", "email", "phone", "date"])),
    field("choices", {
      ...labels("choice", "add_choice", ["answered", "invalid", "timeout", "error"]),
      ...onlyIf("expects", "choice"),
      hint: t("choices_hint"),
    }),
    field("min", { ...fraction, ...onlyIf("expects", "number") }),
    field("max", { ...fraction, ...onlyIf("expects", "number") }),
    field("dates", {
      ...select("dates", ["any", "future", "past"]),
      ...onlyIf("expects", "date"),
      hint: t("dates_hint"),
    }),
    field("variable", { hint: t("variable_hint") }),
    field("retry", { ...withVariables(editor), hint: t("retry_hint") }),
    field("confirm", {
      ...select("confirm", ["auto", "en", "es", "de", "fr", "it", "pt", "never"]),
      when: ({ expects }) => expects !== "text",
      hint: t("confirm_hint"),
    }),
    field("tries", whole(1, 10)),
    field("timeout_s", seconds),
    field("pause_s", { ...seconds, hint: t("pause_hint") }),
  ],
  condition: (editor) => [field("branches", { control: branches(editor), hint: t("branches_hint") })],
  split: () => [field("shares", { control: shares, hint: t("shares_hint") })],
  hours: ({ names }) => [field("queue", { ...oneOf(names.queues), hint: t("hours_hint") })],
  set: (editor) => [
    field("target", select("target", ["variable", "property"])),
    field("field"),
    field("value", withVariables(editor)),
    field("is_expression", { type: "checkbox" }),
  ],
  look_up: (editor) => [
    field("connection", { control: connection(editor) }),
    field("address", { ...withVariables(editor, "text"), hint: t("address_hint") }),
    field("method", select("method", ["get", "post"])),
    field("body", { ...pairs("field", "value"), ...onlyIf("method", "post"), hint: t("body_hint") }),
    field("save_values", { name: "save", ...pairs("variable", "path"), hint: t("save_hint") }),
    field("headers", pairs("header", "value")),
    field("timeout_s", seconds),
  ],
  action: (editor, step) => (step.kind === "action" ? actionStepFields(editor, step.action) : []),
  wait: () => [field("wait_s", seconds)],
  bot: (editor) => [
    field("bot", oneOf(editor.names.bots)),
    field("text", { ...withVariables(editor), hint: t("opening_hint") }),
    field("person"),
    field("turns_max", whole(1, 100)),
    field("timeout_s", seconds),
    field("pause_s", { ...seconds, hint: t("pause_hint") }),
  ],
  sub_flow: ({ names, draft }) => [
    field("flow", { ...oneOf(names.flows.filter((name) => name !== draft.flow.name)), hint: t("sub_flow_hint") }),
  ],
  return: () => [],
  assign: (editor) => [
    field("queues", { control: queues(editor), hint: t("queues_hint") }),
    field("skills", {
      type: "several",
      choices: editor.names.skills.map((name) => [name, name]),
      when: ({ agent, skills }) => (!agent && editor.names.skills.length > 0) || skills.length > 0,
    }),
    field("agent", {
      ...oneOf(editor.names.agents, t("any_agent")),
      when: ({ agent, skills }) => Boolean(agent) || !skills.length,
    }),
    field("insist_s", {
      ...seconds,
      hint: t("insist_hint"),
      when: ({ agent, skills }) => Boolean(agent) || skills.length > 0,
    }),
    field("priority", { type: "number", min: 0, max: 255, hint: t("priority_hint") }),
    field("accept", select("accept", ["touchpoint", "manual", "automatic", "inbox"])),
    field("ring_s", { ...seconds, ...onlyIf("accept", "manual") }),
    field("wait_s", { ...seconds, hint: t("wait_hint") }),
  ],
  send_link: sendLinkFields,
  callback: callbackFields,
  close: (editor) => [field("text", { ...withVariables(editor), hint: t("last_text_hint") }), field("disposition")],
};
