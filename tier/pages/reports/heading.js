// The top of each screen below the reports' home.

import { h } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";

/** @param {string} title @param {{href: string, label?: string}} back @param {Child[]} more */
export const heading = (title, { href, label = t("reports_all") }, ...more) =>
  h(
    "div",
    "bar heading",
    h("a", { class: "back", href, title: label, "aria-label": label }, icon("back")),
    h("h1", "grow", title),
    more,
  );
