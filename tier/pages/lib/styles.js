// The stylesheet that the desk's first load does without.

import { h } from "./dom.js";

/** @type {Promise<unknown> | undefined} */
let loading;

export function addScreenStyles() {
  loading ??= new Promise((onload, onerror) => {
    const href = new URL("../styles/screens.css", import.meta.url).href;
    document.head.append(h("link", { rel: "stylesheet", href, onload, onerror }));
  });
  return loading;
}
