// The form of each kind of action, for rules and for the steps of flows.

import { several } from "../flows/condition.js";
import { announce, list, single } from "../flows/controls.js";
import { offering } from "../flows/variables.js";
import { ask } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { fold } from "../lib/folding.js";
import { fields } from "../lib/form.js";
import { button } from "../lib/ui.js";
import { has } from "../shell/rights.js";
import { call, directory } from "../shell/session.js";
import { SERVICES } from "./actions.js";
import { assignFields, setFieldsFields, stateFields } from "./case-action-fields.js";
import { choices, field, t, word } from "./texts.js";
import { zendeskName } from "./zendesk-names.js";

/**
 * What the editor around an action has for it.
 * @typedef {object} Offer
 * @property {() => import("../flows/variables.js").Variable[]} variables
 * @property {(service: Api.Service) => Choice[]} connections
 * @property {(service: Api.Service) => Promise<string | undefined>} addConnection gives the value of the new choice
 */

const TICKET_STATES = ["", "new", "open", "pending", "hold", "solved", "closed"];
const TICKET_PRIORITIES = ["", "low", "normal", "high", "urgent"];
const METHODS = ["post", "put", "patch", "get", "delete"];
/** A part of a typed list. A placeholder's default may hold a comma. */
const ENTRY = /(?:\{[^{}]*\}|[^,;])+/g;

/** @param {Offer} offer @param {Api.Service} service @param {{read(): string}} choice gets the way to read it @returns {Field} */
const connection = (offer, service, choice) =>
  field("connection", {
    control(one, first) {
      const element = h("div", "connection-choice");
      /** @param {string} chosen */
      function show(chosen) {
        /** @returns {Choice[]} */
        function current() {
          const known = offer.connections(service);
          return [["", t(known.length ? "choose_connection" : "no_connection")], ...known];
        }
        const select = fields([{ ...one, control: undefined, type: "select", current }], { connection: chosen });
        // Another action may have made one since.
        select.element.addEventListener("focusin", select.refresh);
        choice.read = () => select.read().connection;
        element.replaceChildren(select.element, button(word("connect", service), add, { icon: "plus" }));
      }
      async function add() {
        const made = await offer.addConnection(service);
        if (!made) return;
        show(made);
        element.querySelector("select")?.focus();
        announce(element);
      }
      show(first);
      return { element, read: () => choice.read() };
    },
  });

/** Several texts in one line. @param {Offer} offer @returns {Partial<Field>} */
const withCommas = (offer) => ({
  control(one, values = []) {
    const { element, read } = offering(offer.variables, "text").control(one, values.join(", "));
    const entries = () => (String(read()).match(ENTRY) ?? []).map((entry) => entry.trim()).filter(Boolean);
    return { element, read: () => [...new Set(entries())] };
  },
});

/** An object keeps only one entry of a name. @param {HTMLElement} element a list of pairs */
function refuseTwins(element) {
  const inputs = [...element.querySelectorAll(".line")].flatMap((line) => line.querySelector("input") ?? []);
  const names = inputs.map(({ value }) => value.trim());
  for (const [at, name] of names.entries())
    inputs[at].setCustomValidity(name && names.indexOf(name) < at ? t("name_in_use", { name }) : "");
}

/** Names, each with a text. An empty line is left out. @param {Offer} offer @param {string} label of the name @param {string} add @returns {Partial<Field>} */
const namedTexts = (offer, label, add) => ({
  control(one, object = {}) {
    const columns = [{ name: "name", label }, field("value", offering(offer.variables, "text"))];
    const control = list({ add, fresh: () => ({}), entry: (pair) => fields(columns, pair) });
    const pairs = Object.entries(object).map(([name, value]) => ({ name, value }));
    const { element, read } = control(one, pairs);
    element.addEventListener("change", () => refuseTwins(element));
    const filled = () => /** @type {Fields[]} */ (read()).filter(({ name, value }) => name || value);
    return { element, read: () => Object.fromEntries(filled().map(({ name, value }) => [name, value])) };
  },
});

/** @param {string[]} [more] @returns {Choice[]} */
const tagChoices = (more = []) => [...new Set([...directory.domain.settings.tags, ...more])].map((tag) => [tag, tag]);

/** Resolves with a tag that the domain's list has now, unless the user cancels. @returns {Promise<string | undefined>} */
async function createTag() {
  let tag;
  /** @param {Fields} values */
  async function action({ name }) {
    const { settings } = directory.domain;
    const known = settings.tags.find((one) => fold(one) === fold(name));
    if (!known)
      await call("settings/save", { settings: { tags: [...settings.tags, name] }, original: { tags: settings.tags } });
    tag = known ?? name;
  }
  const name = field("name", { required: true, hint: t("new_tag_hint") });
  return (await ask(t("new_tag"), { fields: [name], action })) && tag;
}

