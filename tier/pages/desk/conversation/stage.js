// The place that shows one conversation with its case: at the desk, and on the case's own page.

import { h } from "../../lib/dom.js";
import { conversationPanel } from "./panel.js";

/** A conversation that has not loaded by then is shown all the same, with its problem. */
const LOAD_MAX_MS = 3000;

/**
 * @typedef {object} Host
 * @property {() => void} back
 * @property {(wantsCase?: boolean) => void} next the agent has finished with it, and may want the next waiting case
 * @property {(id: string) => void} onshow
 * @property {boolean} [showsFacts] even those of a chat's case
 */

/** @param {Host} host @param {AbortSignal} signal */
export function conversationStage(host, signal) {
  const element = h("div", { class: "stage", tabindex: -1 });
  let closing = new AbortController();
  signal.addEventListener("abort", () => closing.abort());

  /** @param {string} id @param {AbortSignal} own */
  const create = (id, own) => conversationPanel(id, { ...host, follow }, own);
  /** @type {ReturnType<typeof create> | undefined} */
  let panel;

  /** @param {string} id @param {HTMLElement} [instead] what it shows without a conversation */
  function show(id, instead) {
    closing.abort();
    closing = new AbortController();
    panel = id ? create(id, closing.signal) : undefined;
    element.replaceChildren(panel?.element ?? instead ?? "");
    host.onshow(id);
  }

  /**
   * Changes to the next conversation of the same case. The user may be typing, so the new one loads out of sight, and then
   * takes over the draft and the caret at once.
   * @param {string} id
   */
  async function follow(id) {
    const [former, next] = [panel, new AbortController()];
    const loading = create(id, next.signal);
    await Promise.race([loading.ready, new Promise((resolve) => setTimeout(resolve, LOAD_MAX_MS))]);
    if (panel !== former || signal.aborted) return void next.abort();
    const handOver = former?.writing.handOver();
    const hadFocus = element.contains(document.activeElement);
    closing.abort();
    [closing, panel] = [next, loading];
    element.replaceChildren(panel.element);
    if (hadFocus) element.focus();
    panel.appear(handOver);
    host.onshow(id);
    return panel;
  }

  /** Gives the focus to the editor, unless it is within already. */
  function enter() {
    if (element.contains(document.activeElement)) return;
    element.focus();
    panel?.enter();
  }

  return { element, show, enter };
}
