import { attempt } from "../lib/ui.js";
import { unlessTemporary } from "../shell/session.js";

/**
 * Repeats a refresh while the window is visible, until the signal aborts.
 * @param {() => Promise<unknown>} refresh @param {number} intervalMs @param {AbortSignal} signal
 */
export function poll(refresh, intervalMs, signal) {
  const timer = setInterval(() => {
    if (signal.aborted) clearInterval(timer);
    else if (!document.hidden) attempt(() => refresh().catch(unlessTemporary));
  }, intervalMs);
}
