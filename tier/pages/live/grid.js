// The widgets in their frames.

import { focus, h, patch } from "../lib/dom.js";
import { t } from "../lib/text.js";
import { StableRowOrder } from "./stable-row-order.js";
import { WIDGETS } from "./widgets/index.js";

class Frame {
  /** For the controls that arrange it. */
  handles = h("div", "handles");
  /** Tells how many rows are shown, if some are left out. */
  #shownCount = h("small", { hidden: true });

  /** @param {Api.LiveWidgetKind} kind @param {() => void} redraw @param {LiveControls} [controls] */
  constructor(kind, redraw, controls) {
    const { make, isTile } = WIDGETS[kind];
    const title = t(`live_widget.${kind}`);
    const tools = h("div", "tools");
    this.body = h("div", { class: "content", tabindex: isTile || !controls ? null : 0 });
    this.steady = new StableRowOrder(this.body, redraw);
    this.element = h(
      "section",
      { class: `card widget${isTile ? " is-tile" : ""}`, "data-kind": kind, "aria-label": title },
      this.handles,
      h("header", {}, h("h2", {}, title), tools, this.#shownCount),
      this.body,
    );
    this.show = make({ tools, body: this.body, steady: this.steady, controls, redraw });
  }

  /** The first row always stays. The hidden ones keep their places, so that they can be measured again. */
  leaveOutCutRows() {
    const rows = [...this.body.querySelectorAll(".entries > li, :scope > table > tbody > tr")];
    const { bottom } = this.body.getBoundingClientRect();
    const shown = rows.filter((row, at) => at === 0 || row.getBoundingClientRect().bottom <= bottom + 1).length;
    for (const [at, row] of rows.entries()) row.classList.toggle("is-left-out", at >= shown);
    this.#shownCount.hidden = shown === rows.length;
    patch(this.#shownCount, shown < rows.length && t("live_part_of", { shown, count: rows.length }));
  }
}

export class Grid {
  element = h("div", "widgets");
  /** @type {Map<Api.LiveWidgetKind, Frame>} */
  frames = new Map();

  /** @param {() => void} redraw @param {LiveControls} [controls] */
  constructor(redraw, controls) {
    this.redraw = redraw;
    this.controls = controls;
  }

  /** @param {Api.LiveWidget[]} widgets @param {LiveScene} scene */
  show(widgets, scene) {
    this.#place(widgets);
    this.#holdStill();
    for (const frame of this.frames.values()) frame.show(scene);
  }

  /** @param {Api.LiveWidget[]} widgets */
  #place(widgets) {
    const focused = document.activeElement;
    for (const [kind, { element }] of this.frames) {
      if (widgets.some((widget) => widget.kind === kind)) continue;
      element.remove();
      this.frames.delete(kind);
    }
    for (const [at, { kind, width, height }] of widgets.entries()) {
      const frame = this.frames.get(kind) ?? new Frame(kind, this.redraw, this.controls);
      this.frames.set(kind, frame);
      Object.assign(frame.element.dataset, { width, height });
      if (this.element.children[at] !== frame.element)
        this.element.insertBefore(frame.element, this.element.children[at]);
    }
    if (focused !== document.activeElement) focus(focused);
  }

  /** While a list is held, the widgets before it keep their heights, so that it does not move either. */
  #holdStill() {
    const frames = [...this.frames.values()];
    const top = frames.find(({ steady }) => steady.isHeld)?.element.offsetTop ?? 0;
    for (const { element } of frames) {
      if (!top || element.offsetTop >= top) element.style.height = "";
      else element.style.height ||= `${element.getBoundingClientRect().height}px`;
    }
  }

  /** For a screen that nobody scrolls: after `show`, hides the rows that do not fit whole. */
  leaveOutCutRows() {
    for (const frame of this.frames.values()) frame.leaveOutCutRows();
  }

  /** Lets all lists take their true order, as after a new filter. */
  forget() {
    for (const { steady, element } of this.frames.values()) {
      steady.forget();
      element.style.height = "";
    }
  }

  /** @param {Api.LiveWidgetKind} kind */
  reveal(kind) {
    const frame = this.frames.get(kind);
    frame?.body.focus({ preventScroll: true });
    frame?.element.scrollIntoView({ block: "nearest" });
  }

  /** @param {(kind: Api.LiveWidgetKind) => Child} handlesOf */
  showHandles(handlesOf) {
    for (const [kind, { handles }] of this.frames) patch(handles, handlesOf(kind));
  }
}
