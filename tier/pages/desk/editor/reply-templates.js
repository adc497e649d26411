import "../load-styles.js";
import { ask, pick } from "../../lib/dialog.js";
import { fold } from "../../lib/folding.js";
import { t } from "../../lib/text.js";
import { call, directory } from "../../shell/session.js";

export const PLACEHOLDER = /\{\{([^{}]+)\}\}/g;

/** Names of blanks and fields match without regard to case. @param {string} name */
const keyOf = (name) => name.trim().normalize().toLowerCase();

/** The links to touchpoints, by their names; and by a channel's name, that of its first. @returns {[string, string][]} */
function links() {
  return directory.touchpoints.toReversed().flatMap(({ id, name }) => {
    const { link, channel } = directory.carriage[id] ?? {};
    return link ? [channel, keyOf(`link ${name}`)].map((key) => /** @type {[string, string]} */ ([key, link])) : [];
  });
}

/**
 * Asks for a template and for its blanks. Nothing if the agent cancels. Those of its `html` are still to be filled.
 * @param {Summary} one @param {Details} details
 */
export async function chooseTemplate(one, details) {
  // The dialog opens at once, so that keys typed after the slash land in its search.
  /** @type {Promise<Template[]>} */
  const templates = call("templates");
  const variants = (/** @type {Template} */ { collection, name, texts }) =>
    texts
      .filter(({ channel }) => !channel || channel === one.channel)
      .map(({ language, text, html }) => ({
        label: [name, language, collection].filter(Boolean).join(" · "),
        detail: text,
        value: { text, html: html ?? "" },
      }));
  /** @type {{text: string, html: string} | undefined} */
  const chosen = await pick(t("templates"), async (query) =>
    (await templates).flatMap(variants).filter(({ label, detail }) => fold(`${label} ${detail}`).includes(fold(query))),
  );
  if (!chosen) return;
  const { text, html } = chosen;

  // The agent's name is the one that customers see; the user's own name is private.
  const certain = new Map([["agent", one.agent_name], ["contact", one.name], ...links()]);
  const given = Object.entries({ ...details.data, ...details.form, contact: details.form.name });
  const suggested = new Map(given.map(([name, value]) => [keyOf(name), value]));
  const labels = new Map(Array.from(text.matchAll(PLACEHOLDER), ([, name]) => [keyOf(name), name.trim()]));
  const blanks = [...labels.keys()].filter((key) => !certain.get(key));
  const values =
    blanks.length === 0 ||
    (await ask(t("fill_variables"), {
      text,
      fields: blanks.map((key, at) => ({ name: String(at), label: labels.get(key) ?? key, required: true })),
      values: blanks.map((key) => suggested.get(key)),
      verb: t("insert"),
      action() {},
    }));
  if (!values) return;
  /** @param {string} name @returns {string} */
  const filled = (name) => certain.get(keyOf(name)) || (values[blanks.indexOf(keyOf(name))] ?? "");
  return { text: text.replace(PLACEHOLDER, (_, name) => filled(name)), html, filled };
}
