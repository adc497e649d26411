// The tiles of an own dashboard: added, ordered, sized and removed.

import { matcher } from "../../components/searchable-choices.js";
import { pick } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { fold } from "../../lib/folding.js";
import { icon } from "../../lib/icons.js";
import { choices, t, word } from "../../lib/text.js";
import { iconButton } from "../../lib/ui.js";
import { entries, tilesOf } from "../library.js";
import { tileView } from "../results/tile.js";
import { select } from "../toolbar/toolbar.js";
import { FIRST_REPORT } from "./valid-options.js";

/** As the server's limit. */
export const TILES_MAX = 24;
const WIDTHS = ["third", "half", "two_thirds", "full"];

/** A tile keeps its element, and with it the focus, while it moves. @type {WeakMap<ReportTile, string>} */
const keys = new WeakMap();
let lastKey = 0;
/** @type {ReportTile | undefined} */
let dragged;

/** @param {DragEvent} event */
const allowDrop = (event) => dragged && event.preventDefault();

/** Any tile or report that the user has, or a new one. @returns {Promise<{tile: ReportTile, isNew: boolean} | undefined>} */
export function pickTile() {
  const fresh = { tile: /** @type {ReportTile} */ ({ title: "", report: FIRST_REPORT, width: "half" }), isNew: true };
  const existing = entries().flatMap((entry) =>
    tilesOf(entry).map((tile) => ({
      label: tile.title,
      detail: `${entry.name} · ${word("reports_chart", tile.report.chart)}`,
      value: { tile: structuredClone(tile), isNew: false },
    })),
  );
  const all = [{ label: t("reports_new_tile"), detail: t("reports_new_tile_about"), value: fresh }, ...existing];
  return pick(t("reports_add_tile"), async (query) => {
    const fits = matcher(query);
    return all.filter(({ label, detail }) => fits(fold(`${label} ${detail}`)));
  });
}

/**
 * @param {ReportTile[]} tiles they are changed in place
 * @param {(report: OneReport) => ReportResult | undefined} resultOf
 * @param {{changed(news?: string): void, edit(at: number): void}} on the news is for screen readers
 */
export function arrangedTiles(tiles, resultOf, on) {
  /** @param {ReportTile} tile @param {number} to */
  function move(tile, to) {
    if (to < 0 || to >= tiles.length) return;
    tiles.splice(tiles.indexOf(tile), 1);
    tiles.splice(to, 0, tile);
    on.changed(t("reports_moved", { name: tile.title, place: to + 1, count: tiles.length }));
  }

  /** @param {ReportTile} tile @param {number} at */
  function tools(tile, at) {
    const name = tile.title;
    /** @param {"reports_move_earlier" | "reports_move_later"} text @param {number} to */
    function mover(text, to) {
      const own = { type: "button", key: text, class: "icon", title: t(text, { name }), "aria-disabled": !tiles[to] };
      return h(
        "button",
        { ...own, onclick: () => move(tile, to) },
        icon(to < at ? "back" : "next"),
        h("span", {}, own.title),
      );
    }
    return h(
      "div",
      "bar tools",
      mover("reports_move_earlier", at - 1),
      mover("reports_move_later", at + 1),
      select(t("reports_width_of", { name }), choices("reports_width", WIDTHS), tile.width, (width) => {
        tile.width = width;
        on.changed();
      }),
      iconButton("edit", t("reports_edit_name", { name }), () => on.edit(at)),
      iconButton("bin", t("reports_remove_name", { name }), () => {
        tiles.splice(at, 1);
        on.changed(t("reports_removed", { name }));
      }),
    );
  }

  return tiles.map((tile, at) => {
    if (!keys.has(tile)) keys.set(tile, String(++lastKey));
    /** @type {Partial<GlobalEventHandlers>} */
    const dragging = {
      ondragstart() {
        dragged = tile;
      },
      ondragend() {
        dragged = undefined;
      },
      // A browser sends only `dragenter` for the first move onto an element, and a drop may follow at once.
      ondragenter: allowDrop,
      ondragover: allowDrop,
      ondrop(event) {
        event.preventDefault();
        if (dragged) move(dragged, at);
      },
    };
    const attributes = { ...dragging, key: keys.get(tile), draggable: "true" };
    return tileView(tile, resultOf(tile.report), { attributes, tools: tools(tile, at) });
  });
}
