// A section of the contact card whose content comes late. It never pushes a control from under the pointer.

import { h, patch } from "../../lib/dom.js";
import { addStyles } from "../../lib/styles.js";
import "../load-styles.js";

await addStyles("desk/records");

const RECHECK_MS = 200;

/** @param {string} key @param {string} label @param {() => Child} content nothing hides the section */
export function asyncSection(key, label, content) {
  const element = h("section", { key, class: "outside", "aria-label": label, tabindex: -1, hidden: true });

  /** On a touch screen the last tap stays hovered. */
  function aimedAt() {
    if (!matchMedia("(hover: hover)").matches) return null;
    return element.parentElement?.querySelector(":scope > :hover :is(a, button, summary):hover");
  }

  function draw() {
    const control = aimedAt();
    const isBelow = control && element.compareDocumentPosition(control) === Node.DOCUMENT_POSITION_FOLLOWING;
    if (isBelow) return void setTimeout(draw, RECHECK_MS);
    patch(element, content());
    element.hidden = !element.hasChildNodes();
  }

  return { element, draw };
}
