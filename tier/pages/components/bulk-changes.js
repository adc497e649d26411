// Changes many rows in batches, shows the progress, and reports the rows that were skipped.

import { dialog } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { Problem } from "../lib/net.js";
import { number, t } from "../lib/text.js";
import { explain, toast } from "../lib/ui.js";
import { postponeReload } from "../shell/postponed-reload.js";

/** @typedef {{name: string, cause: string}} LeftOut */

/** @param {Refusal} refusal */
export const causeOf = (refusal) => explain(new Problem(refusal));

/**
 * The work stops after the current batch if the user closes the dialog or a batch fails.
 * @template Result
 * @param {string} title @param {string[]} ids @param {number} size @param {(ids: string[]) => Promise<Result[]>} work
 * @returns {Promise<{results: Result[], done: number, stop: string}>} `stop` is the cause of an early end
 */
export async function inBatches(title, ids, size, work) {
  const bar = h("progress", { max: ids.length, "aria-label": title });
  const count = h("p", "muted");
  const box = ids.length > size ? dialog(title, h("div", "stack", bar, count)) : undefined;
  /** @type {Result[]} */
  const results = [];
  let [done, stop] = [0, ""];
  while (done < ids.length && !stop) {
    bar.value = done;
    count.textContent = t("done_of", { done: number(done), total: number(ids.length) });
    const part = ids.slice(done, done + size);
    try {
      results.push(...(await work(part)));
      done += part.length;
      if (box && !box.open && done < ids.length) stop = t("stopped_by_you");
    } catch (error) {
      stop = explain(error);
    }
  }
  box?.close();
  return {
    results,
    done,
    stop: stop && `${t("stopped_at", { done: number(done), total: number(ids.length) })} ${stop}`,
  };
}

/** The names under each cause. @param {LeftOut[]} leftOut */
export function byCause(leftOut) {
  const namesWith = (/** @type {string} */ cause) =>
    leftOut.filter((one) => one.cause === cause).map(({ name }) => name);
  const causes = [...new Set(leftOut.map(({ cause }) => cause))];
  return causes.map((cause) => h("div", {}, h("strong", {}, cause), h("p", "muted", namesWith(cause).join(", "))));
}

/** @param {string} title @param {string[]} ids @param {number} size @param {(ids: string[]) => Promise<LeftOut[]>} work */
export async function changeAll(title, ids, size, work) {
  // A change that includes the user reloads the page. It must finish first, and its report must be read.
  const allowReload = postponeReload();
  const { results, done, stop } = await inBatches(title, ids, size, work);
  const summary = t("changed_count", { count: done - results.length });
  if (!stop && !results.length) {
    toast(summary);
    return allowReload();
  }
  const report = h("div", "stack", h("p", {}, summary), stop && h("p", "bad", stop), byCause(results));
  dialog(title, report).addEventListener("close", allowReload);
}
