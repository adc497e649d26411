// A field for the first or the last day. A browser reports each typed digit as a change, so typing counts only at its end.

import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";

const FIRST_DAY = "1980-01-01";
const LAST_DAY = "2199-12-31";

/** The field in which a day is half typed. @type {HTMLInputElement | undefined} */
let typedIn;

/** @param {Event} event */
const fieldOf = ({ target }) => /** @type {HTMLInputElement} */ (target);

/** @param {KeyboardEvent} event */
const opensPicker = ({ key, altKey }) => altKey || key === " " || key === "F4";

/** @typedef {{from: string, to: string}} Days */

/** @param {"from" | "to"} end @param {Days | undefined} days those of the figures @param {(days: Days) => void} choose */
export function dayField(end, days, choose) {
  const shown = days?.[end] ?? "";

  /** @param {Event} event */
  function finish(event) {
    const field = fieldOf(event);
    const { value } = field;
    if (typedIn === field) typedIn = undefined;
    if (value === shown || !field.isConnected) return;
    const from = end === "from" ? value : (days?.from ?? value);
    const to = end === "to" ? value : (days?.to ?? value);
    const isDay = value >= FIRST_DAY && value <= LAST_DAY;
    if (!isDay || (end === "to" && to < from)) {
      field.value = shown;
      toast(t(isDay ? "reports_before_first_day" : "reports_no_day"));
      return;
    }
    if (from <= to) return choose({ from, to });
    toast(t("reports_last_day_moved"));
    choose({ from, to: from });
  }

  /** @param {KeyboardEvent} event */
  function onkeydown(event) {
    if (event.key === "Escape") fieldOf(event).value = shown;
    if (event.key === "Enter" || event.key === "Escape") finish(event);
    else typedIn = opensPicker(event) ? undefined : fieldOf(event);
  }

  /** @param {Event} event */
  function onchange(event) {
    if (typedIn !== event.target) finish(event);
  }

  /** It waits until the focus has moved: a new value in the other field would keep that from taking it. @param {Event} event */
  function onblur(event) {
    if (fieldOf(event).value === shown) typedIn = undefined;
    else setTimeout(finish, 0, event);
  }

  // New figures may arrive between two digits.
  const isTyped = typedIn?.isConnected && typedIn.name === end;
  return h("input", {
    key: end,
    name: end,
    type: "date",
    "aria-label": t(`reports_${end}`),
    value: isTyped ? typedIn?.value : shown,
    min: FIRST_DAY,
    max: LAST_DAY,
    required: true,
    onkeydown,
    onchange,
    onblur,
    onpointerdown: () => (typedIn = undefined),
  });
}
