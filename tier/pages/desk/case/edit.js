// The dialogs for a case's subject, priority and fields.

import "./load-assets.js";
import { customFieldInputs, definedFields, readCustomFields } from "../../lib/custom-fields.js";
import { ask } from "../../lib/dialog.js";
import { field } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { call, directory } from "../../shell/session.js";
import { submitOnControlEnter } from "./submit-by-keys.js";

const PRIORITY_MAX = 255;

/**
 * Only what the user has changed is sent, so that a colleague's or a rule's changes meanwhile are kept.
 * @param {Api.CaseDetail} detail @param {import("./menu-items.js").Context} context
 */
export async function editCase(detail, { reload }) {
  const definitions = definedFields(directory.fields, "case");

  /** @param {Json} values */
  function save(values) {
    const entered = Object.entries(readCustomFields(definitions, values));
    const fields = Object.fromEntries(entered.filter(([name, value]) => value !== (detail.fields[name] ?? "")));
    const subject = values.subject === detail.subject ? undefined : values.subject;
    const priority = values.priority === detail.priority ? undefined : values.priority;
    return call("cases/update", { id: detail.id, update: { subject, priority, fields } });
  }

  const saving = ask(t("edit_case"), {
    fields: [
      field("subject", { hint: t("case_subject_hint") }),
      field("priority", { type: "number", min: 0, max: PRIORITY_MAX, required: true, hint: t("case_priority_hint") }),
      ...customFieldInputs(definitions, detail.fields),
    ],
    values: { subject: detail.subject, priority: detail.priority },
    action: save,
  });
  submitOnControlEnter(document.querySelector("dialog[open] form"));
  if (await saving) await reload();
}

/**
 * Asks for the required fields that are empty. False if the user cancels.
 * @param {Api.CaseDetail} detail @param {import("./menu-items.js").Context} context
 */
export async function completeFields(detail, { update }) {
  const missing = definedFields(directory.fields, "case").filter((one) => one.is_required && !detail.fields[one.name]);
  if (!missing.length) return true;

  /** @param {Json} values */
  function save(values) {
    const fields = readCustomFields(missing, values);
    const empty = missing.find(({ name }) => !fields[name].trim());
    if (empty) throw new Error(t("case_field_missing", { name: empty.label }));
    return update({ fields });
  }

  const saving = ask(t("case_required_fields"), { fields: customFieldInputs(missing), verb: t("solve"), action: save });
  submitOnControlEnter(document.querySelector("dialog[open] form"));
  return Boolean(await saving);
}
