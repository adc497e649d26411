// A table that the server delivers page by page, newest first.

import { h, patch } from "../lib/dom.js";
import { coalesce } from "../lib/net.js";
import { t } from "../lib/text.js";
import { button } from "../lib/ui.js";

/**
 * @template Row
 * @param {(before: string) => Promise<{rows: Row[], next: string | null}>} read @param {(rows: Row[]) => Child} show
 */
export async function pagedList(read, show) {
  const element = h("div", { class: "stack quality-list", tabindex: -1 });
  /** The start of each page after the first. @type {string[]} */
  let pages = [];

  /** @param {string[]} wanted */
  async function turn(wanted) {
    pages = wanted;
    await load();
    element.closest(".screen")?.scrollTo(0, 0);
  }

  const load = coalesce(async () => {
    const { rows, next } = await read(pages.at(-1) ?? "");
    patch(
      element,
      show(rows),
      h(
        "div",
        { class: "buttons", key: "pages" },
        pages.length > 0 && button(t("previous_page"), () => turn(pages.slice(0, -1))),
        next && button(t("next_page"), () => turn([...pages, next])),
      ),
    );
  });

  await load();
  return { element, reload: () => turn([]) };
}
