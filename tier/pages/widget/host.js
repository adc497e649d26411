// The page around the widget's frame. The browser has checked that it is an allowed site.

import { pageData } from "../lib/dom.js";
import { inTab } from "../lib/storage.js";
import { fill, language, texts } from "../lib/text.js";
import { checkOption, checkOptions } from "./options.js";

/** @typedef {{options: Json, identity: string, visitor: string, call?: string, saved?: string, page: string, data: Json, open: boolean, forget?: "" | "ended" | "any", takesFocus?: boolean, direction?: string}} Host */

const VALUE_MAX = 2000;
const FIELDS_MAX = 32;

// A bare link takes no options: a stranger could put words into the company's mouth.
const isFramed = parent !== window;
const {
  hosted,
  options: json = "{}",
  ...query
} = Object.fromEntries(new URLSearchParams(isFramed ? location.search : ""));
const given = checkOptions({ ...checkOption("options", json), ...query });
const identity = new URLSearchParams(isFramed ? location.hash.slice(1) : "").get("identity") ?? "";
let origin = "";

export const base = location.pathname.replace(/\/$/, "");
export const hasLoader = Boolean(hosted);

/** @type {Host & {onchange(): void}} */
export const host = {
  options: given,
  identity,
  visitor: "",
  call: location.hash.match(/^#call=(\w+)$/)?.[1],
  page: document.referrer.split(/[?#]/)[0],
  data: given.data ?? {},
  open: true,
  onchange() {},
};

if (hasLoader) {
  await new Promise((resolve) => {
    addEventListener("message", (event) => {
      if (event.source !== parent || !event.data?.options || (origin && event.origin !== origin)) return;
      const options = origin ? host.options : checkOptions(event.data.options);
      origin = event.origin;
      Object.assign(host, { takesFocus: false }, event.data, { options }).onchange();
      resolve(undefined);
    });
    parent.postMessage({ type: "ready" }, "*");
  });
}

/** @param {object} message */
export const notifyHost = (message) => origin && parent.postMessage(message, origin);

// Private windows deny a frame its storage; the site then keeps draft and outbox.
for (const [key, value] of JSON.parse(host.saved || "[]")) inTab.unsaved.set(key, value);
inTab.onunsaved = () => {
  const filled = [...inTab.unsaved].filter(([, value]) => value);
  notifyHost({ type: "save", saved: filled.length ? JSON.stringify(filled) : "" });
};

/** The page's value, or else the administrator's. @param {string} name @returns {string} */
export const option = (name) => host.options[name] || pageData.options[name] || "";

/** An option that is on by default. @param {"hours" | "sound" | "tab_title"} name */
export const isOn = (name) => option(name) !== "false";

/** @param {string} name @param {Record<string, unknown>} [values] */
export const text = (name, values) => fill(String(option(name) || texts.widget[name] || ""), values);

/** Page and data within the server's limits: a site's mistake must not keep its visitors from writing. */
export function context() {
  const cut = (/** @type {unknown} */ value) =>
    (typeof value === "string" ? value : String(JSON.stringify(value))).slice(0, VALUE_MAX);
  return {
    language,
    page: cut(host.page),
    data: Object.fromEntries(
      Object.entries(host.data ?? {})
        .slice(0, FIELDS_MAX)
        .map(([name, value]) => [name.slice(0, 256), cut(value)]),
    ),
  };
}
