// The graph on the screen: steps, exits with their counts, lines, and the run of the test chat.

import { focus, h, patch } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { number } from "../../lib/text.js";
import { once } from "../../lib/ui.js";
import { sign, svg } from "../icons.js";
import { colourClass, exitsOf, iconOf, kindOf, mainExit, summaryOf } from "../kinds.js";
import { nextOf, stepOf } from "../model.js";
import { problemText } from "../problems.js";
import { t } from "../texts.js";
import { chooseTarget } from "./commands.js";
import { layOut } from "./layout.js";

/** @typedef {import("./layout.js").Box} Box */
/** @typedef {import("./layout.js").Row} Row */

const ZOOMS = [0.25, 0.4, 0.55, 0.7, 0.85, 1, 1.25];
/** Pixels between a step that is scrolled to and the edge. */
const MARGIN = 24;

/** The step of this flow at which a test run stands; in a sub-flow, the step that has called it. @param {Flow} flow @param {Api.FlowTrial} trial */
export function currentStep(flow, { place, path }) {
  if (!place.flow) return place.step;
  const last = path.findLast((passage) => !passage.flow);
  const step = last && stepOf(flow, last.step);
  return step ? nextOf(step, last.exit) : flow.start;
}

/** @param {Record<string, unknown>} classes each with whether it applies */
const looks = (classes) =>
  Object.keys(classes)
    .filter((name) => classes[name])
    .join(" ");

/**
 * The scrolling along one axis that shows a step: the least for a near one, and to the middle for a far one.
 * @param {number} start @param {number} size @param {number} room
 */
function shift(start, size, room) {
  const margin = Math.max(0, Math.min(MARGIN, (room - size) / 2));
  if (start + size < 0 || start > room) return start - Math.max(0, (room - size) / 2);
  return Math.min(start - margin, Math.max(0, start + size + margin - room));
}

export class Graph {
  /** @type {Box[]} */
  boxes = [];
  #editor;
  #zoom = 1;
  #board = h("div", "board");
  element = h("section", { class: "graph", "aria-label": t("graph"), tabindex: -1 }, this.#board);

  /** @param {FlowEditor} editor */
  constructor(editor) {
    this.#editor = editor;
  }

  /** @param {string} step @param {string} exit */
  #count(step, exit) {
    return this.#editor.stored.counts.find((one) => one.step === step && one.exit === exit)?.count ?? 0;
  }

