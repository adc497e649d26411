// The share of the agent's capacity that their conversations hold.

import { h } from "../../lib/dom.js";
import { coalesce } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { call, desk, on } from "../../shell/session.js";

/** @type {Api.DeskLoad | undefined} */
let known;

/** Whether the desk could take as much work again as it has. */
export const isHalfFree = () => Boolean(known && 2 * known.load <= known.capacity);

/** Returns the function that draws it. An empty desk needs no request. @param {() => void} onchange @param {AbortSignal} signal */
export function deskLoad(onchange, signal) {
  let readFor = "";

  const read = coalesce(async () => {
    known = desk.work.length ? await call("me/load").catch(() => undefined) : undefined;
    if (!signal.aborted) onchange();
  });

  /** A conversation's weight depends on its stage, and on whether it waits for its customer. */
  function follow() {
    const weighed = desk.work.map(({ id, stage, idle }) => `${id} ${stage} ${idle}`).sort();
    const state = [...weighed, ...(weighed.length ? desk.offers.map(({ id }) => id) : [])].join();
    if (state !== readFor) read();
    readFor = state;
  }

  on(["desk"], follow, signal);
  follow();

  return () => {
    if (!known?.capacity || !desk.work.length) return null;
    const isFull = known.is_full || known.load >= known.capacity;
    const percent = Math.round((100 * known.load) / known.capacity);
    const text = isFull ? t("desk_full") : t("desk_load", { percent });
    return h("p", { key: "load", class: isFull ? "desk-load full" : "desk-load" }, text);
  };
}
