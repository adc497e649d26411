// The page of one item of a list: its heading and tabs, the way back, and the gallery that starts a new item.

import { focus, h } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { addStyles } from "../lib/styles.js";
import { t } from "../lib/text.js";
import { empty } from "../lib/ui.js";
import { url } from "../shell/session.js";

await addStyles("admin/item-page");

/** Stands in an address in place of the id of an item that is not saved yet. */
export const NEW = "new";

/** The address of each section's list as it was last seen, with its search and filters. @type {Map<string, string>} */
const listAddresses = new Map();

/** Makes the pages of a section's items lead back to the current address. @param {string} section */
export const rememberList = (section) => listAddresses.set(section, location.pathname + location.search);

/** An item's name in its list. @param {string} href @param {string} name */
export const itemLink = (href, name) => h("a", { class: "item-link", href }, name);

/** A name can be any text, even "new" or "..", so it goes into the query. @param {string} section @param {string} name */
export const addressByName = (section, name) => url(`/admin/${section}/edit`, { name });

export const nameInAddress = () => new URLSearchParams(location.search).get("name");

/** @param {string} section */
export const listAddress = (section) => listAddresses.get(section) ?? url(`/admin/${section}`);

/** @param {string} title @param {string} backAddress @param {Child[]} more follows the title */
export function itemHeading(title, backAddress, ...more) {
  const back = h("a", { class: "back", href: backAddress, title: t("back"), "aria-label": t("back") }, icon("back"));
  return h("div", "item-heading", back, h("h1", {}, title), more);
}

/**
 * Replaces the section's heading, which is the element's first child.
 * @param {HTMLElement} element @param {string} title @param {string} backAddress @param {Child[]} more follows the title
 */
export function showHeading(element, title, backAddress, ...more) {
  element.firstElementChild?.replaceWith(itemHeading(title, backAddress, ...more));
}

/** Each tab draws the page anew, and the keyboard's focus should stay among the tabs. */
let wasTabChosen = false;

/** @param {HTMLElement} element @param {HTMLElement} bar has a link for each tab */
export function showTabs(element, bar) {
  bar.addEventListener("click", () => {
    wasTabChosen = true;
  });
  element.append(bar);
  if (wasTabChosen) focus(bar.querySelector("[aria-current]"));
  wasTabChosen = false;
}

/** For an address whose item does not exist. @param {HTMLElement} element @param {string} section */
export function showMissing(element, section) {
  element.append(empty("warning", t("item_missing"), h("a", { href: listAddress(section) }, t("back_to_list"))));
}

/** @typedef {{href: string, sign: Child, title: string, text: string, note?: string}} GalleryCard */

/** @param {GalleryCard} card */
const galleryCard = ({ href, sign, title, text, note }) =>
  h("a", { class: "card", href }, sign, h("strong", {}, title), h("p", {}, text), note && h("small", {}, note));

/** @param {GalleryCard[]} cards */
export const gallery = (cards) => h("div", "kind-gallery", cards.map(galleryCard));
