// A chart: its drawing at the current width, legend, tooltip and table. It follows pointer and keyboard.

import { h, patch } from "../lib/dom.js";
import { addStyles } from "../lib/styles.js";
import { t } from "../lib/text.js";
import { attempt } from "../lib/ui.js";
import { bars } from "./bars.js";
import { heatLegend, heatMap } from "./heat-map.js";
import { lines } from "./lines.js";
import { svg, tone } from "./svg.js";
import { opens, previousName, tooltip, valueTable } from "./tooltip-and-table.js";

await addStyles("charts");

const KINDS = { line: lines, bars, stacked: bars, heat_map: heatMap };
const TIP_GAP_PX = 14;
/** A longer table is built only when it is asked for. */
const UNSEEN_ROWS_MAX = 400;

class ChartView extends HTMLElement {
  /** @type {ChartData} */
  #data = { kind: "line", title: "", unit: "count", axis: "", places: [], series: [] };
  /** The names of the series that the legend has turned off. @type {Set<string>} */
  #hidden = new Set();
  #showsTable = false;
  /** @type {ChartDrawing | undefined} */
  #drawing;
  /** Among the shown series. @type {ChartPoint | undefined} */
  #point;
  /** A finger's first tap shows the tooltip, and its second opens. */
  #isFirstTap = false;
  #width = 0;

