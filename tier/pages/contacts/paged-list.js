// A list that grows by a page at each press of its button.

import { h, patch } from "../lib/dom.js";
import { button } from "../lib/ui.js";

/**
 * Resolves when it has its first page.
 * @template Row, Position
 * @param {(position: Position | undefined) => Promise<{rows: Row[], next: Position | null}>} read
 * @param {(rows: Row[]) => Child} draw
 * @param {string} moreLabel
 */
export async function pagedList(read, draw, moreLabel) {
  const element = h("div", { class: "stack", tabindex: -1 });
  /** @type {Row[]} */
  const rows = [];

  /** @param {Position} [position] */
  async function addPage(position) {
    const { rows: added, next } = await read(position);
    rows.push(...added);
    const more = next != null && button(moreLabel, () => addPage(next));
    patch(element, draw(rows), more && h("div", { class: "bar", key: "more" }, more));
  }

  await addPage();
  return element;
}
