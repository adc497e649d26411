// The links to the administration's sections, in groups and with a filter. A narrow screen shows them on demand.

import { matcher } from "../components/searchable-choices.js";
import { h, patch } from "../lib/dom.js";
import { fold } from "../lib/folding.js";
import { t, word } from "../lib/text.js";
import { button } from "../lib/ui.js";
import { hasAny } from "../shell/rights.js";
import { navigate, url } from "../shell/session.js";
import { SECTION_RIGHTS } from "./section-rights.js";

/** @param {string} section */
export const mayOpen = (section) => hasAny(...SECTION_RIGHTS[section]);

/** A link to a section, or only its label for a user who may not open that. @param {string} section @param {Child} label */
export const sectionLink = (section, label) =>
  mayOpen(section) ? h("a", { href: url(`/admin/${section}`) }, label) : label;

/** @param {string} section */
export const titleOf = (section) => word("section", section, "") || t(/** @type {TextKey} */ (section));

/** Each page draws the links anew, and they should not move under the pointer. */
let scrollTop = 0;

/** @param {string} group @param {string[]} sections @param {string} current */
function groupLinks(group, sections, current) {
  /** @param {string} section */
  const link = (section) =>
    h("a", { href: url(`/admin/${section}`), "aria-current": section === current ? "page" : null }, titleOf(section));
  const title = h("small", { id: `sections-${group}` }, word("sections", group));
  return sections.length > 0 && h("div", { role: "group", "aria-labelledby": title.id }, title, sections.map(link));
}

/**
 * Titles are searched with the words for what a section has, also those of other products. Descriptions are searched only
 * if none of these matches.
 * @param {string[]} sections @param {string} typed
 */
function matching(sections, typed) {
  const fits = matcher(typed);
  const having = (/** @type {(section: string) => string} */ text) =>
    sections.filter((section) => fits(fold(text(section))));
  const byName = new Set([...having(titleOf), ...having((section) => word("section_words", section, ""))]);
  return byName.size ? [...byName] : having((section) => word("about", section, ""));
}

/**
 * @param {HTMLElement} element gets the navigation as its first child
 * @param {Record<string, Record<string, unknown>>} groups each with its sections by name @param {string} current
 */
export function showNavigation(element, groups, current) {
  const allowed = Object.values(groups).flatMap(Object.keys).filter(mayOpen);
  const links = h("div", "section-links");
  const label = t("find_section");
  const filter = h("input", { placeholder: label, "aria-label": label, oninput: showLinks, onkeydown: openFirst });

  function showLinks() {
    const found = matching(allowed, filter.value);
    const lists = Object.entries(groups).map(([group, sections]) => {
      const own = found.filter((section) => section in sections);
      return groupLinks(group, own, current);
    });
    patch(links, found.length ? lists : h("p", "muted", t("no_match")));
  }

  /** @param {KeyboardEvent} event */
  function openFirst(event) {
    if (event.key !== "Enter" || event.isComposing || !filter.value) return;
    event.preventDefault();
    const [first] = matching(allowed, filter.value);
    if (first) navigate(url(`/admin/${first}`));
  }

  function toggleLinks() {
    toggle.ariaExpanded = String(toggle.ariaExpanded === "false");
  }
  const toggle = button(t("sections"), toggleLinks, { icon: "down" });
  toggle.ariaExpanded = "false";
  showLinks();
  element.prepend(h("nav", { class: "sections", "aria-label": t("admin") }, toggle, h("div", {}, filter, links)));
  links.scrollTop = scrollTop;
  links.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest" });
  links.onscroll = () => {
    scrollTop = links.scrollTop;
  };
}
