// The field for a Zendesk agent, group, brand or form: a name that is typed, or chosen from Zendesk's own list.

import { causeOf, remedyOf } from "../admin/connections/error-texts.js";
import { announce, single } from "../flows/controls.js";
import { pick } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { fold } from "../lib/folding.js";
import { button } from "../lib/ui.js";
import { call } from "../shell/session.js";
import { t } from "./texts.js";

/** @typedef {import("./action-fields.js").Offer} Offer */
/** @typedef {import("../flows/variables.js").Variable} Entry */

/** The placeholder that is likeliest to name an entry of a list. @type {Partial<Record<Api.ZendeskList, string>>} */
const PLACEHOLDERS = { agents: "{agent.email}", groups: "{conversation.queue}" };

/** An agent is stored by e-mail address, and others by name if that is unambiguous. @param {Api.ZendeskName[]} names @returns {Entry[]} */
function entriesOf(names) {
  const keys = names.map(({ name }) => name.toLowerCase());
  const entries = names.map(({ id, name, email }, at) => {
    const isUnique = keys.indexOf(keys[at]) === keys.lastIndexOf(keys[at]);
    // Braces would be read as a placeholder.
    const detail = email || (isUnique && !/[{}]/.test(name) ? "" : String(id));
    return { label: name, detail, value: detail || name };
  });
  return entries.sort((one, other) => one.label.localeCompare(other.label));
}

/** @param {string} connection @param {Api.ZendeskList} list @returns {Promise<{entries: Entry[], problem: string}>} */
async function load(connection, list) {
  if (!connection) return { entries: [], problem: t("choose_connection_first") };
  const { names, failure } = await call("rules/zendesk-names", { connection, list });
  const problem = failure ? `${causeOf(failure.cause)}. ${remedyOf(failure.cause, "zendesk")} ${failure.detail}` : "";
  return { entries: entriesOf(names), problem };
}

/** @param {string} title @param {Offer} offer @param {string} connection @param {Api.ZendeskList} list */
async function pickName(title, offer, connection, list) {
  const { entries, problem } = await load(connection, list);
  const all = [...offer.variables().filter(({ value }) => value === PLACEHOLDERS[list]), ...entries];
  /** @param {string} query */
  const search = async (query) => all.filter(({ label, detail }) => fold(`${label} ${detail}`).includes(fold(query)));
  return pick(title, search, () => problem, problem || t("no_zendesk_names"));
}

/** @param {Offer} offer @param {() => string} connection the chosen one @param {Api.ZendeskList} list @returns {Partial<Field>} */
export const zendeskName = (offer, connection, list) => ({
  control(one, value = "") {
    const { element, input, read } = single({ ...one, type: "text" }, value);
    async function choose() {
      const name = await pickName(one.label, offer, connection(), list);
      if (!name) return;
      input.value = name;
      input.focus();
      announce(input);
    }
    const chooser = button(t("choose_name"), choose, { look: "quiet" });
    chooser.ariaLabel = `${t("choose_name")}: ${one.label}`;
    element.classList.add("has-variables", "is-name");
    input.after(h("div", "aside", chooser));
    // A stored action leaves out an empty name, and the form must compare equal to it.
    return { element, read: () => read() || undefined };
  },
});
