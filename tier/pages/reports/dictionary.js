// The data dictionary: every measure, grouping and column with its meaning.

import { matcher } from "../components/searchable-choices.js";
import { h, patch } from "../lib/dom.js";
import { fold } from "../lib/folding.js";
import { t, word } from "../lib/text.js";
import { table } from "../lib/ui.js";
import { columnsOf } from "./drill-down/column-choice.js";
import { heading } from "./heading.js";
import { dimensionOf, library, measureOf } from "./library.js";
import { linkTo } from "./url-state.js";

/** @param {{id: string, title: string}} entry */
const named = ({ id, title }) => h("div", "about", title, h("small", "identifier", id));

/** @param {string} title @param {Child[]} content */
const section = (title, ...content) => h("section", { key: title, class: "stack" }, h("h2", {}, title), content);

/** @param {Api.ReportMeasureEntry} measure */
const traits = ({ unit, good, has_business_time }) =>
  h(
    "span",
    "tags",
    h("span", "tag", word("reports_unit", unit)),
    good !== "neither" && h("span", "tag", word("reports_good", good)),
    has_business_time && h("span", "tag", word("reports_time", "business")),
  );

/** @param {(...texts: string[]) => boolean} fits */
function sections(fits) {
  const sets = library.dictionary.data_sets.map(({ title, about, measures, dimensions }) => {
    const found = measures.map(measureOf).filter((one) => fits(one.id, one.title, one.formula));
    const groupings = dimensions.map(dimensionOf).filter(({ is_time }) => !is_time);
    if (!found.length) return null;
    return section(
      title,
      h("p", "muted", about, " ", t("reports_grouped_by", { names: groupings.map((one) => one.title).join(", ") })),
      table(title, found, [
        [t("reports_measure"), named],
        [t("reports_formula"), ({ formula }) => formula, "prose"],
        [t("kind"), traits, "prose"],
      ]),
    );
  });
  const lists = /** @type {const} */ (["legs", "traffic"]).map((list) => {
    const found = columnsOf(list).filter((one) => fits(one.id, one.title, one.about));
    const title = t(`reports_columns_${list}`);
    if (!found.length) return null;
    return section(
      title,
      table(title, found, [
        [t("reports_column"), named],
        [t("reports_meaning"), ({ about }) => about, "prose"],
        [
          t("kind"),
          ({ kind, is_personal }) =>
            h(
              "span",
              "tags",
              h("span", "tag", word("reports_unit", kind)),
              is_personal && h("span", "tag warm", t("reports_personal")),
            ),
          "prose",
        ],
      ]),
    );
  });
  return [...sets, ...lists].filter(Boolean);
}

/** @param {HTMLElement} element */
export function showDictionary(element) {
  const content = h("div", "stack dictionary");
  const search = h("input", {
    type: "search",
    placeholder: t("search"),
    "aria-label": t("search"),
    "aria-keyshortcuts": "Alt+K",
    oninput: show,
  });
  function show() {
    const matches = matcher(search.value);
    const found = sections((...texts) => matches(fold(texts.join(" "))));
    patch(content, found.length ? found : h("p", "card none", t("no_match")));
  }
  element.append(
    heading(t("reports_dictionary"), { href: linkTo("") }, search),
    h("p", "muted", t("reports_dictionary_about")),
    content,
  );
  show();
}
