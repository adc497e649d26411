// The rows of an import, by their outcome.

import { h, patch } from "../../lib/dom.js";
import { Problem } from "../../lib/net.js";
import { number, t, word } from "../../lib/text.js";
import { button, explain, table } from "../../lib/ui.js";
import { caseStateName } from "../../shell/case-labels.js";

const PAGE = 50;
const FIELD = "field:";

/** @typedef {import("./file-upload.js").Outcome | "noted"} Outcome */

/** In the order in which they need attention. @type {Outcome[]} */
const OUTCOMES = ["bad", "noted", "changed", "new", "unchanged"];

/** @param {Api.Refusal} refusal */
export const sentence = (refusal) => explain(new Problem(refusal));

/** @param {string} column @param {string} value */
function shown(column, value) {
  if (!value) return t("import_removed");
  if (column === "disposition_required") return word("import_answer", value);
  if (column === "state") return caseStateName(/** @type {Api.CaseState} */ (value));
  return column === "role" || column === "channel" ? word(column, value) : value;
}

/** @param {Api.ImportChange} change */
function change({ column, before, after }) {
  const title = column.startsWith(FIELD) ? column.slice(FIELD.length) : word("import_column", column);
  if (column === "formatting") return h("li", {}, h("span", "muted", title));
  return h(
    "li",
    {},
    h("span", "muted", title, " "),
    before && [h("del", { dir: "auto" }, shown(column, before)), " → "],
    h("ins", { dir: "auto" }, shown(column, after)),
  );
}

/** @param {Api.ImportRow} row */
function details({ cause, changes, outcome, notes }) {
  if (cause) return sentence(cause);
  const news = changes.filter(({ column }) => outcome === "changed" || column !== "name");
  return [
    h("ul", `import-changes is-${outcome}`, news.map(change)),
    notes.map((note) => h("p", "import-row-note", sentence(note))),
  ];
}

/** @param {import("./file-upload.js").Report} report */
export function rowsOf(report) {
  const counts = { ...report.counts, noted: report.noted.length };
  const rows = { ...report.rows, noted: report.noted };
  const offered = OUTCOMES.filter((outcome) => outcome !== "noted" || counts.noted);
  const element = h("div", { class: "stack import-rows", tabindex: -1 });
  let chosen = OUTCOMES.find((outcome) => counts[outcome]) ?? "new";
  let limit = PAGE;

  /** @param {Outcome} outcome */
  const tab = (outcome) =>
    h(
      "button",
      { type: "button", "aria-pressed": outcome === chosen, onclick: () => show(outcome, PAGE) },
      h("span", outcome === "bad" && counts.bad ? "bad" : "", word("import_outcome", outcome)),
      " ",
      h("strong", {}, number(counts[outcome])),
    );

  /** @param {Outcome} outcome @param {number} wanted */
  function show(outcome, wanted) {
    [chosen, limit] = [outcome, wanted];
    const listed = rows[chosen].slice(0, limit).map((row) => ({ ...row, id: String(row.line) }));
    /** @type {Parameters<typeof table<(typeof listed)[number]>>[2]} */
    const columns = [
      [t("name"), (row) => h("span", { dir: "auto" }, row.name || "–")],
      [t("import_line"), (row) => row.line, "figure"],
    ];
    if (chosen !== "unchanged")
      columns.push([t(chosen === "bad" ? "import_cause" : "import_values"), details, "prose"]);
    patch(
      element,
      h("div", { class: "segments", role: "group", "aria-label": t("import_rows") }, offered.map(tab)),
      table(word("import_outcome", chosen), listed, columns, t("import_no_such_rows")),
      listed.length < counts[chosen] &&
        h(
          "div",
          "bar",
          h("span", "muted", t("import_shown", { count: listed.length, total: number(counts[chosen]) })),
          listed.length < rows[chosen].length && button(t("import_more"), () => show(chosen, limit + 4 * PAGE)),
        ),
    );
  }

  show(chosen, limit);
  return element;
}
