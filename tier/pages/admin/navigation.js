// The links to the administration's sections, in groups. A narrow screen shows them on demand.

import { h } from "../lib/dom.js";
import { t, word } from "../lib/text.js";
import { button } from "../lib/ui.js";
import { hasAny } from "../shell/rights.js";
import { url } from "../shell/session.js";
import { SECTION_RIGHTS } from "./section-rights.js";

/** @param {string} section */
export const mayOpen = (section) => hasAny(...SECTION_RIGHTS[section]);

/** A link to a section, or only its label for a user who may not open that. @param {string} section @param {Child} label */
export const sectionLink = (section, label) =>
  mayOpen(section) ? h("a", { href: url(`/admin/${section}`) }, label) : label;

/** @param {string} section */
export const titleOf = (section) => word("section", section, "") || t(/** @type {TextKey} */ (section));

/** @param {Record<string, Record<string, unknown>>} groups each with its sections by name @param {string} current */
export function navigation(groups, current) {
  /** @param {string} section */
  const link = (section) =>
    h("a", { href: url(`/admin/${section}`), "aria-current": section === current ? "page" : null }, titleOf(section));
  const shown = Object.entries(groups).filter(([, sections]) => Object.keys(sections).some(mayOpen));
  const lists = shown.map(([group, sections]) =>
    h(
      "div",
      { role: "group", "aria-labelledby": `sections-${group}` },
      h("small", { id: `sections-${group}` }, word("sections", group)),
      Object.keys(sections).filter(mayOpen).map(link),
    ),
  );
  function fold() {
    toggle.ariaExpanded = String(toggle.ariaExpanded === "false");
  }
  const toggle = button(t("sections"), fold, { icon: "down" });
  toggle.ariaExpanded = "false";
  return h("nav", { class: "sections", "aria-label": t("admin") }, toggle, h("div", {}, lists));
}
