// The disposition and the closing note.

import "../load-styles.js";
import { ask, form } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { span, t } from "../../lib/text.js";
import { attempt } from "../../lib/ui.js";
import { call, command, desk, directory, now, on } from "../../shell/session.js";
import { canWait } from "../case/can-wait.js";
import { submitOnControlEnter } from "../case/submit-by-keys.js";
import { sending } from "../editor/editor.js";
import { addSummary, isOffered } from "./assistance.js";

/** The dispositions that the queues of all these conversations allow; any text if none has a list. @param {Summary[]} rows */
export function dispositionField(rows) {
  const queues = directory.queues.filter(({ id }) => rows.some(({ queue }) => queue === id));
  const lists = queues.map(({ dispositions }) => dispositions).filter((list) => list.length);
  /** @type {Choice[]} */
  const shared = (lists[0] ?? [])
    .filter((name) => lists.every((list) => list.includes(name)))
    .map((name) => [name, name]);
  return field("disposition", {
    type: lists.length ? "select" : "text",
    choices: [["", "–"], ...shared],
    required: queues.some(({ disposition_required }) => disposition_required),
  });
}

/** Whether its queue asks for neither a disposition nor a summary. @param {Summary} one */
export function isWrapUpEmpty({ queue }) {
  const { dispositions = [], disposition_required } = directory.queues.find(({ id }) => id === queue) ?? {};
  return !dispositions.length && !disposition_required && !isOffered("summary", queue);
}

/** Finishes the empty wrap-up of a conversation that is about to end, while the agent moves on. @param {Summary} ending */
export function completeUnseen({ id, routing }) {
  const watching = new AbortController();
  function look() {
    const one = desk.work.find((other) => other.id === id);
    if (one && one.stage !== "wrapping") return;
    watching.abort();
    if (one) attempt(() => command("Complete", { conversation: routing }));
  }
  on(["desk"], look, watching.signal);
  look();
}

/** @param {Summary} one @param {string} disposition */
export const saveDisposition = ({ id }, disposition) =>
  call("conversations/dispose", { conversation: id, disposition });

/** Before the end. @param {Summary} one */
export const dispose = (one) =>
  ask(t("disposition"), {
    fields: [{ ...dispositionField([one]), required: false, hint: t("disposition_early") }],
    values: { disposition: one.disposition },
    action: ({ disposition }) => saveDisposition(one, disposition),
  });

/**
 * @param {Summary} one @param {() => number | null | undefined} deadline
 * @param {(input: object) => Promise<unknown>} complete @param {AbortSignal} signal
 */
export function wrapUp(one, deadline, complete, signal) {
  const element = form({
    fields: [dispositionField([one]), field("notes", { type: "textarea" })],
    values: { disposition: one.disposition },
    verb: t("complete"),
    action({ disposition }) {
      saveNote();
      return complete({ disposition: disposition || undefined });
    },
  });
  if (canWait(one)) submitOnControlEnter(element);
  const notes = /** @type {HTMLTextAreaElement} */ (element.querySelector("textarea"));
  const takeSummary = addSummary(element.children[0], one, signal, chooseDisposition);
  const timer = h("span", { class: "muted", role: "timer" });
  const section = h(
    "section",
    { class: "wrap-up", "aria-label": t("stage.wrapping") },
    h("div", "bar", h("h3", "grow", t("stage.wrapping")), timer),
    one.channel === "voice" && h("p", "muted", t("wrap_up_delays_calls")),
    element,
  );

  /** @param {string} disposition */
  function chooseDisposition(disposition) {
    const select = element.querySelector("select");
    if (select) select.value = disposition;
    select?.focus();
  }

  /** Also when the time runs out or the agent looks elsewhere: a note is never dropped. */
  function saveNote() {
    const summary = takeSummary();
    if (summary) sending.add(summary);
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
