// A selection among the rows of a list, and one action on many conversations.

import "../load-styles.js";
import { dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { explain, toast } from "../../lib/ui.js";
import { nameOf } from "../../shell/labels.js";

const AT_ONCE = 4;

export class Selection {
  /** @type {Set<string>} */
  #ids = new Set();
  /** The row at which a range starts. */
  #anchor = "";

  /** @param {() => Summary[]} listed the rows in their order on the screen @param {() => void} onchange */
  constructor(listed, onchange) {
    this.listed = listed;
    this.onchange = onchange;
  }

  /** Only those that are still listed, so that no action reaches a row out of sight. */
  get rows() {
    return this.listed().filter(({ id }) => this.#ids.has(id));
  }

  /** @param {string} id */
  has(id) {
    return this.#ids.has(id);
  }

  /** @param {string} id @param {boolean} isRange selects all rows from the one that was toggled last */
  toggle(id, isRange = false) {
    const ids = this.listed().map((row) => row.id);
    const ends = [ids.indexOf(this.#anchor), ids.indexOf(id)];
    if (isRange && !ends.includes(-1)) {
      for (const other of ids.slice(Math.min(...ends), Math.max(...ends) + 1)) this.#ids.add(other);
    } else if (!this.#ids.delete(id)) this.#ids.add(id);
    this.#anchor = id;
    this.onchange();
  }

  /** Selects these alone. @param {Summary[]} rows */
  set(rows) {
    this.#ids = new Set(rows.map(({ id }) => id));
    this.onchange();
  }
}

/**
 * Runs an action on each conversation, a few at a time. It shows the progress, and then each failure with its cause.
 * @param {Summary[]} rows @param {(one: Summary) => Promise<unknown>} act @returns {Promise<Summary[]>} those that failed
 */
export async function applyToMany(rows, act) {
  const waiting = [...rows];
  /** @type {{one: Summary, cause: string}[]} */
  const failures = [];
  let done = 0;
  async function work() {
    for (let next = waiting.shift(); next; next = waiting.shift()) {
      const one = next;
      try {
        await act(one);
        done++;
      } catch (error) {
        failures.push({ one, cause: explain(error) });
      }
      toast(t("bulk_done", { done, count: rows.length }));
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  if (failures.length) {
    const lines = failures.map(({ one, cause }) =>
      h("li", {}, h("strong", {}, h("bdi", {}, nameOf(one))), `: ${cause}`),
    );
    dialog(t("bulk_failed", { failed: failures.length, count: rows.length }), h("ul", "failures", lines));
  }
  return failures.map(({ one }) => one);
}
