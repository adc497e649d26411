// The widget beside its settings. It follows each change before that is saved.

import { h } from "../../lib/dom.js";
import { language, t, word } from "../../lib/text.js";

const SCENES = /** @type {const} */ (["start", "waiting", "end"]);

/** @param {() => Json} settings those of the touchpoint, as the form has them now */
export function chatPreview(settings) {
  /** @type {typeof SCENES[number]} */
  let scene = SCENES[0];
  const frame = h("iframe", { title: t("chat_preview"), src: `/api/chat-preview?language=${language}` });
  const buttons = SCENES.map((name) =>
    h("button", { type: "button", onclick: () => choose(name) }, word("chat_scene", name)),
  );

  function refresh() {
    const { widget, form, shows_wait, rating } = settings();
    const named = form.filter((/** @type {Json} */ { name, label }) => name || label);
    /** @type {import("../../widget/preview.js").Preview} */
    const preview = { scene, options: widget, form: named, shows_wait, rating };
    frame.contentWindow?.postMessage(preview, location.origin);
  }

  /** @param {typeof scene} name */
  function choose(name) {
    scene = name;
    for (const [at, button] of buttons.entries()) {
      button.setAttribute("aria-pressed", String(SCENES[at] === name));
      button.classList.toggle("active", SCENES[at] === name);
    }
    refresh();
  }

  /** @param {MessageEvent} event */
  const hear = ({ source }) => source === frame.contentWindow && choose(scene);
  addEventListener("message", hear);
  return {
    element: h("section", { class: "chat-preview", "aria-label": t("chat_preview") }, h("div", "bar", buttons), frame),
    refresh,
    stop: () => removeEventListener("message", hear),
  };
}
