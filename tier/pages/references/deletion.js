// Asks before a configured thing is deleted, and says what uses it.

import { ask } from "../lib/dialog.js";
import { Problem } from "../lib/net.js";
import { t } from "../lib/text.js";

/** @param {Api.ThingId[]} things */
const usedBy = async (things) => things.length > 0 && (await import("./used-by.js")).usedBy(things);

/**
 * Resolves like `ask`.
 * @param {Api.ThingId[]} things all that are deleted together
 * @param {import("../lib/dialog.js").Question} question
 */
export async function askToDelete(things, question, title = t("delete")) {
  const details = await usedBy(things);
  const isRefused = details instanceof Element && details.querySelector(".refused");
  /** The cluster's refusal has ids, and is not translated. @param {Json} values */
  async function action(values) {
    try {
      return await question.action(values);
    } catch (error) {
      throw isRefused && Problem.of(error).reason === "IN_USE" ? new Error(t("deletion_in_use")) : error;
    }
  }
  return ask(title, { verb: t("delete"), danger: true, details, ...question, action });
}

/**
 * For a form whose save removes some things. It asks only if something uses them, and says whether to go on.
 * @param {Api.ThingId[]} things @param {string[]} names
 */
export async function mayRemove(things, names) {
  const details = await usedBy(things);
  if (!details) return true;
  const text = t("removal_text", { names: names.join(", ") });
  return Boolean(await ask(t("remove"), { text, details, verb: t("remove"), danger: true, action() {} }));
}

/** The same for a form that stays open if the answer is no. @param {Api.ThingId[]} things @param {string[]} names */
export async function confirmRemoval(things, names) {
  if (!(await mayRemove(things, names))) throw new Error(t("removal_cancelled"));
}
