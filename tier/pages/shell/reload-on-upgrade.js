// Reloads the page after a server upgrade, at a moment when no work would be lost.

import { inTab } from "../lib/storage.js";
import { desk, directory, on } from "./session.js";

/** Time without a key or the mouse. */
const QUIET_MS = 30_000;
const VERSIONS_KEPT = 8;

/** The versions that this tab has run. During a rollout an older instance may answer again. @type {string[]} */
const known = [directory.version, ...(inTab.get("versions") ?? [])];

let usedAt = Number.NEGATIVE_INFINITY;
/** Fields that were typed in. @type {Set<EventTarget | null>} */
const edited = new Set();

/** Fields of screens that were left no longer count. A search holds no work. */
function hasUnsavedInput() {
  for (const field of edited) {
    if (!(field instanceof Element && field.isConnected && field.closest("form"))) edited.delete(field);
  }
  return [...edited].some((field) => !(field instanceof HTMLTextAreaElement && field.value === ""));
}

const isQuiet = () =>
  !hasUnsavedInput() &&
  performance.now() - usedAt > QUIET_MS &&
  !desk.work.length &&
  !desk.offers.length &&
  !document.querySelector("dialog[open]");

export function reloadWhenOutdated() {
  inTab.set("versions", [...new Set(known)].slice(0, VERSIONS_KEPT));
  for (const sign of ["keydown", "pointermove", "pointerdown"]) {
    addEventListener(sign, () => {
      usedAt = performance.now();
    });
  }
  addEventListener("input", ({ target }) => edited.add(target));
  // By the server's pings, since the timers of a hidden tab sleep.
  on(["ping"], () => {
    if (isQuiet() && !known.includes(directory.version)) location.reload();
  });
}
