// The list of people as a screen of its own, for those who may see people but have no administration.

import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { people } from "./list.js";

/** @type {View} */
export async function view(element) {
  const content = h("div", "stack", h("h1", {}, t("people")));
  element.classList.add("people-screen");
  element.append(content);
  await people(content);
}
