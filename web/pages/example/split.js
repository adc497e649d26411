// The customer's side and the agent's, on one screen.

import { h } from "../lib/dom.js";
import { t } from "../lib/text.js";

/** @param {TextKey} title @param {TextKey} hint @param {string} src */
const half = (title, hint, src) =>
  h(
    "section",
    {},
    h(
      "div",
      "bar",
      h("h2", {}, t(title)),
      h("span", "clip grow", t(hint)),
      h("a", { href: src, target: "_blank" }, t("own_window")),
    ),
    h("iframe", { src, title: t(title), allow: "autoplay; clipboard-write" }),
  );

document.body.append(
  h(
    "main",
    "split",
    h("h1", "unseen", "Centralita"),
    half("author.customer", "try_customer", "/try/site"),
    half("agent", "try_agent", "/desk"),
  ),
);
