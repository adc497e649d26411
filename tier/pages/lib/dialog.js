// Modal dialogs: with any content, with a form, with a list to pick from.

import { arrows, focus, h, patch } from "./dom.js";
import { fields } from "./form.js";
import { coalesce } from "./net.js";
import { t } from "./text.js";
import { attempt, button, explain, iconButton, once } from "./ui.js";

const PICKS_MAX = 50;

/** @param {string} title @param {Child} content */
export function dialog(title, content, look = "") {
  const element = h("dialog", { class: look, "aria-label": title, tabindex: -1 });
  element.append(
    h(
      "div",
      "bar",
      h("h2", {}, title),
      iconButton("close", t("close"), () => element.close()),
    ),
    h("div", "body", content),
    h("div", { class: "toasts", role: "status" }),
  );
  element.addEventListener("close", () => {
    const lost = element.contains(document.activeElement) || document.activeElement === document.body;
    element.remove();
    if (lost) focus(document.querySelector("main"));
  });
  document.body.append(element);
  element.showModal();
  focus(element.querySelector(":is(input, select, textarea):enabled"));
  return element;
}

/**
 * @typedef {object} Question
 * @property {Field[]} [fields]
 * @property {Json} [values]
 * @property {string} [text]
 * @property {string} [verb] the label of the button
 * @property {boolean} [danger]
 * @property {Child} [more] further buttons of its dialog
 * @property {(values: Json) => unknown} action a refusal shows in the form
 */

/** @param {Question} question @param {Child} [more] further buttons */
export function form({ fields: list = [], values, text, verb = t("save"), danger, action }, more) {
  const { element, read } = fields(list, values);
  const error = h("p", { class: "bad", role: "alert" });
  const onsubmit = once(async () => {
    error.textContent = "";
    try {
      await action(read());
    } catch (problem) {
      error.textContent = explain(problem);
    }
  });
  return h(
    "form",
    { class: "form", onsubmit },
    text && h("p", {}, text),
    element,
    h("div", "buttons", error, more, h("button", danger ? "danger" : "primary", verb)),
  );
}

/**
 * Resolves when the dialog closes: with the values if the action succeeded.
 * @param {string} title @param {Question} question @returns {Promise<Json>}
 */
export function ask(title, question) {
  return new Promise((resolve) => {
    const action = async (/** @type {Json} */ values) => {
      await question.action(values);
      element.close();
      resolve(values);
    };
    const wide = question.fields?.some(({ type }) => type === "rows");
    const element = dialog(
      title,
      form({ ...question, action }, [question.more, button(t("cancel"), () => element.close())]),
      wide ? "wide" : "",
    );
    element.addEventListener("close", () => resolve(undefined));
  });
}

/**
 * A search field with its results. Enter takes the first.
 * @template Value
 * @param {string} title
 * @param {(query: string) => Promise<{label: string, detail: string, value: Value}[]>} search
 * @param {() => string} hint a text below the results
 * @param {string} none the text while an empty search finds nothing
 * @returns {Promise<Value | undefined>}
 */
export function pick(title, search, hint = () => "", none = t("type_to_search")) {
  return new Promise((resolve) => {
    const input = h("input", {
      type: "search",
      placeholder: t("search"),
      "aria-label": t("search"),
      "data-item": true,
    });
    const list = h("div", "picks");
    const take = (/** @type {Value} */ value) => {
      element.close();
      resolve(value);
    };
    const show = coalesce(async () => {
      const found = (await search(input.value)).slice(0, PICKS_MAX);
      const items = found.map(({ label, detail, value }, at) =>
        h(
          "button",
          { type: "button", "data-item": true, tabindex: at ? -1 : 0, onclick: () => take(value) },
          h("strong", {}, label),
          h("small", {}, detail),
        ),
      );
      const note = items.length ? hint() : input.value ? t("no_match") : none;
      patch(list, items, note && h("p", "none", note));
    });
    const onsubmit = once(async () => {
      const [first] = await search(input.value);
      if (first) take(first.value);
    });
    const element = dialog(
      title,
      h("form", { onkeydown: arrows, onsubmit, oninput: () => attempt(show) }, input, list),
    );
    element.addEventListener("close", () => resolve(undefined));
    attempt(show);
  });
}
