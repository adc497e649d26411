// The disposition and the closing note.

import { form } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { span, t } from "../lib/text.js";
import { directory, now, on } from "../shell/session.js";
import { sending } from "./editor.js";

/**
 * @param {Summary} one @param {() => number | null | undefined} deadline
 * @param {(input: object) => Promise<unknown>} complete @param {AbortSignal} signal
 */
export function wrapUp(one, deadline, complete, signal) {
  const queue = directory.queues.find(({ id }) => id === one.queue);
  /** @type {Choice[]} */
  const listed = (queue?.dispositions ?? []).map((name) => [name, name]);
  const element = form({
    fields: [
      field("disposition", {
        type: listed.length ? "select" : "text",
        choices: [["", "–"], ...listed],
        required: queue?.disposition_required,
      }),
      field("notes", { type: "textarea" }),
    ],
    verb: t("complete"),
    action({ disposition }) {
      saveNote();
      return complete({ disposition: disposition || undefined });
    },
  });
  const notes = /** @type {HTMLTextAreaElement} */ (element.querySelector("textarea"));
  const timer = h("span", { class: "muted", role: "timer" });
  const section = h(
    "section",
    { class: "wrap-up", "aria-label": t("stage.wrapping") },
    h("div", "bar", h("h3", "grow", t("stage.wrapping")), timer),
    element,
  );

  /** Also when the time runs out or the agent looks elsewhere: a note is never dropped. */
  function saveNote() {
    if (notes.value.trim()) sending.add({ conversation: one.id, note: true, text: notes.value });
    notes.value = "";
  }

  function tick() {
    timer.textContent = t("time_left", { time: span((deadline() ?? 0) - now(), true) });
    if (section.hidden) saveNote();
  }

  on(["second"], tick, signal);
  addEventListener("pagehide", saveNote, { signal });
  signal.addEventListener("abort", saveNote);
  tick();
  return section;
}
