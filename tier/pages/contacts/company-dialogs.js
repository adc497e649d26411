// The dialogs that choose, edit and delete a company.

import { customFieldInputs, definedFields, readCustomFields } from "../lib/custom-fields.js";
import { ask, pick } from "../lib/dialog.js";
import { field } from "../lib/form.js";
import { addTexts, t } from "../lib/text.js";
import { askToDelete } from "../references/deletion.js";
import { call, directory } from "../shell/session.js";

await addTexts("customers");

/**
 * The choice "No company" has an empty id.
 * @param {string} title @returns {Promise<{id: string, name: string} | undefined>}
 */
export function pickCompany(title, offersNone = true) {
  const none = { label: t("company_none"), detail: "", value: { id: "", name: "" } };
  return pick(title, async (search) => {
    const { rows } = await call("companies", { search });
    const found = rows.map(({ id, name, domains }) => ({
      label: name,
      detail: domains.join(" · "),
      value: { id, name },
    }));
    return offersNone && !search ? [none, ...found] : found;
  });
}

/** Resolves with its id if it was saved. @param {Api.Company} [company] */
export async function editCompany(company) {
  const definitions = definedFields(directory.fields, "company");
  let savedId = "";

  /** The values of deleted fields stay. @param {Json} values */
  async function save(values) {
    const fields = { ...company?.fields, ...readCustomFields(definitions, values) };
    const { name, domains } = values;
    savedId = (await call("companies/save", { company: { id: company?.id, name, domains, fields }, original: company }))
      .id;
  }

  await ask(t(company ? "company_edit" : "company_new"), {
    fields: [
      field("name", { required: true }),
      field("company_domains", { name: "domains", type: "lines", hint: t("company_domains_hint") }),
      ...customFieldInputs(definitions, company?.fields),
    ],
    values: company,
    action: save,
  });
  return savedId;
}

/** @param {Api.Company} company @param {() => unknown} onDeleted */
export const deleteCompany = ({ id, name }, onDeleted) =>
  askToDelete(
    [{ kind: "company", id }],
    {
      text: t("company_delete_text", { name }),
      action: () => call("companies/delete", { id }).then(onDeleted),
    },
    t("company_delete"),
  );
