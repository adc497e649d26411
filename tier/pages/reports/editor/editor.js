// The editor of own reports and dashboards, with their preview. The tab keeps a draft until it is saved or given up.

import { ask } from "../../lib/dialog.js";
import { focus, h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { inTab } from "../../lib/storage.js";
import { t } from "../../lib/text.js";
import { button, empty, toast } from "../../lib/ui.js";
import { call, directory, navigate, url } from "../../shell/session.js";
import { shownColumns } from "../drill-down/column-choice.js";
import { rowList } from "../drill-down/row-list.js";
import { heading } from "../heading.js";
import { dataSetOf, dimensionsOf, library, tilesOf } from "../library.js";
import { Answers } from "../results/loader.js";
import { tileView } from "../results/tile.js";
import { withFilter } from "../toolbar/filters.js";
import { zoneName, zones } from "../toolbar/time-zones.js";
import { bar } from "../toolbar/toolbar.js";
import { columnsInAddress, linkTo, selection } from "../url-state.js";
import { arrangedTiles, pickTile, TILES_MAX } from "./dashboard-layout.js";
import { builder, describe, filterGroup } from "./report-form.js";
import { FIRST_REPORT } from "./valid-options.js";

/** @typedef {Api.ReportDraft & {back: string, tile: number | null}} Draft with the path it came from, and the tile that is being built */

/** A list starts with the columns that the reader has just chosen. @param {ReportContent} content @returns {ReportContent} */
function editableContent(content) {
  const copy = structuredClone(content);
  const chosen = columnsInAddress();
  if (copy.kind === "rows" && chosen.length) copy.columns = shownColumns(copy.rows, chosen).map(({ id }) => id);
  return copy;
}

/** A copy keeps the bar's filters and its choice of business or calendar hours. @param {ReportEntry} entry */
function copiedContent(entry) {
  const content = editableContent(entry.content);
  const parts = content.kind === "dashboard" ? content.tiles.map(({ report }) => report) : [content];
  const { filters, time } = selection(entry);
  for (const part of parts) {
    if (time && "data_set" in part) part.time = time;
    const dimensions = "data_set" in part ? dataSetOf(part.data_set).dimensions : dimensionsOf(part);
    for (const { dimension, values } of filters) {
      if (!dimensions.includes(dimension)) continue;
      // The report applies both filters. An empty one would mean all values.
      const own = part.filters.find((filter) => filter.dimension === dimension);
      const common = values.filter((value) => own?.values.includes(value));
      part.filters = withFilter(part.filters, dimension, common.length ? common : values);
    }
  }
  return content;
}

/** @param {ReportEntry | undefined} entry @param {string} act the last step of the address @returns {Draft | undefined} */
export function draftFor(entry, act) {
  const blank = { id: "", revision: 0, name: "", is_shared: false, zone: "", back: "", tile: null };
  if (act === "new-report") return { ...blank, span: "last_7_days", content: { kind: "report", ...FIRST_REPORT } };
  if (act === "new-dashboard") return { ...blank, span: "last_7_days", content: { kind: "dashboard", tiles: [] } };
  if (!entry) return undefined;
  const { id, name, span, zone, saved } = entry;
  const common = { ...blank, span, zone, back: `/${id}` };
  if (act === "copy") return { ...common, name: t("reports_copy_of", { name }), content: copiedContent(entry) };
  if (act !== "edit" || !saved?.may_change) return undefined;
  return {
    ...common,
    id,
    name,
    revision: saved.revision,
    is_shared: saved.is_shared,
    content: editableContent(saved.content),
  };
}

/** @param {Draft} draft @returns {Promise<SavedReport | undefined>} */
async function save(draft) {
  const { id, revision, content, is_shared, zone } = draft;
  const zoneChoices = [...new Set([zone, ...zones()])]
    .filter(Boolean)
    .map((one) => /** @type {Choice} */ ([one, zoneName(one)]));
  const name = draft.name || (content.kind === "report" ? describe(content) : "");
  let saved;
  await ask(t("save"), {
    fields: [
      field("name", { required: true }),
      {
        name: "span",
        label: t("reports_opens_with"),
        type: "select",
        choices: library.dictionary.spans.map((one) => [one.id, one.title]),
      },
      {
        name: "zone",
        label: t("reports_zone"),
        type: "select",
        choices: [["", t("reports_zone_readers")], ...zoneChoices],
      },
      {
        name: "is_shared",
        label: t("reports_share"),
        hint: t("reports_share_hint"),
        type: "checkbox",
        when: () => library.may_share,
      },
    ],
    values: { name, span: selection(draft).span, zone, is_shared },
    async action(values) {
      saved = await call("reports/save", { ...values, id, revision, content });
    },
  });
  return saved;
}

/** @param {HTMLElement} element @param {Draft} start @param {AbortSignal} signal */
export async function showEditor(element, start, signal) {
  const key = `report-draft.${directory.domain.id}${location.pathname}`;
  /** @type {Draft | null} */
  const kept = inTab.get(key);
  const draft = kept?.revision === start.revision ? kept : start;
  const title = draft.name || t(draft.content.kind === "dashboard" ? "reports_new_dashboard" : "reports_new_report");
  const news = h("p", { class: "unseen", role: "status" });
  const frame = h("div", { class: "stack", tabindex: -1 });
  /** @type {import("../drill-down/column-choice.js").ColumnChoice} */
  const columnChoice = {
    read: () => (draft.content.kind === "rows" && draft.content.columns) || [],
    write(columns) {
      Object.assign(draft.content, { columns });
      changed();
    },
  };
  const rows = draft.content.kind === "rows" ? rowList(title, draft.content.rows, signal, columnChoice) : undefined;
  const listed = h("div", "board", rows?.element);
  /** The preview stays until the next has its answer. @type {{tile: ReportTile, result: ReportResult | undefined} | undefined} */
  let preview;

  const tileInWork = () => (draft.content.kind === "dashboard" ? draft.content.tiles[draft.tile ?? -1] : undefined);
  function request() {
    const inWork = tileInWork();
    const reports = (inWork ? [inWork] : tilesOf(draft)).map(({ report }) => report);
    return { ...selection(draft), filters: [], time: null, reports };
  }
  const answers = new Answers(request, show, signal);

  const load = () => answers.ask();

  function changed() {
    inTab.set(key, draft);
    return request().reports.some((report) => !answers.of(report)) ? load() : show();
  }

  /** @param {string} address */
  function leave(address) {
    inTab.set(key, null);
    navigate(address);
  }

  async function saveAndOpen() {
    const saved = await save(draft);
    if (!saved) return;
    leave(url(`/reports/${saved.id}`));
    toast(t("saved"));
  }

  /** @param {number | null} at */
  function buildTile(at) {
    const built = tileInWork();
    if (built) built.title = built.title.trim() || describe(built.report);
    draft.tile = at;
    preview = undefined;
    changed();
    focus(frame.querySelector(".builder input") ?? frame);
  }

  /** @param {ReportTile[]} tiles */
  async function addTile(tiles) {
    const picked = await pickTile();
    if (!picked) return;
    tiles.push(picked.tile);
    if (picked.isNew) return buildTile(tiles.length - 1);
    changed();
    frame.querySelector(".report-tile:last-child")?.scrollIntoView({ block: "nearest" });
  }

  /** @param {Child} form @param {ReportTile} tile */
  function withPreview(form, tile) {
    if (!answers.isStale || !preview) preview = { tile: { ...tile, width: "full" }, result: answers.of(tile.report) };
    const named = { ...preview.tile, title: preview.tile.title || describe(preview.tile.report) };
    return h(
      "div",
      { key: "building", class: "building" },
      h("div", "card builder", form),
      h("div", { class: "board", "aria-busy": answers.isStale }, tileView(named, preview.result, { isAlone: true })),
    );
  }

  /** @param {ReportTile} tile */
  function tileForm(tile) {
    /** @param {Event} event */
    function oninput({ target }) {
      tile.title = /** @type {HTMLInputElement} */ (target).value;
      inTab.set(key, draft);
    }
    const input = h("input", { value: tile.title, placeholder: describe(tile.report), oninput });
    const form = builder(tile.report, (report) => {
      tile.report = report;
      changed();
    });
    return [h("label", { key: "title", class: "field" }, t("title"), input), form];
  }

  /** @param {ReportTile[]} tiles */
  function board(tiles) {
    if (!tiles.length) return empty("reports", t("reports_no_tiles"), h("p", {}, t("reports_no_tiles_text")));
    const views = arrangedTiles(tiles, (report) => answers.of(report), {
      edit: buildTile,
      changed(text = "") {
        news.textContent = text;
        changed();
      },
    });
    return h("div", { key: "tiles", class: "board is-arranged", "aria-busy": answers.isStale }, views);
  }

  function body() {
    const { content } = draft;
    const inWork = tileInWork();
    if (inWork) return withPreview(tileForm(inWork), inWork);
    if (content.kind === "dashboard") return board(content.tiles);
    /** @param {object} changes */
    function change(changes) {
      draft.content = { ...content, ...changes };
      changed();
    }
    if (content.kind === "report") return withPreview(builder(content, change), tilesOf({ name: "", content })[0]);
    return h(
      "div",
      "card builder",
      filterGroup(content.filters, dimensionsOf(content), (filters) => change({ filters })),
    );
  }

  function buttons() {
    const { content } = draft;
    if (tileInWork()) return button(t("reports_done"), () => buildTile(null), { look: "primary" });
    const tiles = content.kind === "dashboard" ? content.tiles : undefined;
    return [
      tiles && tiles.length < TILES_MAX && button(t("reports_add_tile"), () => addTile(tiles), { icon: "plus" }),
      button(t("cancel"), () => leave(linkTo(draft.back))),
      tiles?.length !== 0 && button(t("save"), saveAndOpen, { look: "primary" }),
    ];
  }

  function show() {
    patch(
      frame,
      heading(title, { href: linkTo(draft.back), label: t("back") }, buttons()),
      h("search", "report-bar", bar(selection(draft), { days: answers.latest?.period, dimensions: [] }, load)),
      answers.state(),
      body(),
    );
    // Once a checkbox has been clicked, its attribute no longer controls it.
    for (const input of frame.querySelectorAll("input")) input.checked = input.defaultChecked;
    const period = answers.latest?.period;
    if (period && draft.content.kind === "rows") rows?.follow({ period, filters: draft.content.filters });
  }

  element.append(frame, ...(rows ? [listed] : []), news);
  await load();
}
