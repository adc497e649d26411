// The icon of a priority.

import { h } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { directory } from "./session.js";

/** @type {Partial<Record<Api.PriorityIcon, string>>} */
const SHAPES = {
  arrow: "M5 15l7-7 7 7",
  arrows: "M5 12l7-7 7 7M5 19l7-7 7 7",
  star: "M12 3l3 6 6 1-4.5 4.5L18 21l-6-3-6 3 1.5-6.5L3 10l6-1z",
  crown: "M5 19L3 7l5 4 4-7 4 7 5-4-2 12z",
  bolt: "M13 3L5 14h6v7l8-11h-6z",
  flame: "M12 3c1 5 6 7 6 12a6 6 0 0 1-12 0q0-3 2-5l2 2q2-4 2-9z",
};

/** @param {Api.PriorityIcon} name */
function picture(name) {
  const [svg, shape] = [icon("flag"), SHAPES[name]];
  if (shape) svg.firstElementChild?.setAttribute("d", shape);
  return svg;
}

/**
 * @param {number} level
 * @param {Pick<Api.DomainSettings, "priority_numbers" | "priority_signs">} settings others than the domain's, for a preview
 */
export function priority(level, { priority_numbers, priority_signs } = directory.domain.settings) {
  const label = `${t("priority")} ${level}`;
  const name = priority_signs.findLast((sign) => sign.level <= level)?.icon ?? "flag";
  return (
    level > 0 &&
    h(
      "span",
      { class: "tag warm", role: "img", "aria-label": label, title: label },
      priority_numbers || name === "number" ? level : picture(name),
    )
  );
}
