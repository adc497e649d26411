// The texts and styles that the desk's first load does without. Each module that loads late imports this one.

import { h } from "../lib/dom.js";
import { addTexts } from "../lib/text.js";

/** @param {string} name */
export const addStyles = (name) =>
  new Promise((onload, onerror) => {
    const href = new URL(`../styles/${name}.css`, import.meta.url).href;
    document.head.append(h("link", { rel: "stylesheet", href, onload, onerror }));
  });

await Promise.all([addTexts("causes", "desk"), addStyles("desk/dialogs"), addStyles("desk/email-editor")]);
