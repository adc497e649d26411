// A case's typed fields in the side panel. Each is saved when it is changed.

import "./load-assets.js";
import { customFieldInputs, customFieldText, definedFields, readCustomFields } from "../../lib/custom-fields.js";
import { h, patch } from "../../lib/dom.js";
import { fields } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { explain, facts } from "../../lib/ui.js";
import { directory } from "../../shell/session.js";
import { caseSection, isChangeable } from "./side-panel.js";

/** @param {import("./menu-items.js").Context} context */
export function fieldInputs({ update }) {
  /** What the inputs were made from, as JSON. */
  let shown = "";
  const inputs = h("div", "case-fields");
  const problem = h("p", { class: "bad", role: "alert" });
  const section = caseSection(t("case_field_section"), null, inputs, problem);

  /** @param {Api.CustomField[]} definitions @param {Partial<Fields>} values */
  function build(definitions, values) {
    const labelled = definitions.map((one) => ({ ...one, label: one.is_required ? `${one.label} *` : one.label }));
    const form = fields(customFieldInputs(labelled, values));
    let saved = readCustomFields(definitions, form.read());
    form.element.addEventListener("change", async () => {
      const typed = readCustomFields(definitions, form.read());
      const changed = Object.fromEntries(Object.entries(typed).filter(([name, value]) => value !== saved[name]));
      try {
        await update({ fields: changed });
        saved = typed;
        patch(problem);
      } catch (error) {
        patch(problem, explain(error));
      }
    });
    inputs.replaceChildren(form.element);
  }

  return {
    /** Empty fields show too, so that the agent sees what is still to be filled in. @param {Api.CaseDetail} detail */
    show(detail) {
      const definitions = definedFields(directory.fields, "case");
      if (!definitions.length) return null;
      if (!isChangeable(detail)) {
        const lines = facts(
          definitions.map((one) => [one.label, customFieldText(one, detail.fields[one.name]) || "–"]),
        );
        return caseSection(t("case_field_section"), null, lines);
      }
      // A colleague's change does not interrupt typing.
      const current = JSON.stringify([detail.id, definitions, detail.fields]);
      if (current !== shown && !inputs.contains(document.activeElement)) {
        build(definitions, detail.fields);
        shown = current;
      }
      return section;
    },
  };
}
