// The “Look-up” step in the editor.

import { h } from "../../lib/dom.js";
import { button } from "../../lib/ui.js";
import { announce, oneOf, onlyIf, pairs, seconds, select, single } from "../controls.js";
import { pathIcon } from "../icons.js";
import { field, t } from "../texts.js";
import { withVariables } from "../variables.js";
import { offerOf } from "./action.js";

/** A look-up's connection is optional, and can be made in place. @param {FlowEditor} editor @returns {Field["control"]} */
const connection = (editor) => (one, first) => {
  const offer = offerOf(editor);
  const names = () => offer.connections("http").map(([name]) => name);
  const selectWith = (/** @type {string} */ name) => single({ ...one, ...oneOf(names()) }, name);
  let control = selectWith(first);
  async function add() {
    const made = await offer.addConnection("http");
    if (!made) return;
    const previous = control;
    control = selectWith(made);
    previous.element.replaceWith(control.element);
    announce(element);
  }
  const element = h("div", "connection-choice", control.element, button(t("new_connection"), add, { icon: "plus" }));
  return { element, read: () => control.read() };
};

/** @type {import("./definition.js").StepDefinition<"look_up">} */
export const lookUpStep = {
  category: "processing",
  icon: () => pathIcon("M10.5 4a6.5 6.5 0 1 0 .01 0zM15.5 15.5L21 21"),
  defaults: () => ({ connection: "", address: "", method: "get", headers: {}, body: {}, save: {}, timeout_s: 3 }),
  exits: () => ({ required: ["found", "refused"], optional: ["error"] }),
  mainExit: "found",
  variables: (step) => Object.keys(step.save),
  fields: (editor) => [
    field("connection", { control: connection(editor) }),
    field("address", { ...withVariables(editor, "text"), hint: t("address_hint") }),
    field("method", select("method", ["get", "post"])),
    field("body", { ...pairs("field", "value"), ...onlyIf("method", "post"), hint: t("body_hint") }),
    field("save_values", { name: "save", ...pairs("variable", "path"), hint: t("save_hint") }),
    field("headers", pairs("header", "value")),
    field("timeout_s", seconds),
  ],
  summary: (step) => [step.method.toUpperCase(), step.connection, step.address].filter(Boolean).join(" "),
};
