// The Articles tab. Writers see all articles with their drafts, and other staff see the published ones.

import { itemHeading, NEW } from "../../components/item-page.js";
import { Problem } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { empty } from "../../lib/ui.js";
import { inAddress, listAddress } from "./addresses.js";
import { showPublishedArticle, showPublishedList } from "./published.js";
import { mayWrite } from "./rights.js";

/** @type {View} */
async function route(element, [name, action], signal) {
  const id = /^\d{1,15}$/.test(name) ? Number(name) : 0;
  if (!mayWrite()) return name ? showPublishedArticle(element, id, signal) : showPublishedList(element);
  if (!name) return (await import("./list.js")).showList(element, signal);
  if (name === "categories") return (await import("./categories.js")).showCategories(element, signal);
  if (name === NEW || action === "edit") {
    return (await import("./editor/screen.js")).showEditor(element, name === NEW ? null : id, signal);
  }
  return (await import("./article-page.js")).showArticle(element, { id, language: inAddress("language") }, signal);
}

/** @type {View} */
export async function view(element, path, signal) {
  try {
    await route(element, path, signal);
  } catch (error) {
    if (Problem.of(error).reason !== "UNKNOWN") throw error;
    element.append(itemHeading(t("library_article"), listAddress()), empty("book", t("library_missing")));
  }
}
