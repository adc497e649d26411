// The editor's frame: the bar, the graph, and the side panel with its tabs.

import { focus, h, patch } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { button, explain } from "../lib/ui.js";
import { call, url } from "../shell/session.js";
import { signButton } from "./controls.js";
import { findStep } from "./diagram/commands.js";
import { Graph } from "./diagram/graph.js";
import { outline } from "./diagram/outline.js";
import { keyBar, listenToKeys } from "./diagram/shortcuts.js";
import { Draft } from "./draft.js";
import { flowPanel } from "./flow-panel.js";
import { sign } from "./icons.js";
import { problemsPanel } from "./problems.js";
import { stepPanel } from "./step-panel.js";
import { casesPanel } from "./testing/cases.js";
import { chatPanel } from "./testing/chat.js";
import { showReplay } from "./testing/replay.js";
import { newCase } from "./testing/settings.js";
import { t } from "./texts.js";
import { showVersions } from "./versions/history.js";
import { publish } from "./versions/publish.js";

const TABS = {
  step: { keys: "Alt+S", panel: stepPanel },
  flow: { keys: "Alt+O", panel: flowPanel },
  test: { keys: "Alt+T", panel: chatPanel },
  saved_tests: { keys: "Alt+C", panel: casesPanel },
  problems: { keys: "Alt+P", panel: problemsPanel },
};
/** @typedef {keyof typeof TABS} Tab */

/** A flow with more steps opens with its outline. */
const STEPS_WITHOUT_OUTLINE = 25;

export class Editor {
  /** The test chat's conversation. @type {Api.FlowCase} */
  sample;
  /** Its run, while the test chat is open. @type {Api.FlowTrial | undefined} */
  trial;
  /** @type {Tab} */
  #tab = "step";
  /** @type {FlowPanel | undefined} */
  #panel;
  #bar = h("div", "editor-bar");
  #notice = h("div", { role: "alert" });
  #tabs = h("div", { class: "segments", role: "group", "aria-label": t("panel") });
  #content = h("div", { class: "panel", tabindex: -1 });
  #tools = h("div", "graph-tools");
  #outline = outline(this);

