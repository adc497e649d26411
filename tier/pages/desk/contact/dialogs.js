// The dialogs that change a contact.

import "../load-styles.js";
import { ask, pick } from "../../lib/dialog.js";
import { field } from "../../lib/form.js";
import { Problem } from "../../lib/net.js";
import { choices, t } from "../../lib/text.js";
import { nameOf } from "../../shell/labels.js";
import { call, directory } from "../../shell/session.js";

/**
 * @template [Other=never]
 * @param {string} title
 * @param {(query: string) => {label: string, detail: string, value: Other}[]} others further choices, after the contacts
 * @returns {Promise<Contact | Other | undefined>}
 */
export function pickContact(title, except = "", others = () => []) {
  let hasMore = false;
  async function search(/** @type {string} */ query) {
    /** @type {Match[]} */
    const found = await call("contacts/search", { query });
    hasMore = Boolean(found.at(-1)?.more);
    const contacts = found
      .filter(({ contact }) => contact.id !== except)
      .map(({ contact, addresses }) => ({
        label: nameOf(contact),
        detail: addresses.map(({ typed }) => typed).join(" · "),
        value: /** @type {Contact | Other} */ (contact),
      }));
    return [...contacts, ...others(query)];
  }
  return pick(title, search, () => (hasMore ? t("more_matches") : ""));
}

/** @param {Card} card */
export async function edit({ contact, held }) {
  const { customFieldInputs, definedFields, readCustomFields } = await import("../../lib/custom-fields.js");
  const definitions = definedFields(directory.fields, "contact");
  const properties = held?.properties ?? {};
  const free = Object.entries(properties).filter(([name]) => !definitions.some((one) => one.name === name));

  /** @param {Json} values */
  function save(values) {
    const typed = Object.entries(readCustomFields(definitions, values)).filter(([, value]) => value);
    const rows = values.properties.map((/** @type {Fields} */ row) => [row.field, row.value]);
    const { name, link } = values;
    return call("contacts/update", { id: contact.id, name, link, properties: Object.fromEntries([...rows, ...typed]) });
  }

  await ask(t("edit_contact"), {
    fields: [
      field("name"),
      field("link", { hint: t("link_hint") }),
      ...customFieldInputs(definitions, properties),
      field(definitions.length ? "contact_other_fields" : "properties", {
        name: "properties",
        type: "rows",
        fields: [field("field", { required: true }), field("value")],
      }),
    ],
    values: { ...contact, properties: free.map(([field, value]) => ({ field, value })) },
    action: save,
  });
}

/** @param {Contact} contact */
export async function setCompany({ id }) {
  const { pickCompany } = await import("../../contacts/company-dialogs.js");
  const company = await pickCompany(t("company"));
  if (company) await call("contacts/set-company", { id, company: company.id });
}

/** @param {Contact} contact @param {Contact} [known] */
export async function merge(contact, known) {
  const into = known ?? (await pickContact(t("merge"), contact.id));
  if (!into) return;
  const text = t("merge_text", { one: nameOf(contact), other: nameOf(into) });
  await ask(t("merge"), {
    text,
    verb: t("merge"),
    action: () => call("contacts/merge", { id: contact.id, into: into.id }),
  });
}

/** Another contact's address leads to the question of a merge. @param {Contact} contact @param {Fields} address */
export async function attach(contact, address) {
  try {
    await call("contacts/attach", { id: contact.id, ...address });
  } catch (error) {
    const { reason, about } = Problem.of(error);
    if (reason !== "ADDRESS_TAKEN") throw error;
    await merge(contact, (await call("contacts/get", { id: about })).contact);
  }
}

/** @param {Contact} contact */
export const addAddress = (contact) =>
  ask(t("add_address"), {
    fields: [
      field("kind", { type: "select", choices: choices("address", ["email", "phone", "id"]) }),
      field("address", { required: true }),
    ],
    action: (values) => attach(contact, values),
  });

/** @param {Contact} contact @param {Address} address */
export const detach = ({ id }, address) =>
  ask(t("remove"), {
    text: address.typed,
    verb: t("remove"),
    danger: true,
    action: () => call("contacts/detach", { id, ...address }),
  });
