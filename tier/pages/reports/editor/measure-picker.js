// The measures of a report: those that it has, and all others in groups, with a search.

import { matcher } from "../../components/searchable-choices.js";
import { arrows, h, patch } from "../../lib/dom.js";
import { fold } from "../../lib/folding.js";
import { icon } from "../../lib/icons.js";
import { t, word } from "../../lib/text.js";
import { dataSetOf, measureOf } from "../library.js";
import { place } from "../url-state.js";
import { grouped } from "./measure-groups.js";
import { fitsMeasure, measureCount } from "./valid-options.js";

/** The last measure cannot be removed. @param {OneReport} report @param {ChangeReport} change */
export function measurePicker(report, change) {
  const { measures } = report;
  const state = place();
  const mayToggle = (/** @type {Measure} */ id) =>
    measures.includes(id) ? measureCount(report) > 1 : fitsMeasure(report, id);

  /** @param {Measure} id */
  function toggle(id) {
    change({ measures: measures.includes(id) ? measures.filter((one) => one !== id) : [...measures, id] });
  }

  /** @param {Measure} id */
  function tag(id) {
    const name = measureOf(id).title;
    if (!mayToggle(id)) return h("span", "tag good", h("span", "clip", name));
    const own = { type: "button", key: id, class: "tag good", "aria-label": t("remove_choice", { name }) };
    return h("button", { ...own, onclick: () => toggle(id) }, h("span", "clip", name), icon("close"));
  }

  /** @param {Measure} id */
  function checkbox(id) {
    const { title, formula } = measureOf(id);
    const own = { checked: measures.includes(id), disabled: !mayToggle(id), "data-item": mayToggle(id), tabindex: -1 };
    const input = h("input", { type: "checkbox", ...own, onchange: () => toggle(id) });
    return h("label", { key: id, class: "bar", title: formula }, input, title);
  }

  function matches() {
    const fits = matcher(state.measureSearch);
    const groups = grouped(dataSetOf(report.data_set).measures).flatMap(({ group, members }) => {
      const name = word("reports_measure_group", group);
      const found = members.filter((id) => fits(fold(`${measureOf(id).title} ${id} ${name}`)));
      return found.length ? h("fieldset", { key: group }, h("legend", {}, name), found.map(checkbox)) : [];
    });
    const list = h(
      "div",
      { key: report.data_set, class: "measures" },
      groups.length ? groups : h("p", "none", t("no_match")),
    );
    list.querySelector("[data-item]")?.removeAttribute("tabindex");
    return list;
  }

  /** @param {Event} event */
  function oninput({ target }) {
    const input = /** @type {HTMLInputElement} */ (target);
    state.measureSearch = input.value;
    if (input.parentElement) patch(input.parentElement, content());
  }

  function content() {
    const label = t("reports_search_measures");
    const search = { type: "search", placeholder: label, "aria-label": label, value: state.measureSearch, oninput };
    return [h("input", search), matches()];
  }

  return [
    h("div", { key: "picker", class: "measure-picker", onkeydown: arrows }, content()),
    h("div", "tags", measures.map(tag)),
  ];
}
