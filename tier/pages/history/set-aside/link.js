// The link from History to the messages that were set aside.

import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { attempt } from "../../lib/ui.js";
import { has } from "../../shell/rights.js";
import { call, unlessTemporary, url } from "../../shell/session.js";

/** Adds the link after an element, if the user may see the list and it is not empty. @param {HTMLElement} element */
export function addSetAsideLink(element) {
  if (!has("set_aside.manage")) return;

  async function add() {
    const { count } = await call("set-aside/count");
    if (count === 0) return;
    const label = t("set_aside_link", { count });
    element.after(h("a", { class: "button", href: url("/history/set-aside") }, label));
  }

  attempt(() => add().catch(unlessTemporary));
}
