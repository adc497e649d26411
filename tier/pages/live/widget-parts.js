// Small parts of several widgets.

import { h } from "../lib/dom.js";
import { locale, span, t } from "../lib/text.js";

const share = new Intl.NumberFormat(locale, { style: "percent" }).format;

/** @param {number | null} value */
export const percent = (value) => (value == null ? "–" : share(value / 100));

/** Such as "80% in 20 s"; empty without one. @param {Api.LiveQueue} queue */
export const targetOf = ({ target_percent, target_ms }) =>
  target_ms ? t("live_target", { percent: percent(target_percent), time: span(target_ms, true) }) : "";

/** A text that can be pressed, unless it has no action. @param {Child} text @param {(() => void) | undefined} onclick @param {string} title */
export const pressable = (text, onclick, title) =>
  onclick ? h("button", { type: "button", class: "plain linked", title, onclick }, text) : text;

/** A figure above a remark. @param {Child} figure @param {Child} remark */
export const annotated = (figure, remark) => [h("div", {}, figure), " ", remark && h("small", {}, remark)];

/** @param {string} text */
export const none = (text) => h("p", { class: "none", key: "none" }, text);

/**
 * One choice among a few.
 * @param {string} name @param {Choice[]} choices @param {string} chosen @param {(value: string) => void} choose
 */
export const segments = (name, choices, chosen, choose) =>
  h(
    "div",
    { class: "segments", role: "group", "aria-label": name },
    choices.map(([value, label]) =>
      h(
        "button",
        { type: "button", key: value, "aria-pressed": value === chosen, onclick: () => choose(value) },
        label,
      ),
    ),
  );