/** Some of the domain's tags, and a way to make another. @type {Partial<Field>} */
const tagsToAdd = {
  control(one, first) {
    let boxes = several({ ...one, choices: tagChoices() }, first);
    async function add() {
      const tag = await createTag();
      if (!tag) return;
      const former = boxes;
      boxes = several({ ...one, choices: tagChoices([tag]) }, [...former.read(), tag]);
      former.element.replaceWith(boxes.element);
      announce(element);
    }
    const element = h(
      "div",
      "tag-choice",
      boxes.element,
      has("settings.manage") && button(t("new_tag"), add, { icon: "plus" }),
    );
    return { element, read: () => boxes.read() };
  },
};

/** @type {Partial<Field>} */
const level = {
  min: 0,
  max: 255,
  required: true,
  control(one, value) {
    const { element, read } = single({ ...one, type: "number" }, value);
    return { element, read: () => Math.min(Math.max(Math.round(read() ?? 0), 0), 255) };
  },
};

/** @type {Record<import("./actions.js").Kind, (offer: Offer, chosenConnection: () => string) => Field[]>} */
const FIELDS = {
  ticket: (offer, chosen) => [
    field("subject", offering(offer.variables, "text")),
    field("replaces_subject", { type: "checkbox" }),
    field("comment", offering(offer.variables)),
    field("is_public", { type: "checkbox", hint: t("is_public_hint") }),
    field("status", { type: "select", choices: choices("ticket_status", TICKET_STATES) }),
    field("priority", { type: "select", choices: choices("ticket_priority", TICKET_PRIORITIES) }),
    field("ticket_assignee", { name: "assignee", ...zendeskName(offer, chosen, "agents"), hint: t("assignee_hint") }),
    field("ticket_group", { name: "group", ...zendeskName(offer, chosen, "groups"), hint: t("ticket_group_hint") }),
    field("ticket_brand", { name: "brand", ...zendeskName(offer, chosen, "brands") }),
    field("ticket_form", { name: "form", ...zendeskName(offer, chosen, "forms") }),
    field("submitter", { ...zendeskName(offer, chosen, "agents"), hint: t("submitter_hint") }),
    field("ticket_tags", { name: "tags", ...withCommas(offer), hint: t("commas_hint") }),
    field("fields", { ...namedTexts(offer, t("field_id"), t("add_field")), hint: t("ticket_fields_hint") }),
  ],
  case: (offer) => [
    field("subject", offering(offer.variables, "text")),
    field("replaces_subject", { type: "checkbox" }),
    field("description", offering(offer.variables)),
    field("status", { hint: t("case_status_hint") }),
    field("origin", { hint: t("origin_hint") }),
    field("fields", { ...namedTexts(offer, t("field_api_name"), t("add_field")), hint: t("case_fields_hint") }),
  ],
  slack: (offer) => [
    field("slack_channel", { name: "channel", hint: t("slack_channel_hint") }),
    field("text", offering(offer.variables)),
  ],
  mail: (offer) => [
    field("to", { ...withCommas(offer), hint: t("commas_hint") }),
    field("subject", offering(offer.variables, "text")),
    field("text", offering(offer.variables)),
  ],
  call: (offer) => [
    field("method", { type: "select", choices: METHODS.map((method) => [method, method.toUpperCase()]) }),
    field("path", { ...offering(offer.variables, "text"), hint: t("path_hint") }),
    field("body", {
      ...namedTexts(offer, t("field"), t("add_field")),
      hint: t("call_body_hint"),
      when: ({ method, body }) => !["get", "delete"].includes(method) || Object.keys(body).length > 0,
    }),
    field("headers", namedTexts(offer, t("header"), t("add_header"))),
  ],
  tag: () => [
    field("tags_to_add", { name: "add", ...tagsToAdd }),
    field("tags_to_remove", {
      name: "remove",
      control: several,
      choices: tagChoices(),
      when: ({ remove }) => remove.length + tagChoices().length > 0,
    }),
  ],
  priority: () => [field("priority", { ...level, hint: t("level_hint") })],
  note: (offer) => [field("text", offering(offer.variables))],
  reply: (offer) => [field("text", offering(offer.variables))],
  state: stateFields,
  assign: assignFields,
  fields: setFieldsFields,
};

/** The settings of an action, without its kind. @param {import("./actions.js").Kind} kind @param {Offer} offer @returns {Field[]} */
export function actionFields(kind, offer) {
  const service = SERVICES[kind];
  const choice = { read: () => "" };
  return [...(service ? [connection(offer, service, choice)] : []), ...FIELDS[kind](offer, () => choice.read())];
}
