// The controls that add, remove, order and size widgets.

import { openMenu } from "../desk/actions/menu.js";
import { ask } from "../lib/dialog.js";
import { focus, h } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { t, word } from "../lib/text.js";
import { attempt, button, iconButton } from "../lib/ui.js";
import { isUsable } from "./usable-widgets.js";
import { WIDGETS } from "./widgets/index.js";

const SIZES = { width: ["quarter", "half", "three_quarters", "full"], height: ["short", "medium", "tall"] };
const KINDS = /** @type {Api.LiveWidgetKind[]} */ (Object.keys(WIDGETS)).filter(isUsable);

/** @param {Api.LiveWidgetKind} kind */
const titleOf = (kind) => t(`live_widget.${kind}`);

export class LayoutEditor {
  isOn = false;
  /** Tells a screen reader of each change. */
  status = h("p", { class: "unseen", role: "status" });
  /** @type {Api.LiveWidgetKind | undefined} */
  #dragged;

  /** @param {import("./grid.js").Grid} grid @param {() => Api.LiveLayout} layout @param {LiveControls} controls */
  constructor(grid, layout, controls) {
    this.grid = grid;
    this.layout = layout;
    this.controls = controls;
    grid.element.ondragover = (event) => this.#dragged && event.preventDefault();
    // A browser sends only `dragenter` for the first move onto an element, and a drop may follow at once.
    grid.element.ondragenter = grid.element.ondragover;
    grid.element.ondrop = ({ target }) => {
      const kind = /** @type {Element} */ (target).closest(".widget")?.getAttribute("data-kind");
      const at = layout().widgets.findIndex((widget) => widget.kind === kind);
      attempt(() => this.#dragged && this.#move(this.#dragged, at));
    };
  }

  /** @param {Api.LiveWidget[]} widgets */
  #save(widgets) {
    return this.controls.save({ ...this.layout(), widgets });
  }

  /** @param {Api.LiveWidgetKind} kind @param {number} to */
  #move(kind, to) {
    const { widgets } = this.layout();
    const from = widgets.findIndex((widget) => widget.kind === kind);
    if (!widgets[to]) return;
    this.status.textContent = t("live_moved", { name: titleOf(kind), place: to + 1, count: widgets.length });
    const saving = this.#save(widgets.toSpliced(from, 1).toSpliced(to, 0, widgets[from]));
    this.grid.frames.get(kind)?.handles.scrollIntoView({ block: "nearest" });
    return saving;
  }

  /** @param {Api.LiveWidgetKind} kind */
  #remove(kind) {
    this.status.textContent = t("live_removed", { name: titleOf(kind) });
    const saving = this.#save(this.layout().widgets.filter((widget) => widget.kind !== kind));
    focus(document.querySelector("[data-adds-widget]"));
    return saving;
  }

  /** @param {Api.LiveWidgetKind} kind */
  #add(kind) {
    const saving = this.#save([...this.layout().widgets, { kind, width: WIDGETS[kind].width, height: "medium" }]);
    focus(this.grid.frames.get(kind)?.handles.querySelector("button"));
    return saving;
  }

  /** @param {Api.LiveWidget} widget @param {keyof typeof SIZES} side */
  #sizeSelect(widget, side) {
    /** @param {Event} event */
    const onchange = ({ target }) => {
      const sized = { ...widget, [side]: /** @type {HTMLSelectElement} */ (target).value };
      attempt(() => this.#save(this.layout().widgets.map((one) => (one.kind === widget.kind ? sized : one))));
    };
    const options = SIZES[side].map((value) => h("option", { value }, word("live_size", value)));
    return h("select", { "aria-label": t(`live_${side}`), value: widget[side], onchange }, options);
  }

  /** @param {Api.LiveWidgetKind} kind */
  handles(kind) {
    const { widgets } = this.layout();
    const at = widgets.findIndex((widget) => widget.kind === kind);
    if (!this.isOn || at < 0) return null;
    const grip = {
      class: "grip",
      draggable: "true",
      title: t("live_drag"),
      ondragstart: (/** @type {DragEvent} */ { dataTransfer }) => {
        dataTransfer?.setData("application/x-widget", kind);
        this.#dragged = kind;
      },
      ondragend: () => {
        this.#dragged = undefined;
      },
    };
    /** Each press counts, also while the last is being saved. @param {"back" | "next"} sign @param {TextKey} label @param {number} to */
    const mover = (sign, label, to) => {
      const onclick = () => attempt(() => this.#move(kind, to));
      return h(
        "button",
        { type: "button", class: "icon", title: t(label), onclick },
        icon(sign),
        h("span", {}, t(label)),
      );
    };
    return [
      h("span", grip),
      mover("back", "live_earlier", at - 1),
      mover("next", "live_later", at + 1),
      this.#sizeSelect(widgets[at], "width"),
      !WIDGETS[kind].isTile && this.#sizeSelect(widgets[at], "height"),
      iconButton("bin", t("remove"), () => this.#remove(kind)),
    ];
  }

  /** @param {boolean} isOn */
  #turn(isOn) {
    this.isOn = isOn;
    this.grid.redraw();
  }

  #showMissing() {
    const missing = KINDS.filter((kind) => !this.layout().widgets.some((widget) => widget.kind === kind));
    openMenu(
      document.querySelector("[data-adds-widget]") ?? this.status,
      missing.map((kind) => ({ label: titleOf(kind), icon: "plus", act: () => this.#add(kind) })),
    );
  }

  #askReset() {
    const { widgets: _, ...thresholds } = this.layout();
    const action = () => this.controls.save(thresholds);
    return ask(t("live_reset"), { text: t("live_reset_text"), verb: t("live_reset"), action });
  }

  /** Those of the screen's heading. */
  buttons() {
    const adding = button(t("live_add_widget"), () => this.#showMissing(), { icon: "plus" });
    adding.ariaHasPopup = "menu";
    adding.dataset.addsWidget = "";
    adding.disabled = this.layout().widgets.length === KINDS.length;
    const onclick = () => this.#turn(!this.isOn);
    const thresholds = () => this.controls.openThresholds();
    return [
      this.isOn
        ? [adding, button(t("live_reset"), () => this.#askReset())]
        : button(t("live_thresholds"), thresholds, { icon: "flag", look: "brief" }),
      h(
        "button",
        { type: "button", key: "arrange", class: this.isOn ? "primary" : "brief", onclick },
        icon(this.isOn ? "check" : "edit"),
        h("span", {}, t(this.isOn ? "live_done" : "live_arrange")),
      ),
    ];
  }
}
