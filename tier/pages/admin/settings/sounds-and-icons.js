// The controls for sounds and for the icons of priorities, each with its preview.

import { h, patch } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { choices, t, word } from "../../lib/text.js";
import { priority } from "../../shell/priority-icon.js";
import { playTune, SCORES } from "../../shell/sounds.js";

const LEVEL_MAX = 255;
/** @type {Api.PriorityIcon[]} */
const ICONS = ["flag", "number", "arrow", "arrows", "star", "crown", "bolt", "flame"];

/** A tune plays when it is chosen, and again at its button. @type {NonNullable<Field["control"]>} */
function tuneControl({ name, label }, value) {
  const tunes = choices("tune", Object.keys(SCORES));
  const { element, read } = fields([{ name, label, type: "select", choices: tunes }], { [name]: value });
  const listen = () => playTune(read()[name]);
  const again = h("button", { type: "button", "aria-label": `${t("listen")}: ${label}`, onclick: listen }, t("listen"));
  return { element: h("div", { class: "tune", onchange: listen }, element, again), read: () => read()[name] };
}

/** @type {NonNullable<Field["control"]>} */
export function soundsControl({ hint }, sounds) {
  const events = Object.keys(sounds).map((name) => ({ name, label: word("sound", name), control: tuneControl }));
  const { element, read } = fields(events, sounds);
  return { element: h("div", "stack tunes", h("small", {}, hint), element), read };
}

/** Each range of levels with its icon, as the desks show it. @param {Api.PrioritySign[]} signs by rising level */
function ranges(signs) {
  const valid = signs.filter(({ level }) => level >= 1 && level <= LEVEL_MAX);
  const starts = [...new Set([1, ...valid.map(({ level }) => level)])];
  return starts.map((first, at) => {
    const last = (starts[at + 1] ?? LEVEL_MAX + 1) - 1;
    const sign = priority(first, { priority_numbers: false, priority_signs: valid });
    return h("li", "tags", sign, first === last ? first : `${first}–${last}`);
  });
}

/** @type {NonNullable<Field["control"]>} */
export function priorityControl({ name, label, hint }, value) {
  const row = [
    field("from_level", { name: "level", type: "number", min: 1, max: LEVEL_MAX, required: true }),
    field("priority_icon", { name: "icon", type: "select", choices: choices("priority_icon", ICONS) }),
  ];
  const rows = fields([{ name, label, hint, type: "rows", fields: row }], { [name]: value });
  /** @returns {Api.PrioritySign[]} */
  const entered = () => rows.read()[name];
  function read() {
    const lastOfEachLevel = new Map(entered().map((sign) => [sign.level, sign]));
    return [...lastOfEachLevel.values()].sort((one, other) => one.level - other.level);
  }
  const preview = h("ul", { class: "sign-preview", "aria-label": t("priority_preview") });
  const show = () => patch(preview, ranges(read()));
  show();
  // A click may have removed a row.
  return {
    element: h("fieldset", { class: "field", role: "none", oninput: show, onclick: show }, rows.element, preview),
    read,
  };
}