  #picture = svg("svg", { "aria-hidden": "true" });
  #spot = svg("g");
  #tip = h("div", { class: "tip", "aria-live": "polite" });
  #table = h("div");
  #foot = h("div", "legend");
  #plot = h(
    "div",
    {
      class: "plot",
      role: "application",
      tabindex: 0,
      onpointerdown: (event) => this.#press(event),
      onpointermove: (event) => this.#choose(this.#pointAt(event)),
      onpointerleave: (event) => event.pointerType === "touch" || this.#choose(undefined),
      onclick: () => this.#isFirstTap || this.#open(),
      onkeydown: (event) => this.#key(event),
      onblur: () => this.#choose(undefined),
    },
    this.#picture,
    this.#tip,
  );
  // Drawing changes the height, which an observer must not do within its own call.
  #resizing = new ResizeObserver(() => requestAnimationFrame(() => this.clientWidth === this.#width || this.#draw()));

  get value() {
    return this.#data;
  }

  set value(data) {
    this.#data = data;
    if (data.series.every(({ name }) => this.#hidden.has(name))) this.#hidden.clear();
    if (this.isConnected) this.#show();
  }

  connectedCallback() {
    this.replaceChildren(this.#plot, this.#table, this.#foot);
    this.#show();
    this.#resizing.observe(this);
  }

  disconnectedCallback() {
    this.#resizing.disconnect();
  }

  /** @returns {ShownChart} */
  get #shown() {
    const all = this.#data.series.map((one, index) => ({ ...one, index }));
    return { ...this.#data, series: all.filter(({ name }) => !this.#hidden.has(name)) };
  }

  #show() {
    const { title, places } = this.#data;
    this.#plot.hidden = this.#showsTable;
    this.#plot.ariaLabel = t("chart_keys", { title });
    const table = (this.#showsTable || places.length <= UNSEEN_ROWS_MAX) && valueTable(this.#data, this.#showsTable);
    const frame = this.#showsTable ? { class: "scrolls", tabindex: 0, role: "group", "aria-label": title } : "unseen";
    patch(this.#table, h("div", frame, table));
    const onclick = () => {
      this.#showsTable = !this.#showsTable;
      this.#show();
    };
    const toggle = h(
      "button",
      { type: "button", key: "table", class: "as-table", onclick },
      t(this.#showsTable ? "chart_as_chart" : "chart_as_table"),
    );
    patch(this.#foot, !this.#showsTable && this.#legend(), toggle);
    this.#draw();
  }

  #legend() {
    const { kind, series } = this.#data;
    if (kind === "heat_map") return heatLegend(this.#data);
    const entries = series.map(({ name }, index) => {
      const content = [h("i", "swatch"), h("span", "clip", name)];
      if (series.length === 1) return h("span", tone({ index }), content);
      const state = { class: tone({ index }), "aria-pressed": !this.#hidden.has(name) };
      return h("button", { type: "button", ...state, onclick: () => this.#toggle(name) }, content);
    });
    const compares = series.some(({ former }) => former?.some((value) => value != null));
    return [entries, compares && h("span", "dashed plain", h("i", "swatch"), previousName(this.#data))];
  }

  /** The last series stays. @param {string} name */
  #toggle(name) {
    if (!this.#hidden.delete(name) && this.#shown.series.some((one) => one.name !== name)) this.#hidden.add(name);
    this.#show();
  }

  #draw() {
    const chart = this.#shown;
    this.#width = this.clientWidth;
    const hasRoom = this.#width > 0 && chart.places.length > 0 && chart.series.length > 0;
    this.#drawing = hasRoom ? KINDS[chart.kind](chart, this.#width) : undefined;
    this.#picture.style.height = `${this.#drawing?.height ?? 0}px`;
    this.#picture.replaceChildren(...(this.#drawing?.marks ?? []), this.#spot);
    const point = this.#point;
    this.#choose(point && chart.places[point.place] && chart.series[point.series] ? point : undefined);
  }

  /** @param {PointerEvent} event */
  #pointAt({ clientX, clientY }) {
    const { left, top } = this.#picture.getBoundingClientRect();
    return this.#drawing?.locate(clientX - left, clientY - top);
  }

  /** @param {PointerEvent} event */
  #press(event) {
    const point = this.#pointAt(event);
    const isSame = point?.place === this.#point?.place && point?.series === this.#point?.series;
    this.#isFirstTap = event.pointerType === "touch" && !isSame;
    this.#choose(point);
  }

  /** The chosen point among all series, if it opens. */
  get #target() {
    const point = this.#point && { ...this.#point, series: this.#shown.series[this.#point.series].index };
    return point && opens(this.#data, point) ? point : undefined;
  }

  #open() {
    const target = this.#target;
    if (target) attempt(() => this.#data.open?.(target));
  }

  /** @param {ChartPoint | undefined} point */
  #choose(point) {
    const spot = point && this.#drawing?.spot(point);
    this.#point = spot && point;
    const isOpenable = Boolean(this.#target);
    this.#plot.classList.toggle("opens", isOpenable);
    this.#spot.replaceChildren(...(spot?.marks ?? []));
    patch(this.#tip, spot && tooltip(this.#shown, point, isOpenable && t("chart_open")));
    if (!spot) return;
    const { offsetWidth, offsetHeight } = this.#tip;
    const left = spot.x > this.#width / 2 ? spot.x - TIP_GAP_PX - offsetWidth : spot.x + TIP_GAP_PX;
    this.#tip.style.left = `${Math.max(0, Math.min(left, this.#width - offsetWidth))}px`;
    this.#tip.style.top = `${spot.y - offsetHeight / 2}px`;
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const { places, series, isHorizontal, kind } = this.#shown;
    const [back, on, previous, next] = isHorizontal
      ? ["ArrowUp", "ArrowDown", "ArrowLeft", "ArrowRight"]
      : ["ArrowLeft", "ArrowRight", ...(kind === "stacked" ? ["ArrowDown", "ArrowUp"] : ["ArrowUp", "ArrowDown"])];
    const from = this.#point ?? { place: -1, series: 0 };
    /** @type {Record<string, ChartPoint | undefined>} */
    const moves = {
      [back]: { ...from, place: from.place - 1 },
      [on]: { ...from, place: from.place + 1 },
      [previous]: { ...from, series: from.series - 1 },
      [next]: { ...from, series: from.series + 1 },
      Home: { ...from, place: 0 },
      End: { ...from, place: places.length - 1 },
    };
    const to = moves[event.key];
    const within = (/** @type {number} */ at, /** @type {unknown[]} */ all) =>
      Math.max(0, Math.min(at, all.length - 1));
    if (to) this.#choose({ place: within(to.place, places), series: within(to.series, series) });
    else if (event.key === "Enter") this.#open();
    else if (event.key === "Escape" && this.#point) this.#choose(undefined);
    else return;
    event.preventDefault();
  }
}

customElements.define("chart-view", ChartView);

/** `patch` hands new data to the chart in its place, which keeps its tooltip and choices. @param {ChartData} data */
export const chart = (data) => h("chart-view", { value: data });
