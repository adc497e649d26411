import { ask, pick } from "../lib/dialog.js";
import { fold, t } from "../lib/text.js";
import { call, directory } from "../shell/session.js";

const BLANK = /\{\{([^{}]+)\}\}/g;

/**
 * Asks for a template and for its blanks. Empty if the agent cancels.
 * @param {Summary} one @param {Details} details
 */
export async function chooseTemplate(one, details) {
  // The dialog opens at once, so that keys typed after the slash land in its search.
  /** @type {Promise<Template[]>} */
  const templates = call("templates");
  const variants = (/** @type {Template} */ { collection, name, texts }) =>
    texts
      .filter(({ channel }) => !channel || channel === one.channel)
      .map(({ language, text }) => ({
        label: [name, language, collection].filter(Boolean).join(" · "),
        detail: text,
        value: text,
      }));
  const text = await pick(t("templates"), async (query) =>
    (await templates).flatMap(variants).filter(({ label, detail }) => fold(`${label} ${detail}`).includes(fold(query))),
  );
  if (!text) return "";

  const certain = new Map([
    ["agent", directory.user.name],
    ["contact", one.name],
  ]);
  const suggested = new Map(Object.entries({ ...details.data, ...details.form, contact: details.form.name }));
  const blanks = [...new Set(Array.from(text.matchAll(BLANK), ([, name]) => name.trim()))].filter(
    (name) => !certain.get(name),
  );
  const values =
    blanks.length === 0 ||
    (await ask(t("fill_blanks"), {
      text,
      fields: blanks.map((label, at) => ({ name: String(at), label, required: true })),
      values: blanks.map((name) => suggested.get(name)),
      verb: t("insert"),
      action() {},
    }));
  return values
    ? text.replace(BLANK, (_, name) => certain.get(name.trim()) || values[blanks.indexOf(name.trim())])
    : "";
}
