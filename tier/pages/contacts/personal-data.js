// The dialogs that erase or export a person, who may be several contacts.

import { ask } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { isolated, t } from "../lib/text.js";
import { nameOf } from "../shell/labels.js";
import { call, url } from "../shell/session.js";

/** @param {Api.RelatedContact} related @returns {Choice} */
function choice({ contact, address, conversations: count }) {
  const conversations = t("related_conversations", { count });
  return [contact.id, [isolated(nameOf(contact)), address, conversations].join(" · ")];
}

/**
 * The part of a dialog that offers the contacts with the same address or number.
 * @param {string} id @param {TextKey} label @returns {Promise<{fields: Field[], values: {also: string[]}}>}
 */
async function relatedContacts(id, label) {
  const { rows, more } = await call("contacts/related", { id });
  const hint = t(more ? "related_more_hint" : "related_hint");
  return {
    fields: rows.length ? [{ name: "also", type: "several", label: t(label), hint, choices: rows.map(choice) }] : [],
    // None is selected in advance: households share numbers, and a visitor can type anybody's address.
    values: { also: [] },
  };
}

/** @param {string} id @param {() => unknown} onErased */
export const erasePerson = async (id, onErased) =>
  ask(t("erase"), {
    ...(await relatedContacts(id, "erase_related")),
    text: t("erase_text"),
    verb: t("erase"),
    danger: true,
    action: ({ also }) => call("contacts/erase", { id, also }).then(onErased),
  });

/** @param {string} id */
export const exportPerson = async (id) =>
  ask(t("export_person"), {
    ...(await relatedContacts(id, "export_related")),
    text: t("export_person_text"),
    verb: t("export_person"),
    action: ({ also }) =>
      h("a", { href: url("/api/download/person", { id, also: also.join() }), download: true }).click(),
  });
