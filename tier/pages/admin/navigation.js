// The links to the administration's sections, in groups. A narrow screen shows them on demand.

import { h } from "../lib/dom.js";
import { t, word } from "../lib/text.js";
import { button } from "../lib/ui.js";
import { url } from "../shell/session.js";

/** @param {string} section */
export const titleOf = (section) => word("section", section, "") || t(/** @type {TextKey} */ (section));

/** @param {Record<string, Record<string, unknown>>} groups each with its sections by name @param {string} current */
export function navigation(groups, current) {
  /** @param {string} section */
  const link = (section) =>
    h("a", { href: url(`/admin/${section}`), "aria-current": section === current ? "page" : null }, titleOf(section));
  const lists = Object.entries(groups).map(([group, sections]) =>
    h(
      "div",
      { role: "group", "aria-labelledby": `sections-${group}` },
      h("small", { id: `sections-${group}` }, word("sections", group)),
      Object.keys(sections).map(link),
    ),
  );
  function fold() {
    toggle.ariaExpanded = String(toggle.ariaExpanded === "false");
  }
  const toggle = button(t("sections"), fold, { icon: "down" });
  toggle.ariaExpanded = "false";
  return h("nav", { class: "sections", "aria-label": t("admin") }, toggle, h("div", {}, lists));
}
