import { h } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { choices, t } from "../lib/text.js";
import { anyOf, CHANNELS } from "../shell/labels.js";
import { call } from "../shell/session.js";
import { collection } from "./collection.js";

const TEXT = [
  field("channel", anyOf(choices("channel", CHANNELS))),
  field("language"),
  field("text", { type: "textarea", required: true }),
];

/** @param {HTMLElement} element */
export const templates = (element) =>
  collection(element, {
    add: "new_template",
    load: () => call("templates"),
    columns: [
      [t("collection"), (row) => row.collection],
      [t("text"), (row) => h("span", "clip muted", row.texts[0].text)],
    ],
    edit: (row) => ({
      fields: [
        field("name", { required: true }),
        field("collection"),
        field("texts", { type: "rows", fields: TEXT, hint: t("blanks_hint") }),
      ],
      values: row ?? { texts: [{}] },
      action: (template) => call("templates/save", { template }),
    }),
    remove: ({ id }) => call("templates/delete", { id }),
  });
