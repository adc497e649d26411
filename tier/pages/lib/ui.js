// Buttons, notices and tables of the staff's screens.

import { BUSY, h } from "./dom.js";
import { icon } from "./icons.js";
import { Problem } from "./net.js";
import { fill, t, texts, word } from "./text.js";

const TOAST_MS = 8000;
const toasts = h("div", { class: "toasts", role: "status" });
document.body.append(toasts);

/** A refusal in the user's language, or else in the server's words. @param {unknown} error */
export function explain(error) {
  const { reason, message, about, code, values } = Problem.of(error);
  const what = values.what ?? "";
  if (texts.refusals[code]) return fill(texts.refusals[code], { ...values, what: texts.nouns[what] ?? what });
  if (reason === "PROVIDER") return `${word("cause", about)}. ${message}`;
  const known = word("problem", reason === "NOT_OWNER" && about ? "OWNED" : reason, "");
  return known ? fill(known, { name: about }) : message.charAt(0).toUpperCase() + message.slice(1);
}

/** @param {Child[]} content */
export function toast(...content) {
  const element = h("div", "toast", content);
  // All else is inert behind a dialog.
  ([...document.querySelectorAll("dialog[open] > .toasts")].at(-1) ?? toasts).replaceChildren(element);
  setTimeout(() => element.remove(), TOAST_MS);
}

/** Runs an action, and shows its refusal. @param {() => unknown} action */
export async function attempt(action) {
  try {
    await action();
  } catch (error) {
    toast(explain(error));
  }
}

const busy = new WeakSet();

/** A second click counts only after the first is done. @param {() => unknown} action */
export const once = (action) => async (/** @type {Event} */ event) => {
  event.preventDefault();
  const source = event.currentTarget ?? event;
  // The second half of a double click may land on a button that has just taken the place of another.
  if (busy.has(source) || (event instanceof MouseEvent && event.detail > 1)) return;
  const pressed = event instanceof SubmitEvent ? event.submitter : source;
  const mark = (/** @type {boolean} */ isBusy) => pressed instanceof Element && pressed.toggleAttribute(BUSY, isBusy);
  busy.add(source);
  mark(true);
  await attempt(action);
  mark(false);
  busy.delete(source);
};

/** @param {string} label @param {() => unknown} action @param {{icon?: import("./icons.js").Icon, look?: string, keys?: string}} options */
export function button(label, action, { icon: name, look, keys } = {}) {
  const title = keys ? `${label} (${keys})` : name && label;
  return h(
    "button",
    { type: "button", key: label, class: look, title, "aria-keyshortcuts": keys, onclick: once(action) },
    name && icon(name),
    h("span", {}, label),
  );
}

/** @param {import("./icons.js").Icon} name @param {string} label @param {() => unknown} action @param {string} [keys] */
export const iconButton = (name, label, action, keys) => button(label, action, { icon: name, look: "icon", keys });

/** @param {string} text */
export async function copy(text) {
  await navigator.clipboard.writeText(text);
  toast(t("copied"));
}

/** @param {import("./icons.js").Icon} name @param {string} title @param {Child[]} more */
export const empty = (name, title, ...more) =>
  h("div", { class: "empty", key: "empty" }, icon(name), h("strong", {}, title), more);

/** Pairs without a value are left out. @param {[string, Child][]} pairs */
export const facts = (pairs) =>
  h(
    "dl",
    {},
    pairs.filter(([, value]) => value).map(([name, value]) => [h("dt", {}, name), h("dd", {}, value)]),
  );

/**
 * On a narrow screen each row becomes a card.
 * @template {{id: string}} Row
 * @param {string} name @param {Row[]} rows @param {[label: string, cell: (row: Row) => Child, look?: string][]} columns
 */
export function table(name, rows, columns, none = t("nothing_yet")) {
  if (!rows.length) return h("p", "card none", none);
  return h(
    "div",
    "card",
    h(
      "table",
      { "aria-label": name },
      h(
        "thead",
        {},
        h(
          "tr",
          {},
          columns.map(([label, , look]) => h("th", { class: look, scope: "col" }, h("span", {}, label))),
        ),
      ),
      h(
        "tbody",
        {},
        rows.map((row) =>
          h(
            "tr",
            { key: row.id },
            columns.map(([label, cell, look]) => h("td", { class: look, "data-label": label }, cell(row))),
          ),
        ),
      ),
    ),
  );
}
