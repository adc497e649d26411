// The widgets in their frames.

import { focus, h, patch } from "../lib/dom.js";
import { t } from "../lib/text.js";
import { StableRowOrder } from "./stable-row-order.js";
import { closeGaps } from "./state/widths.js";
import { WIDGETS } from "./widgets/index.js";

/** With more agents and queues than this, a widget that is out of view is drawn less often. */
const SMALL_CENTRE_MAX = 100;
const OUT_OF_VIEW_MS = 10_000;

class Frame {
  #isInView = true;
  #dueAt = 0;
  #draw;
  /** For the controls that arrange it. */
  handles = h("div", "handles");

  /** @param {Api.LiveWidgetKind} kind @param {() => void} redraw @param {LiveControls} controls */
  constructor(kind, redraw, controls) {
    const { make, isTile, waitsForContent = false } = WIDGETS[kind];
    const title = t(`live_widget.${kind}`);
    const tools = h("div", "tools");
    this.body = h("div", { class: "content", tabindex: isTile ? null : 0 });
    this.steady = new StableRowOrder(this.body, redraw);
    this.element = h(
      "section",
      { class: `card widget${isTile ? " is-tile" : ""}`, "data-kind": kind, "aria-label": title },
      this.handles,
      h("header", {}, h("h2", {}, title), tools),
      this.body,
    );
    this.isEmpty = waitsForContent;
    this.element.hidden = waitsForContent;
    const appear = () => {
      this.isEmpty = false;
    };
    this.#draw = make({ tools, body: this.body, steady: this.steady, controls, redraw, appear });
    new IntersectionObserver((entries) => {
      const wasInView = this.#isInView;
      this.#isInView = Boolean(entries.at(-1)?.isIntersecting);
      if (this.#isInView && !wasInView) redraw();
    }).observe(this.element);
  }

  /** @param {LiveState} liveState */
  show(liveState) {
    const isLarge = liveState.agents.length + liveState.queues.length > SMALL_CENTRE_MAX;
    if (isLarge && !this.#isInView && !this.element.hidden && performance.now() < this.#dueAt) return;
    this.#dueAt = performance.now() + OUT_OF_VIEW_MS;
    this.#draw(liveState);
  }
}

export class Grid {
  element = h("div", "widgets");
  /** Names the widgets that are hidden because they are empty. */
  footnote = h("small");
  /** @type {Map<Api.LiveWidgetKind, Frame>} */
  frames = new Map();

  /** @param {() => void} redraw @param {LiveControls} controls */
  constructor(redraw, controls) {
    this.redraw = redraw;
    this.controls = controls;
  }

  /** @param {Api.LiveWidget[]} widgets @param {LiveState} liveState @param {boolean} showsEmpty */
  show(widgets, liveState, showsEmpty) {
    this.#place(widgets);
    this.#hideEmpty(widgets, showsEmpty);
    this.#holdStill();
    for (const frame of this.frames.values()) frame.show(liveState);
    // Some may just have got their first content.
    this.#hideEmpty(widgets, showsEmpty);
  }

  /** No widget appears above a list that is held. @param {Api.LiveWidget[]} widgets @param {boolean} showsEmpty */
  #hideEmpty(widgets, showsEmpty) {
    const heldAt = widgets.findLastIndex(({ kind }) => this.frames.get(kind)?.steady.isHeld);
    const hidden = widgets.filter(({ kind }, at) => {
      const frame = this.frames.get(kind);
      return !showsEmpty && (at < heldAt ? frame?.element.hidden : frame?.isEmpty);
    });
    const shown = closeGaps(widgets, (widget) => hidden.includes(widget));
    for (const [kind, { element }] of this.frames) {
      const widget = shown.find((one) => one.kind === kind);
      element.hidden = !widget;
      if (widget) Object.assign(element.dataset, { width: widget.width, height: widget.height });
    }
    const names = hidden.map(({ kind }) => t(`live_widget.${kind}`)).join(", ");
    patch(this.footnote, names && t("live_hidden_widgets", { names }));
  }

  /** @param {Api.LiveWidget[]} widgets */
  #place(widgets) {
    const focused = document.activeElement;
    for (const [kind, { element }] of this.frames) {
      if (widgets.some((widget) => widget.kind === kind)) continue;
      element.remove();
      this.frames.delete(kind);
    }
    for (const [at, { kind }] of widgets.entries()) {
      const frame = this.frames.get(kind) ?? new Frame(kind, this.redraw, this.controls);
      this.frames.set(kind, frame);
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
      if (!top || element.hidden || element.offsetTop >= top) element.style.height = "";
      else element.style.height ||= `${element.getBoundingClientRect().height}px`;
    }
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
