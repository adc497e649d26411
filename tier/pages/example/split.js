// The customer's side and the agent's, on one screen.

import { h } from "../lib/dom.js";
import { addTexts, t } from "../lib/text.js";

await addTexts("live", "knowledge/tabs");

/**
 * With several pages, a switch shows one of them.
 * @param {TextKey} title @param {TextKey} hint @param {[TextKey, string][]} pages @param {HTMLElement} [otherLink]
 */
function half(title, hint, pages, otherLink) {
  const link = h("a", { target: "_blank" }, t("own_window"));
  const frames = pages.map(([name, src], at) =>
    h("iframe", {
      src,
      title: t(at ? name : title),
      loading: at ? "lazy" : null,
      allow: "autoplay; clipboard-write; microphone",
    }),
  );
  const switches = pages.map(([name], at) => h("button", { type: "button", onclick: () => show(at) }, t(name)));
  /** @param {number} shown */
  function show(shown) {
    link.href = pages[shown][1];
    for (const at of pages.keys()) {
      frames[at].hidden = at !== shown;
      switches[at].ariaPressed = String(at === shown);
    }
  }
  show(0);
  const bar = h("div", "bar", h("h2", {}, t(title)), h("span", "clip grow", t(hint)), otherLink, link);
  return h("section", {}, bar, pages.length > 1 && h("div", "switches", switches), frames);
}

const helpCentre = h("a", { href: "/help/example", target: "_blank" }, t("knowledge_tab.help-centre"));
const wallboard = h("a", { href: "/try/wallboard", target: "_blank" }, t("live_wallboard"));

document.body.append(
  h(
    "main",
    "split",
    h("h1", "unseen", "Centralita"),
    half(
      "author.customer",
      "try_customer",
      [
        ["channel.chat", "/try/site"],
        ["channel.email", "/try/mailbox"],
        ["channel.voice", "/try/call"],
        ["channel.sms", "/try/phone?channel=sms"],
        ["channel.whatsapp", "/try/phone?channel=whatsapp"],
        ["channel.messenger", "/try/phone?channel=messenger"],
      ],
      helpCentre,
    ),
    half("agent", "try_agent", [["desk", "/desk"]], wallboard),
  ),
);