  /** @param {StoredFlow} stored @param {FlowNames} names @param {string[]} otherFlows their names */
  constructor(stored, names, otherFlows) {
    this.stored = stored;
    this.names = names;
    this.otherFlows = otherFlows;
    this.sample = newCase(stored.draft);
    this.draft = new Draft(stored);
    this.graph = new Graph(this);
    // A large graph would slow typing down. It follows with the save, after a pause.
    this.draft.onchange = (isTyping) => (isTyping ? this.#renderBar() : this.render());
    this.#outline.element.hidden = stored.draft.steps.length <= STEPS_WITHOUT_OUTLINE;
  }

  /** @param {HTMLElement} element @param {AbortSignal} signal */
  mount(element, signal) {
    const { draft, graph } = this;
    element.className = "flow-editor";
    element.append(
      this.#bar,
      this.#notice,
      h(
        "div",
        "bench",
        h("div", "canvas", this.#tools, h("div", "sheet", this.#outline.element, graph.element), keyBar()),
        h("aside", { "aria-label": t("panel") }, this.#tabs, this.#content),
      ),
    );
    listenToKeys(this, signal);
    addEventListener("beforeunload", (event) => draft.isSaved || event.preventDefault(), { signal });
    signal.addEventListener("abort", () => {
      this.#commitField();
      draft.save();
    });
    this.rebuild();
    graph.focus();
    draft.check();
  }

  /** A field that is still being edited gives its value when it is left. */
  #commitField() {
    if (this.#content.contains(document.activeElement)) this.#content.focus();
  }

  /** Makes the panel again, after a change that it has not made itself. */
  rebuild() {
    this.#commitField();
    this.trial = undefined;
    this.#panel = TABS[this.#tab].panel(this);
    this.#content.replaceChildren(this.#panel.element);
    this.#content.scrollTop = 0;
    this.render();
  }

  /** @param {Tab} tab */
  show(tab) {
    this.#tab = tab;
    this.rebuild();
    const first = this.#panel?.first?.();
    focus(first ?? this.#content);
    if (first instanceof HTMLInputElement) first.select();
  }

  leavePanel() {
    this.#commitField();
    this.graph.focus();
  }

  /** Selects a step, and moves the focus to it. @param {string} name */
  goTo(name) {
    this.#commitField();
    this.draft.selected = name;
    // Both have forms that the action before may have outdated.
    if (this.#tab === "step" || this.#tab === "flow") this.rebuild();
    else this.render();
    this.graph.focus();
  }

  /** Shows a step's settings. @param {string} name @param {{takesFocus: boolean}} options */
  open(name, { takesFocus }) {
    this.#tab = "step";
    this.goTo(name);
    if (takesFocus) this.show("step");
  }

  /** @param {"undo" | "redo"} direction */
  moveInHistory(direction) {
    const wasOnGraph = this.graph.element.contains(document.activeElement);
    this.#commitField();
    this.draft.moveInHistory(direction);
    this.rebuild();
    if (wasOnGraph) this.graph.focus();
    else this.graph.reveal(this.draft.selected);
  }

  /** For the calls that read the draft on the server. */
  async save() {
    const focused = document.activeElement;
    this.#commitField();
    focus(focused);
    await this.draft.save();
    if (this.draft.refusal) throw this.draft.refusal;
  }

  /** Reads the versions and the counts again. */
  async reload() {
    this.stored = await call("flows/get", { id: this.draft.id });
    this.render();
  }

  render() {
    this.graph.render();
    if (!this.#outline.element.hidden) this.#outline.render();
    this.#panel?.refresh?.();
    this.#renderBar();
    this.#renderTools();
    this.#renderTabs();
    patch(this.#notice, this.#saveError());
  }

  #renderBar() {
    const { flow, isSaved, refusal } = this.draft;
    const published = this.stored.versions.find((version) => version.is_published);
    patch(
      this.#bar,
      h("a", { class: "back", href: url("/flows"), "aria-label": t("all_flows"), title: t("all_flows") }, icon("back")),
      h("h1", "clip", flow.name),
      h("span", "tag", t("draft")),
      published && h("span", "tag good", t("published_number", published)),
      h("small", "grow saving", t(refusal ? "not_saved" : isSaved ? "saved" : "saving")),
      h(
        "div",
        "bar",
        button(t("versions"), () => showVersions(this)),
        button(t("replay"), () => showReplay(this)),
        button(t("publish"), () => publish(this), { look: "primary", keys: "Alt+U" }),
      ),
    );
  }

  #renderTools() {
    const { draft, graph } = this;
    const { element } = this.#outline;
    /** @param {"undo" | "redo"} direction @param {unknown[]} moments */
    const historyButton = (direction, moments) => {
      const control = signButton(t(direction), sign(direction), () => this.moveInHistory(direction));
      control.ariaDisabled = String(!moments.length);
      return control;
    };
    const toggleOutline = () => {
      element.hidden = !element.hidden;
      this.render();
    };
    patch(
      this.#tools,
      h(
        "button",
        { class: "outline-toggle", "aria-pressed": !element.hidden, onclick: toggleOutline },
        icon("bullets"),
        t("outline"),
      ),
      h("button", { onclick: () => findStep(this) }, sign("search"), t("find_step")),
      h("span", "grow"),
      historyButton("undo", draft.past),
      historyButton("redo", draft.future),
      signButton(t("zoom_out"), sign("zoom_out"), () => graph.zoom(-1)),
      signButton(t("zoom_in"), sign("zoom_in"), () => graph.zoom(1)),
    );
  }

  #renderTabs() {
    const { review } = this.draft;
    /** @type {Partial<Record<Tab, number>>} */
    const faults = {
      problems: review?.problems.length,
      saved_tests: review?.tests.cases.filter(({ mismatches }) => mismatches.length).length,
    };
    /** @param {Tab} tab */
    const tabButton = (tab) =>
      h(
        "button",
        {
          "aria-pressed": tab === this.#tab,
          "aria-keyshortcuts": TABS[tab].keys,
          title: `${t(tab)} (${TABS[tab].keys})`,
          onclick: () => this.show(tab),
        },
        t(tab),
        Boolean(faults[tab]) && h("b", "count", faults[tab]),
      );
    patch(this.#tabs, /** @type {Tab[]} */ (Object.keys(TABS)).map(tabButton));
  }

  #saveError() {
    const { draft } = this;
    if (!draft.refusal) return null;
    if (!draft.isInConflict) return h("p", "notice", t("not_saved_because", { cause: explain(draft.refusal) }));
    /** @param {"mine" | "theirs"} winner */
    const resolve = (winner) => async () => {
      await draft.resolve(winner);
      this.rebuild();
      this.graph.focus();
    };
    return h(
      "p",
      "notice",
      t("conflict"),
      button(t("take_theirs"), resolve("theirs")),
      button(t("keep_mine"), resolve("mine")),
    );
  }
}
