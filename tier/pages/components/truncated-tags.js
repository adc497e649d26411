import { h } from "../lib/dom.js";
import { t } from "../lib/text.js";

const SHOWN = 4;

/** The first of many names as tags; the others open on demand. @param {string[]} names */
export function truncatedTags(names) {
  const tags = names.map((name) => h("span", "tag", name));
  if (names.length <= SHOWN + 1) return h("div", "tags", tags);
  const more = h("summary", {}, t("and_more", { count: names.length - SHOWN }));
  return h("div", "tags", tags.slice(0, SHOWN), h("details", "more-tags", more, h("div", "tags", tags.slice(SHOWN))));
}
