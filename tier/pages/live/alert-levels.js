// Figures against their thresholds. A level shows as a colour with an icon and a word.

import { h } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";

export const LOOKS = ["", "is-warning", "is-critical"];

/** @param {number | null} value @param {Api.LiveThreshold} threshold @returns {LiveLevel} */
export function levelOf(value, { warning, critical }) {
  if (!value || value < 0) return 0;
  if (critical != null && value >= critical) return 2;
  return warning != null && value >= warning ? 1 : 0;
}

/** @param {LiveLevel[]} levels */
export const worst = (levels) => /** @type {LiveLevel} */ (Math.max(0, ...levels));

/** @param {LiveLevel} level */
const name = (level) => t(level === 2 ? "live_critical" : "live_warning");

/** @param {LiveLevel} level */
const sign = (level) => icon(level === 2 ? "warning" : "flag");

/** @param {LiveLevel} level */
export const levelTag = (level, text = name(level)) => level > 0 && h("span", `tag ${LOOKS[level]}`, sign(level), text);

/** @param {Child} figure @param {LiveLevel} level */
export function marked(figure, level) {
  if (!level) return figure;
  const look = { class: `level ${LOOKS[level]}`, title: name(level) };
  return h("span", look, sign(level), figure, h("span", "unseen", ` ${name(level)}`));
}
