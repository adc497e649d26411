// A report's custom measures, and the dialog in which a formula is written. The server checks and calculates them.

import { matcher } from "../../components/searchable-choices.js";
import { ask, pick } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { fold } from "../../lib/folding.js";
import { field, fields } from "../../lib/form.js";
import { Problem } from "../../lib/net.js";
import { choices, t, word } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";
import { dataSetOf, inLanguage, measureOf } from "../library.js";
import { slowCall } from "../results/loader.js";
import { browserZone } from "../time-labels.js";
import { grouped } from "./measure-groups.js";
import { fitsMeasure, measureCount } from "./valid-options.js";

/** As the server's limit. */
const CUSTOM_MEASURES_MAX = 8;

/** @type {Api.ReportCustomMeasure} */
const BLANK = { name: "", formula: "", unit: "number", good: "neither" };

/** The formula's text, with a button that inserts a measure at the cursor. @param {OneReport} report @returns {Field} */
function formulaField(report) {
  /** @type {Field} */
  const text = {
    name: "formula",
    label: t("reports_formula"),
    hint: t("reports_formula_hint"),
    type: "textarea",
    required: true,
  };
  const usable = dataSetOf(report.data_set).measures.filter((one) => fitsMeasure(report, one));
  const items = grouped(usable).flatMap(({ group, members }) =>
    members.map((id) => ({
      label: measureOf(id).title,
      detail: `${word("reports_measure_group", group)} · ${id}`,
      value: id,
    })),
  );

  /** @param {string} typed */
  async function search(typed) {
    const fits = matcher(typed);
    return items.filter(({ label, detail }) => fits(fold(`${label} ${detail}`)));
  }

  /** @param {HTMLTextAreaElement} input */
  async function insert(input) {
    const id = await pick(t("reports_insert_measure"), search);
    if (id) input.setRangeText(`${id} `, input.selectionStart, input.selectionEnd, "end");
    input.focus();
  }

  return {
    ...text,
    control(_, formula) {
      const { element, read } = fields([text], { formula });
      const input = /** @type {HTMLTextAreaElement} */ (element.querySelector("textarea"));
      input.spellcheck = false;
      input.classList.add("formula-text");
      input.after(button(t("reports_insert_measure"), () => insert(input), { icon: "plus" }));
      return { element, read: () => read().formula };
    },
  };
}

/** Runs a report for one day, and throws the server's objection if it has one. @param {OneReport} report */
async function check(report) {
  const reports = [{ ...report, compares: false }];
  const view = { period: null, zone: browserZone, time: null, filters: [] };
  const { results } = await slowCall("reports/ask", { span: "today", ...view, reports, ...inLanguage });
  if ("refusal" in results[0]) throw new Problem(results[0].refusal);
}

/** @param {OneReport} report @param {number} at the position after the last one adds a measure @param {ChangeReport} change */
async function edit(report, at, change) {
  const { custom_measures: all = [] } = report;
  const measure = await ask(t("reports_custom_measure"), {
    fields: [
      field("name", { required: true }),
      formulaField(report),
      {
        name: "unit",
        label: t("reports_format"),
        type: "select",
        choices: choices("reports_unit", ["number", "share", "ms", "count"]),
      },
      {
        name: "good",
        label: t("reports_direction"),
        type: "select",
        choices: choices("reports_good", ["neither", "up", "down"]),
      },
    ],
    values: all[at] ?? BLANK,
    verb: t("reports_apply"),
    action: (values) => check({ ...report, custom_measures: all.toSpliced(at, 1, values) }),
  });
  if (measure) change({ custom_measures: all.toSpliced(at, 1, measure) });
}

/** @param {OneReport} report @param {ChangeReport} change */
export function customMeasures(report, change) {
  const { custom_measures: all = [] } = report;

  /** @param {Api.ReportCustomMeasure} measure @param {number} at */
  function line({ name, formula }, at) {
    const remove = () => change({ custom_measures: all.toSpliced(at, 1) });
    return h(
      "div",
      { key: `custom ${name}`, class: "bar custom-measure" },
      h("div", "grow", h("span", "clip", name), h("small", { class: "clip formula-text", title: formula }, formula)),
      iconButton("edit", t("reports_edit_name", { name }), () => edit(report, at, change)),
      measureCount(report) > 1 && iconButton("bin", t("reports_remove_name", { name }), remove),
    );
  }

  const add = () => edit(report, all.length, change);
  return [all.map(line), all.length < CUSTOM_MEASURES_MAX && button(t("reports_add_custom"), add, { icon: "plus" })];
}
