// Delays ending a conversation for a few seconds, so the agent can undo it. Opening another one does not stop the timer.

import "../load-styles.js";
import { h } from "../../lib/dom.js";
import { isolated, t } from "../../lib/text.js";
import { attempt, button, toast } from "../../lib/ui.js";
import { nameOf } from "../../shell/labels.js";
import { desk, emit, on, url } from "../../shell/session.js";

const UNDO_MS = 4000;

/** @typedef {{notice(): HTMLElement}} Ending */

/**
 * A message of the customer within that time undoes it too.
 * @param {Summary} one @param {() => Promise<unknown>} end @param {Map<string, Ending>} endings holds it while it runs
 */
export function endWithUndo(one, end, endings) {
  if (endings.has(one.id)) return;
  const due = Date.now() + UNDO_MS;
  const timer = setTimeout(() => attempt(finish), UNDO_MS);
  const running = new AbortController();
  let isSent = false;

  function forget() {
    clearTimeout(timer);
    running.abort();
    endings.delete(one.id);
    emit("ending");
  }

  /** After a success the ending stays until the list has the new stage, so that the editor does not flash. */
  async function finish() {
    clearTimeout(timer);
    isSent = true;
    emit("ending");
    try {
      await end();
    } catch (error) {
      forget();
      throw error;
    }
  }

  function follow() {
    const current = desk.work.find(({ id }) => id === one.id);
    if (current?.stage !== "assigned") return forget();
    const hasWritten = current.last_text > one.last_text && current.waits_since;
    if (isSent || !hasWritten) return;
    forget();
    toast(t("end_interrupted", { name: isolated(nameOf(one)) }));
  }

  function endAtExit() {
    const input = { conversation: one.routing, epoch: desk.epoch };
    navigator.sendBeacon(url("/api/AgentDesk/EndContact"), JSON.stringify(input));
  }

  function notice() {
    if (isSent) return h("p", "notice calm", t("ending_now"));
    const seconds = Math.max(1, Math.ceil((due - Date.now()) / 1000));
    return h(
      "p",
      "notice calm",
      h("span", { role: "timer", "aria-live": "off" }, t("ending_in", { seconds })),
      button(t("undo"), forget, { keys: "Alt+Z" }),
      button(t("end_now"), finish, { keys: "Alt+W" }),
    );
  }

  on(["desk"], follow, running.signal);
  addEventListener("pagehide", endAtExit, { signal: running.signal });
  endings.set(one.id, { notice });
  emit("ending");
}
