// The typed fields of cases, contacts and companies.

import { truncatedTags } from "../../components/truncated-tags.js";
import { definedFields } from "../../lib/custom-fields.js";
import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { choices, t, word } from "../../lib/text.js";
import { button, iconButton, table } from "../../lib/ui.js";
import { askToDelete, confirmRemoval } from "../../references/deletion.js";
import { call, directory, on } from "../../shell/session.js";

/** @type {Api.CustomFieldEntity[]} */
const ENTITIES = ["case", "contact", "company"];
const KINDS = ["text", "number", "date", "choice", "yes_no"];
const VARIABLES = { case: "case.fields", contact: "contact.properties", company: "company.fields" };

/** @param {Api.CustomField} [stored] */
function edit(stored) {
  const isNew = () => !stored;
  return ask(stored?.label ?? t("field_new"), {
    fields: [
      field("name", { name: "label", required: true }),
      field("field_entity", {
        name: "entity",
        type: "select",
        choices: choices("field_entity", ENTITIES),
        when: isNew,
      }),
      field("field_type", {
        name: "kind",
        type: "select",
        choices: choices("field_type", KINDS),
        hint: t("field_type_hint"),
        when: isNew,
      }),
      field("field_choices", {
        name: "choices",
        type: "lines",
        required: true,
        hint: t(stored ? "field_choices_changed_hint" : "one_per_line"),
        when: ({ kind }) => kind === "choice",
      }),
      field("field_required", {
        name: "is_required",
        type: "checkbox",
        hint: t("field_required_hint"),
        when: ({ entity }) => entity === "case",
      }),
    ],
    values: stored ?? { name: "" },
    async action(definition) {
      const removed = stored?.choices.filter((choice) => !definition.choices.includes(choice)) ?? [];
      /** @param {string} choice @returns {Api.ThingId} */
      const thing = (choice) => ({ kind: "field_choice", id: `${definition.entity}:${definition.name}:${choice}` });
      await confirmRemoval(removed.map(thing), removed);
      await call("fields/save", { field: definition, original: stored });
    },
  });
}

/** @param {Api.CustomField} definition */
const remove = ({ entity, name, label }) =>
  askToDelete([{ kind: "field", id: `${entity}:${name}` }], {
    text: t("field_delete_text", { name: label }),
    action: () => call("fields/delete", { entity, name }),
  });

/** @param {Api.CustomField} definition */
const controls = (definition) => [
  button(t("edit"), () => edit(definition)),
  iconButton("bin", t("delete"), () => remove(definition)),
];

function fieldTable() {
  const all = ENTITIES.flatMap((entity) => definedFields(directory.fields, entity));
  const rows = all.map((definition) => ({ id: `${definition.entity}.${definition.name}`, definition }));
  /** @type {Parameters<typeof table<(typeof rows)[number]>>[2]} */
  const columns = [
    [t("name"), ({ definition }) => definition.label],
    [t("field_entity"), ({ definition }) => word("field_entity", definition.entity)],
    [t("field_type"), ({ definition }) => word("field_type", definition.kind)],
    [t("field_choices"), ({ definition }) => definition.choices.length > 0 && truncatedTags(definition.choices)],
    [
      t("field_variable"),
      ({ definition: { entity, name } }) => h("code", {}, `{${VARIABLES[entity]}.${name}}`),
      "prose",
    ],
    [t("actions"), ({ definition }) => controls(definition), "controls"],
  ];
  return table(t("section.fields"), rows, columns, t("field_none_yet"));
}

/** The list follows the directory. @param {HTMLElement} element @param {AbortSignal} signal */
export function customFields(element, signal) {
  const list = h("div", { tabindex: -1 });
  const show = () => patch(list, fieldTable());
  const create = button(t("field_new"), () => edit(), { icon: "plus", look: "primary", keys: "Alt+N" });
  element.append(h("div", "bar toolbar", h("span", "grow"), h("div", "buttons", create)), list);
  show();
  on(["directory"], show, signal);
}
