// A dashboard, a report or a list, below the bar.

import { openMenu } from "../desk/actions/menu.js";
import { h, patch } from "../lib/dom.js";
import { t } from "../lib/text.js";
import { button, copy, iconButton } from "../lib/ui.js";
import { askToDelete } from "../references/deletion.js";
import { call, navigate } from "../shell/session.js";
import { choiceInAddress } from "./drill-down/column-choice.js";
import { rowList } from "./drill-down/row-list.js";
import { heading } from "./heading.js";
import { dimensionsOf, isRelevant, library, measureOf, tilesOf } from "./library.js";
import { followPrinting, isPrinted, printButton, printedChoices } from "./printing.js";
import { Answers } from "./results/loader.js";
import { tileView } from "./results/tile.js";
import { scheduleList } from "./schedules.js";
import { filterText } from "./toolbar/filters.js";
import { bar } from "./toolbar/toolbar.js";
import { linkTo, selection, withQuery } from "./url-state.js";

/** @param {ReportEntry} entry */
async function remove({ id, name }) {
  const action = () => call("reports/delete", { id });
  if (await askToDelete([{ kind: "saved_report", id }], { text: t("reports_delete_text", { name }), action })) {
    navigate(linkTo(""));
  }
}

/** @param {ReportEntry} entry */
function acts(entry) {
  const mayChange = entry.saved?.may_change;
  const go = (/** @type {string} */ step) => () => navigate(withQuery(`/reports/${entry.id}/${step}`));
  const more = iconButton("more", t("more_actions"), () =>
    openMenu(more, [
      { label: t("reports_copy_link"), icon: "link", act: () => copy(location.href) },
      { label: t("reports_mail"), icon: "email", act: go("schedules/new") },
      mayChange && { label: t("reports_copy"), icon: "copy", act: go("copy") },
      mayChange && { label: t("delete"), icon: "bin", act: () => remove(entry) },
    ]),
  );
  more.ariaHasPopup = "menu";
  return [
    printButton(),
    button(t(mayChange ? "edit" : "reports_customise"), go(mayChange ? "edit" : "copy"), { icon: "edit" }),
    more,
  ];
}

/** The other default dashboards are one click away, with the same choices. @param {ReportEntry} entry */
function siblings(entry) {
  const dashboards = library.defaults.filter((one) => one.content.kind === "dashboard" && isRelevant(one));
  if (dashboards.length < 2 || !dashboards.some(({ id }) => id === entry.id)) return [];
  return dashboards.map(({ id, name }) =>
    h("a", { href: linkTo(`/${id}`), "aria-current": id === entry.id ? "page" : null }, name),
  );
}

/** @param {HTMLElement} element @param {ReportEntry} entry @param {AbortSignal} signal */
export async function showReport(element, entry, signal) {
  const { content, name } = entry;
  const tiles = tilesOf(entry);
  const reports = tiles.map(({ report }) => report);
  const time = reports.find(({ measures }) => measures.some((one) => measureOf(one).has_business_time))?.time;
  const dimensions = dimensionsOf(content);
  const tabs = h("nav", { "aria-label": t("reports_dashboards") });
  const controls = h("search", { class: "report-bar", tabindex: -1 });
  const choices = h("p", "printed-choices");
  const state = h("div", "stack");
  const board = h("div", "board");
  const rows =
    content.kind === "rows" ? rowList(name, content.rows, signal, choiceInAddress(content.columns)) : undefined;
  const schedules = scheduleList(entry, signal);
  const answers = new Answers(() => ({ ...selection(entry), reports }), show, signal);

  function show() {
    patch(tabs, siblings(entry));
    back?.setAttribute("href", linkTo(""));
    patch(
      controls,
      bar(selection(entry), { days: answers.latest?.period, dimensions, time }, () => answers.ask()),
    );
    patch(choices, isPrinted(element) && answers.latest && printedChoices(selection(entry), answers.latest.period));
    patch(state, answers.state(isPrinted(element)));
    board.ariaBusy = String(answers.isStale);
    board.hidden = !answers.latest && !answers.isStale;
    if (rows) return followList();
    const options = { isAlone: content.kind === "report", isPrinted: isPrinted(element) };
    const views = tiles.map((tile) => tileView(tile, answers.of(tile.report), options));
    patch(board, views.length ? views : h("p", "card none", t("nothing_yet")));
  }

  function followList() {
    const period = answers.latest?.period;
    if (content.kind !== "rows" || !period || answers.isStale) return;
    const chosen = selection(entry).filters.filter(({ dimension }) => dimensions.includes(dimension));
    rows?.follow({ period, filters: [...content.filters, ...chosen] });
  }

  const actions = h("div", "bar report-actions", acts(entry));
  const top = heading(name, { href: linkTo("") }, siblings(entry).length > 0 && tabs, actions);
  const back = top.querySelector(".back");
  if (content.kind === "rows" && rows)
    board.append(
      h(
        "p",
        "tags",
        content.filters.map((one) => h("span", "tag", filterText(one))),
      ),
      rows.element,
    );
  element.append(top, controls, choices, state, board, schedules);
  followPrinting(element, name, show, signal);
  await answers.ask();
  await rows?.loaded();
}
