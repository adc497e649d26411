// Asks before the user leaves a page whose form has unsaved changes.

import { confirmDiscard } from "../lib/dialog.js";
import { navigate } from "../shell/session.js";

/** Removes the listeners of the current guard. A page has at most one. */
let guard = new AbortController();

/** Goes to another page without asking, as after Save or Cancel. @param {string} address */
export function leaveForm(address) {
  guard.abort();
  navigate(address);
}

/** The same, but the new page takes this one's place in the browser's history. @param {string} address */
export function replacePage(address) {
  guard.abort();
  history.replaceState(null, "", address);
  dispatchEvent(new PopStateEvent("popstate"));
}

/**
 * Covers links, the browser's Back button, a reload and closing the tab. A save that is under way is awaited.
 * @param {HTMLElement} page it must be in the document already
 * @param {() => boolean} hasChanges @param {() => Promise<unknown>} lastSave
 */
export function guardLeaving(page, hasChanges, lastSave = async () => {}) {
  // The user has gone on to another page while this one was loading.
  if (!page.isConnected) return;
  guard.abort();
  guard = new AbortController();
  const { signal } = guard;
  const ownAddress = location.href;
  const isUnsaved = () => page.isConnected && hasChanges();
  let isAsking = false;
  /** The last address that was asked for. An answered call may change it while the question is open. */
  let wanted = ownAddress;

  async function mayLeave() {
    if (isAsking) return false;
    isAsking = true;
    await Promise.allSettled([lastSave()]);
    const isAllowed = !isUnsaved() || (await confirmDiscard());
    isAsking = false;
    return isAllowed;
  }

  /** @param {MouseEvent} event */
  async function onClick(event) {
    const link = event.target instanceof Element && event.target.closest("a[href^='/']:not([download], [target])");
    const opensElsewhere = event.ctrlKey || event.metaKey || event.shiftKey;
    if (!link || opensElsewhere || !isUnsaved()) return;
    event.preventDefault();
    event.stopPropagation();
    wanted = link.getAttribute("href") ?? "/";
    if (await mayLeave()) leaveForm(wanted);
  }

  /** The address has changed already, so the form's own is put back while the user decides. @param {Event} event */
  async function onRoute(event) {
    if (!isUnsaved()) return;
    event.preventDefault();
    wanted = location.href;
    history.pushState(null, "", ownAddress);
    if (!(await mayLeave())) return;
    // A save has led to another page meanwhile.
    if (signal.aborted) return leaveForm(wanted);
    guard.abort();
    history.back();
  }

  addEventListener("click", onClick, { capture: true, signal });
  addEventListener("beforeroute", onRoute, { signal });
  addEventListener("beforeunload", (event) => isUnsaved() && event.preventDefault(), { signal });
}
