// Which columns a list of rows shows, and in which order.

import { chooser } from "../../components/searchable-choices.js";
import { dialog, form } from "../../lib/dialog.js";
import { inBrowser } from "../../lib/storage.js";
import { t } from "../../lib/text.js";
import { button } from "../../lib/ui.js";
import { library } from "../library.js";
import { changeAddress, columnsInAddress } from "../url-state.js";

/** @typedef {{read(): string[], write(ids: string[]): void}} ColumnChoice no IDs stand for the default columns */

/** @param {Api.ReportList} list */
export const columnsOf = (list) =>
  list === "traffic" ? library.dictionary.traffic_columns : library.dictionary.leg_columns;

/** The reader's choice for a report, which is kept in the URL. @param {string[]} saved @returns {ColumnChoice} */
export const choiceInAddress = (saved = []) => ({
  read: () => (columnsInAddress().length ? columnsInAddress() : saved),
  write: (ids) => changeAddress({ column: ids }),
});

/** The reader's choice for the rows behind any figure. @param {Api.ReportList} list @returns {ColumnChoice} */
export const choiceInBrowser = (list) => ({
  read: () => inBrowser.get(`report-columns.${list}`) ?? [],
  write: (ids) => inBrowser.set(`report-columns.${list}`, ids),
});

/**
 * The chosen columns, or else the row's time and the default ones. The featured ones follow the first.
 * @param {Api.ReportList} list @param {string[]} chosen @param {string[]} featured
 */
export function shownColumns(list, chosen, featured = []) {
  const all = columnsOf(list);
  const withIds = (/** @type {string[]} */ ids) => ids.flatMap((one) => all.filter(({ id }) => id === one));
  const known = withIds(chosen);
  const [first, ...others] = known.length ? known : all.filter(({ is_brief }, at) => is_brief || at === 0);
  return [...new Set([first, ...withIds(featured), ...others])];
}

/** @type {typeof chooser} */
function columnChooser(field, value) {
  const control = chooser(field, value);
  control.element.classList.add("of-columns");
  return control;
}

/** @param {Api.ReportList} list @param {ColumnChoice} choice @param {() => unknown} onchange */
export function chooseColumns(list, choice, onchange) {
  /** @param {{ids: string[]}} values */
  function action({ ids }) {
    element.close();
    choice.write(ids);
    onchange();
  }
  const choices = columnsOf(list).map(({ id, title }) => /** @type {Choice} */ ([id, title]));
  const fields = [
    { name: "ids", label: t("reports_columns"), hint: t("reports_columns_hint"), choices, control: columnChooser },
  ];
  const values = { ids: shownColumns(list, choice.read()).map(({ id }) => id) };
  const buttons = [
    button(t("reports_reset_columns"), () => action({ ids: [] })),
    button(t("cancel"), () => element.close()),
  ];
  const element = dialog(
    t("reports_choose_columns"),
    form({ fields, values, verb: t("reports_apply"), action }, buttons),
    "wide",
  );
}
