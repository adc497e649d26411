// A phone's keypad. Keys can also be typed or pasted.

import "./load-assets.js";
import { h } from "../../lib/dom.js";
import { coalesce } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { attempt } from "../../lib/ui.js";

const KEYS = [..."123456789*0#"];
const SHOWN_MAX = 16;

/** @param {(keys: string) => Promise<unknown>} send gets one batch at a time, so that keys keep their order */
export function keypad(send) {
  const display = h("output", { dir: "ltr", "aria-live": "off" });
  let waiting = "";
  const sendWaiting = coalesce(async () => {
    const keys = waiting;
    waiting = "";
    if (keys) await attempt(() => send(keys));
  });
  /** @param {string} text */
  function press(text) {
    const keys = [...text.normalize("NFKC")].filter((key) => KEYS.includes(key)).join("");
    display.value = (display.value + keys).slice(-SHOWN_MAX);
    waiting += keys;
    sendWaiting();
  }
  return h(
    "div",
    {
      class: "keypad",
      role: "group",
      tabindex: -1,
      "aria-label": t("keypad"),
      onkeydown({ key, repeat }) {
        if (!KEYS.includes(key) || repeat) return;
        press(key);
        // Otherwise a space between groups of digits would press the button that was clicked last.
        display.parentElement?.focus();
      },
      onpaste: ({ clipboardData }) => press(clipboardData?.getData("text") ?? ""),
    },
    display,
    // `button` would ignore the second of two quick clicks.
    KEYS.map((key) => h("button", { type: "button", onclick: () => press(key) }, key)),
  );
}
