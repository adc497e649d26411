// The “Send template” step in the editor. Choosing a reply template copies its texts into the step.

import { h, patch } from "../../lib/dom.js";
import { knownValues, placeholdersIn } from "../../lib/placeholders.js";
import { attempt, button, facts } from "../../lib/ui.js";
import { adminLink } from "../../shell/admin-link.js";
import { call, directory } from "../../shell/session.js";
import { announce, oneOf, single } from "../controls.js";
import { pathIcon } from "../icons.js";
import { field, t, word } from "../texts.js";
import { withVariables } from "../variables.js";

/** @typedef {Map<string, Api.FlowTemplateText[]>} Library the workspace's templates by name, as a step would copy them */

/** Anything that a flow would read as the start of a placeholder. */
const BRACES = /\{\{[^{}]+\}\}|\{[^{}]+\}|\{/g;

/**
 * Rewrites one match of BRACES for a flow. A value that an agent would be asked for comes from a variable.
 * @param {string} source @param {Map<string, string>} links
 */
function forFlow(source, links) {
  const [placeholder] = placeholdersIn(source);
  if (!placeholder) return `{${source}`;
  const { key, label, fallback } = placeholder;
  const suffix = fallback === undefined ? "" : `|${fallback}`;
  if (key === "contact" || key === "agent") return `{${key}.name${suffix}}`;
  const group = source.match(/^\{\s*(form|data)\./i)?.[1].toLowerCase();
  if (group) return `{${group}.${label}${suffix}}`;
  // The names of a flow's variables have neither accents nor spaces.
  const name = label.normalize("NFD").replace(/\p{M}/gu, "").replace(/\W+/g, "_");
  return links.get(key) || `{vars.${name}${suffix}}`;
}

/** @param {Library} library */
async function loadInto(library) {
  const touchpoints = directory.touchpoints.map(({ id, name }) => ({ ...directory.carriage[id], name }));
  const links = knownValues({ agent: "", contact: "" }, touchpoints);
  /** @param {Api.TemplateText} original */
  const copy = ({ channel, language, text }) => ({
    channel,
    language,
    text: text.replace(BRACES, (source) => forFlow(source, links)),
  });
  for (const { collection, name, texts } of await call("templates")) {
    library.set(collection ? `${collection} / ${name}` : name, texts.map(copy));
  }
}

/** @param {Api.FlowTemplateText[]} texts */
const contentOf = (texts) => JSON.stringify(texts.map(({ channel, language, text }) => [channel, language, text]));

/**
 * The list of templates, with a notice if the step's copy is out of date.
 * @param {Library} library @param {Api.SendTemplateStep} step @returns {Field["control"]}
 */
const templateChoice = (library, step) => (one) => {
  const { element, input, read } = single({ ...one, ...oneOf([step.template].filter(Boolean)) }, step.template);
  const status = h("div", { role: "status" });

  function update() {
    input.focus();
    announce(input);
  }

  function notice() {
    const current = library.get(step.template);
    if (step.template && !current) return h("p", "remark", t("template_missing"));
    if (!library.size) return h("p", "remark", t("needs_template"), " ", adminLink("templates", t("templates")));
    const isOutdated = current && contentOf(current) !== contentOf(step.texts);
    return isOutdated && h("p", "remark", t("template_changed"), " ", button(t("update_from_template"), update));
  }

  input.onchange = () => patch(status);
  element.append(status);
  attempt(async () => {
    await loadInto(library);
    const others = [...library.keys()].filter((name) => name !== step.template);
    input.append(...others.map((name) => h("option", { value: name }, name)));
    patch(status, notice());
  });
  return { element, read };
};

/** @param {Field} _ @param {Api.FlowTemplateText[]} texts */
function preview(_, texts) {
  /** @param {Api.FlowTemplateText} text */
  const label = ({ channel, language }) =>
    [channel ? word("channel", channel) : t("any_channel"), language].filter(Boolean).join(" · ");
  const element = h("div", "field is-list", facts(texts.map((one) => [label(one), one.text])));
  return { element, read: () => texts };
}

/** @type {import("./definition.js").StepDefinition<"send_template">} */
export const sendTemplateStep = {
  category: "messaging",
  icon: () => pathIcon("M4 4h16v13H9l-5 4zM8 8.5h8M8 12.5h5"),
  defaults: () => ({ template: "", texts: [], language: "" }),
  exits: () => ({ required: ["next"], optional: ["error"] }),
  mainExit: "next",
  fields(editor, step) {
    /** @type {Library} */
    const library = new Map();
    return [
      field("template", {
        control: templateChoice(library, step),
        fills: ({ template }) => ({ texts: library.get(template) ?? (template ? step.texts : []) }),
        hint: t("template_copy_hint"),
      }),
      field("texts", { control: preview }),
      field("language", { ...withVariables(editor, "text"), hint: t("template_language_hint") }),
    ];
  },
  summary: (step) => step.template,
};
