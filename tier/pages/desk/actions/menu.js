// A menu below its button. Arrows and first letters move in it.

import "../load-styles.js";
import { arrows, focus, h } from "../../lib/dom.js";
import { fold } from "../../lib/folding.js";
import { icon } from "../../lib/icons.js";
import { attempt } from "../../lib/ui.js";

/** @typedef {{label: string, icon: import("../../lib/icons.js").Icon, act(): unknown}} MenuItem */

const GAP_PX = 6;

/** @param {Element} anchor @param {(MenuItem | false | "" | null | undefined)[]} wanted those that do not apply are left out */
export function openMenu(anchor, wanted) {
  const former = document.activeElement;
  const items = wanted.flatMap((one) => (one ? item(one) : []));
  const menu = h(
    "div",
    { class: "menu", role: "menu", popover: "auto", "aria-label": anchor.textContent, onkeydown },
    items,
  );

  /** @param {MenuItem} one */
  function item({ label, icon: sign, act }) {
    function onclick() {
      close();
      attempt(act);
    }
    return h(
      "button",
      { type: "button", role: "menuitem", tabindex: -1, "data-item": true, onclick },
      icon(sign),
      label,
    );
  }

  function close() {
    menu.remove();
    focus(former);
  }

  /** @param {KeyboardEvent} event */
  function onkeydown(event) {
    if (event.key === "Escape" || event.key === "Tab") {
      event.preventDefault();
      close();
    } else if (/^\p{L}$/u.test(event.key) && !event.altKey) {
      const next = items.indexOf(/** @type {HTMLButtonElement} */ (event.target)) + 1;
      const inTurn = [...items.slice(next), ...items.slice(0, next)];
      focus(inTurn.find(({ textContent }) => fold(textContent ?? "").startsWith(fold(event.key))));
    } else arrows(event);
  }

  menu.addEventListener("toggle", () => menu.matches(":popover-open") || menu.remove());
  (anchor.closest("dialog, main") ?? document.body).append(menu);
  menu.showPopover();
  const { right, bottom } = anchor.getBoundingClientRect();
  menu.style.left = `${Math.max(GAP_PX, right - menu.offsetWidth)}px`;
  menu.style.top = `${Math.max(GAP_PX, Math.min(bottom + GAP_PX, innerHeight - menu.offsetHeight))}px`;
  focus(items[0]);
}
