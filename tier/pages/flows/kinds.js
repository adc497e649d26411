// The kinds of steps: their first settings and their exits. The server has the same in tier/flows/src/format.rs and exits.rs.

import { newAction } from "../rules/actions.js";
import { t, word } from "./texts.js";

/** @typedef {{name: string, label: string, isRequired: boolean, isOwn: boolean}} Exit `isOwn`: the author has named it */

/** @type {Record<Step["kind"], (flow: Flow) => object>} */
const SETTINGS = {
  message: () => ({ text: "", buttons: [] }),
  question: () => ({
    text: "",
    expects: "text",
    choices: [],
    min: null,
    max: null,
    variable: "",
    retry: "",
    tries: 3,
    timeout_s: 600,
    pause_s: 2,
  }),
  assign: () => ({
    queues: [],
    skills: [],
    agent: "",
    insist_s: 60,
    priority: null,
    accept: "touchpoint",
    ring_s: 30,
    wait_s: 0,
  }),
  condition: () => ({ branches: [{ name: `${t("branch")} 1`, when: "" }] }),
  hours: (flow) => ({ queue: flow.fallback_queue }),
  bot: () => ({ bot: "", text: "", person: t("talk_to_person"), turns_max: 20, timeout_s: 600, pause_s: 0 }),
  look_up: () => ({ connection: "", address: "", method: "get", headers: {}, body: {}, save: {}, timeout_s: 3 }),
  action: () => ({ action: newAction("note"), variable: "", wait_s: 0 }),
  set: () => ({ target: "variable", field: "", value: "", is_expression: false }),
  split: () => ({ shares: ["A", "B"].map((name) => ({ name, percent: 50 })) }),
  wait: () => ({ wait_s: 5 }),
  sub_flow: () => ({ flow: "" }),
  return: () => ({}),
  send_link: () => ({ sender: "", text: t("starter.link_text"), leads_to: "", page: "" }),
  callback: () => ({ queue: "" }),
  close: () => ({ text: "", disposition: "" }),
};

export const KINDS = /** @type {Step["kind"][]} */ (Object.keys(SETTINGS));

/** The exit by which a step usually goes on. @type {Partial<Record<Step["kind"], string>>} */
const MAIN_EXITS = {
  message: "next",
  question: "answered",
  condition: "otherwise",
  hours: "open",
  set: "next",
  look_up: "found",
  action: "next",
  wait: "next",
  bot: "hand_over",
  sub_flow: "done",
};

/** @param {Step} step */
export const mainExit = (step) => MAIN_EXITS[step.kind];

/** @param {Step["kind"]} kind @param {string} name @param {Flow} flow */
export const newStep = (kind, name, flow) => /** @type {Step} */ ({ name, kind, ...SETTINGS[kind](flow), exits: {} });

/** @param {Flow} flow @param {string} name */
export const stepOf = (flow, name) => flow.steps.find((step) => step.name === name);

/** The name of the step that an exit leads to, or nothing. @param {Step} step @param {string | undefined} exit */
export const nextOf = (step, exit = "") => (Object.hasOwn(step.exits, exit) && step.exits[exit]) || "";

/** The exits that the author names. @param {Step} step @returns {string[]} */
export function ownExits(step) {
  if (step.kind === "question") return step.expects === "choice" ? step.choices : [];
  if (step.kind === "condition") return step.branches.map(({ name }) => name);
  return step.kind === "split" ? step.shares.map(({ name }) => name) : [];
}

/** @param {Step} step @returns {{required?: string[], optional?: string[]}} */
function fixedExits(step) {
  switch (step.kind) {
    case "message":
    case "wait":
      return { required: ["next"] };
    case "question": {
      const isCovered = ownExits(step).length > 0 && ownExits(step).every((label) => nextOf(step, label));
      return isCovered
        ? { required: ["invalid", "timeout"], optional: ["answered", "error"] }
        : { required: ["answered", "invalid", "timeout"], optional: ["error"] };
    }
    case "condition":
      return { required: ["otherwise"], optional: ["error"] };
    case "hours":
      return { required: ["open", "closed"], optional: ["error"] };
    case "set":
      return { required: ["next"], optional: ["error"] };
    case "look_up":
      return { required: ["found", "refused"], optional: ["error"] };
    case "action":
      return { required: ["next"], optional: step.wait_s > 0 ? ["error"] : [] };
    case "bot":
      return { required: ["solved", "hand_over", "silence"], optional: ["error"] };
    case "sub_flow":
      return { required: ["done"], optional: ["error"] };
    case "assign":
      return { required: step.wait_s > 0 ? ["timeout"] : [], optional: ["nobody", "error"] };
    case "send_link":
    case "callback":
      return { optional: ["error"] };
    default:
      return {};
  }
}

/** All exits of a step, connected or not. @param {Step} step @returns {Exit[]} */
export function exitsOf(step) {
  const { required = [], optional = [] } = fixedExits(step);
  // A choice without a next step takes the exit `answered`, if that has one.
  const isRequired = step.kind !== "question" || !nextOf(step, "answered");
  const own = ownExits(step).map((name) => ({ name, label: name, isRequired, isOwn: true }));
  const fixed = [...required, ...optional].map((name) => ({
    name,
    label: word("exit", name),
    isRequired: required.includes(name),
    isOwn: false,
  }));
  return [...own, ...fixed];
}

/** @param {Step | undefined} step @param {string} exit */
export const exitLabel = (step, exit) => (step && ownExits(step).includes(exit) ? exit : word("exit", exit));

/** The variables that a flow sets, or gives first values. @param {Flow} flow */
export function variablesOf(flow) {
  const set = flow.steps.flatMap((step) => {
    if (step.kind === "question" || step.kind === "action") return step.variable;
    if (step.kind === "look_up") return Object.keys(step.save);
    if (step.kind === "set" && step.target === "variable") return step.field;
    return step.kind === "bot" ? "bot_queue" : [];
  });
  return [...new Set([...Object.keys(flow.variables), ...set])].filter(Boolean).sort();
}
