// The browser's secret, which opens an anonymous visitor's chat.

import { randomId } from "../lib/net.js";
import { inBrowser } from "../lib/storage.js";
import { base, host, notifyHost } from "./host.js";

const VISITOR_S = 90 * 86_400;
const KEY = `visitor.${base}`;

/** Browsers that deny a frame its storage may throw. @template Value @param {() => Value} use */
function unlessDenied(use) {
  try {
    return use();
  } catch {
    return undefined;
  }
}

const ownCookie = () => unlessDenied(() => document.cookie.match(/centralita_visitor=(\w+)/)?.[1]);
const otherFrames = unlessDenied(() => new BroadcastChannel(`centralita.forgotten.${base}`));

// The site's cookie spans its hosts and schemes. The frame's own stores serve without the loader; browsers block either.
const stored = () => host.visitor || ownCookie() || inBrowser.get(KEY);

/** @type {string} */
export const visitor = stored() || randomId();
let wasStored = false;

/** @param {string} secret @param {number} seconds */
function store(secret, seconds) {
  notifyHost({ type: "visitor", visitor: secret, seconds });
  // biome-ignore lint/suspicious/noDocumentCookie: not all browsers have the Cookie Store API
  document.cookie = `centralita_visitor=${secret}; path=${base}; max-age=${seconds}; samesite=none; secure; partitioned`;
  inBrowser.set(KEY, secret);
}

/** Nothing is stored before the chat is opened. */
export function rememberVisitor() {
  store(visitor, VISITOR_S);
  wasStored ||= stored() === visitor;
}

export function forgetVisitor() {
  store("", 0);
  otherFrames?.postMessage(visitor);
}

/** Another tab has stored its own secret first, or has forgotten this one. */
export function isOutdated() {
  const now = stored();
  wasStored ||= now === visitor;
  return now ? now !== visitor : wasStored;
}

/** @param {() => void} listener runs when another frame of this browser forgets the secret */
export function onForgotten(listener) {
  otherFrames?.addEventListener("message", ({ data }) => {
    if (data !== visitor) return;
    // A sleeping tab hears it late: the stores may hold the next person's secret by then.
    notifyHost({ type: "forgotten", visitor });
    listener();
  });
}
