// The fields in which an administrator lists a chat's topics, each with its queue and its translations.

import { optional } from "../../components/editable-table.js";
import { searchable } from "../../components/searchable-choices.js";
import { focus, h } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { WIDGET_LANGUAGE_CHOICES } from "../../lib/languages.js";
import { t } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";

/** @typedef {import("../../lib/form.js").Control} Control */
/** @typedef {import("./topic-routes.js").TopicRow} TopicRow */

/** The server's limit. */
const TOPICS_MAX = 12;

/** @param {Field} field @param {Fields | undefined} translations @returns {Control} */
function translationsControl({ label }, translations) {
  const languages = WIDGET_LANGUAGE_CHOICES.map(([name, label]) => ({ name, label }));
  const { element, read } = fields(languages, translations);
  const summary = h("summary");
  function summarise() {
    const translated = languages.filter(({ name }) => read()[name]).map((language) => language.label);
    summary.textContent = translated.length ? `${label}: ${translated.join(", ")}` : label;
  }
  summarise();
  const hint = h("small", {}, t("topic_translations_hint"));
  return { element: h("details", { oninput: summarise }, summary, hint, element), read };
}

/** Rows whose order can be changed. @param {Field} field @param {TopicRow[]} topics @returns {Control} */
function topicsControl({ label, hint, fields: rowFields = [] }, topics) {
  /** @type {WeakMap<Element, () => TopicRow>} */
  const readers = new WeakMap();
  const add = button(t("add_topic"), addEmpty, { icon: "plus" });
  const element = h("fieldset", "field is-rows topic-rows", h("legend", {}, label), h("small", {}, hint), add);
  const read = () => [...element.children].flatMap((child) => readers.get(child)?.() ?? []);

  function showChange() {
    add.hidden = read().length >= TOPICS_MAX;
    element.dispatchEvent(new Event("change", { bubbles: true }));
  }

  /** The row above moves down instead, so that the pressed button keeps the focus. @param {Element} row */
  function moveUp(row) {
    row.after(row.previousElementSibling ?? "");
    if (row === element.querySelector(".row")) focus(row.querySelector("input"));
    showChange();
  }

  /** @param {Element} row */
  function remove(row) {
    row.remove();
    showChange();
    add.focus();
  }

  /** @param {Partial<TopicRow>} topic */
  function addRow(topic) {
    const controls = fields(rowFields, topic);
    const row = h("div", "row", controls.element);
    row.append(
      button(t("topic_move_up"), () => moveUp(row), { icon: "down", look: "icon move-up" }),
      iconButton("close", t("remove"), () => remove(row)),
    );
    readers.set(row, controls.read);
    add.before(row);
    showChange();
    return row;
  }

  function addEmpty() {
    focus(addRow({}).querySelector("input"));
  }

  for (const topic of topics) addRow(topic);
  return { element, read };
}

/** @param {Choice[]} queues @param {boolean} hasFlow a flow chooses the queue itself @returns {Field[]} */
export function topicFields(queues, hasFlow) {
  const row = [
    field("topic", { name: "name", required: true }),
    searchable(field("queue", { ...optional(queues, t("topic_usual_queue")), when: () => !hasFlow })),
    field("topic_translations", { name: "translations", control: translationsControl }),
  ];
  return [
    field("topics", { control: topicsControl, fields: row, hint: t(hasFlow ? "topics_flow_hint" : "topics_hint") }),
    field("topic_required", { type: "checkbox", when: ({ topics }) => topics.length > 0 }),
  ];
}