  /** Whether the test chat has taken an exit, or any of a step. @param {string} step @param {string} [exit] */
  #isTried(step, exit) {
    const path = this.#editor.trial?.path ?? [];
    return path.some((one) => !one.flow && one.step === step && (exit === undefined || one.exit === exit));
  }

  /** @param {string} step @param {string} exit */
  #counter(step, exit) {
    const count = this.#count(step, exit);
    return count > 0 && h("span", { class: "runs", title: t("runs_hint") }, number(count));
  }

  /** @param {string} name @param {string} text @param {string} look */
  #jump(name, text, look) {
    const onclick = () => this.#editor.goTo(name);
    return h("button", { class: look, tabindex: -1, title: text, onclick }, sign("jump"), h("span", "clip", text));
  }

  /** @param {Box} box @param {Row} row */
  #exit({ step }, row) {
    const { flow, selected } = this.#editor.draft;
    const leadsOn = Boolean(row.target && stepOf(flow, row.target));
    const isOpen = !leadsOn && (row.isRequired || Boolean(row.target));
    const onclick = once(() => chooseTarget(this.#editor, { step: step.name, exit: row.name }));
    return h(
      "div",
      looks({ exit: true, open: isOpen, tried: this.#isTried(step.name, row.name) }),
      h(
        "button",
        { class: "label", tabindex: -1, title: t("change_exit", row), onclick },
        h("span", "clip", row.label),
        this.#counter(step.name, row.name),
        !isOpen && !leadsOn && row.isOwn && h("span", "todo muted", t("as_answered")),
        isOpen && h("span", "todo", icon("plus"), t("connect")),
      ),
      leadsOn && !row.line && this.#jump(row.target, row.target, looks({ leap: true, near: row.target === selected })),
    );
  }

  /** @param {Box} box @param {string} present */
  #step(box, present) {
    const { step, parent } = box;
    const { flow, selected, review } = this.#editor.draft;
    const problems = review?.problems.filter((problem) => problem.step === step.name) ?? [];
    const isSelected = step.name === selected;
    const summary = summaryOf(step, flow);
    const spoken = [
      kindOf(step),
      summary,
      ...box.rows.map(({ label, target }) => `${label}: ${target || t("not_connected")}`),
      ...problems.map((problem) => problemText(problem, flow)),
    ];
    const look = looks({
      [`step ${colourClass(step)}`]: true,
      selected: isSelected,
      faulty: problems.length,
      tried: this.#isTried(step.name),
      present: step.name === present,
    });
    return h(
      "div",
      { class: look, key: step.name },
      parent &&
        !parent.row.line &&
        this.#jump(parent.box.step.name, `${parent.box.step.name} · ${parent.row.label}`, "origin"),
      h(
        "button",
        {
          class: "face",
          key: "face",
          "data-item": true,
          tabindex: isSelected ? 0 : -1,
          "aria-current": isSelected ? "step" : null,
          title: spoken.filter(Boolean).join("\n"),
          onclick: (event) => this.#editor.open(step.name, { takesFocus: event.detail === 0 }),
        },
        h(
          "span",
          "bar",
          iconOf(step),
          h("strong", "clip grow", step.name),
          this.#counter(step.name, ""),
          problems.length > 0 && h("span", "faults", icon("warning"), problems.length),
        ),
        h("small", {}, summary || kindOf(step)),
      ),
      box.rows.map((row) => this.#exit(box, row)),
    );
  }

  #start() {
    const { flow } = this.#editor.draft;
    const onclick = once(() => chooseTarget(this.#editor, null));
    if (stepOf(flow, flow.start)) return h("button", { class: "start", tabindex: -1, onclick }, t("start"));
    return h("button", { class: "start primary", onclick }, icon("plus"), t("first_step"));
  }

  render() {
    const { draft, trial } = this.#editor;
    const { boxes, width, height } = layOut(draft.flow, {
      exitsOf,
      mainExit,
      isTaken: (step, exit) => this.#count(step, exit) > 0 || this.#isTried(step, exit),
    });
    const present = trial ? currentStep(draft.flow, trial) : "";
    const lines = boxes.flatMap(({ step, rows }) =>
      rows
        .filter(({ line }) => line)
        .map(({ name, line }) => svg("path", { d: line, class: looks({ tried: this.#isTried(step.name, name) }) })),
    );
    this.boxes = boxes;
    patch(
      this.#board,
      svg("svg", { class: "lines", "aria-hidden": "true" }, lines),
      this.#start(),
      boxes.map((box) => this.#step(box, present)),
    );
    // The page's policy forbids style attributes, which `patch` would copy.
    Object.assign(this.#board.style, { width: `${width}px`, height: `${height}px` });
    for (const [at, { style }] of this.#cards().entries())
      Object.assign(style, { left: `${boxes[at].x}px`, top: `${boxes[at].y}px` });
  }

  #cards() {
    return [.../** @type {NodeListOf<HTMLElement>} */ (this.#board.querySelectorAll(".step"))];
  }

  /** Scrolls to a step, unless it is in sight. @param {string} name */
  reveal(name) {
    const card = this.#cards()[this.boxes.findIndex(({ step }) => step.name === name)];
    if (!card) return;
    const box = card.getBoundingClientRect();
    const frame = this.element.getBoundingClientRect();
    // `scrollIntoView` would also scroll a narrow window away from the test chat.
    this.element.scrollBy(
      shift(box.left - frame.left, box.width, frame.width),
      shift(box.top - frame.top, box.height, frame.height),
    );
  }

  focus() {
    this.reveal(this.#editor.draft.selected);
    focus(this.#board.querySelector(".selected .face") ?? this.#board.querySelector(".start"));
  }

  /** @param {1 | -1} direction */
  zoom(direction) {
    this.#zoom = ZOOMS[ZOOMS.indexOf(this.#zoom) + direction] ?? this.#zoom;
    this.#board.style.setProperty("zoom", String(this.#zoom));
    this.#board.classList.toggle("far", this.#zoom < 0.6);
    this.reveal(this.#editor.draft.selected);
  }
}
