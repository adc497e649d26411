// The wallboard: key figures and problems that stay, beside pages that take turns. It needs no session.

import { h, patch } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { addStyles } from "../../lib/styles.js";
import { locale, span, t } from "../../lib/text.js";
import { LOOKS } from "../alert-levels.js";
import { problemContent } from "../problem-labels.js";
import { delayTags, staleNotice } from "../stale-notice.js";
import { liveStateOf } from "../state/live-state.js";
import { problemsOf } from "../state/problems.js";
import { remPx } from "../widget-parts.js";
import { places, service, unanswered, waiting } from "../widgets/tiles.js";
import { Rotation } from "./rotation.js";

await Promise.all([addStyles("live/agents"), addStyles("live/wallboard")]);

const TICK_MS = 1000;
const TICKS_PER_PAGE = 10;
/** In rem, as in wallboard.css. */
const PROBLEM_HEIGHT = 4.3;
/** The text size for which charts are drawn. */
const CHART_REM_PX = 14;
const TILES = { waiting, service_level: service, places, unanswered };

/** @param {string} look @param {string} title */
function panel(look, title) {
  const heading = h("h2", {}, title);
  const tools = h("div", "tools");
  const body = h("div", "content");
  const header = h("header", {}, heading, tools);
  const element = h("section", { class: `card widget ${look}`, "aria-label": title }, header, body);
  return { element, heading, tools, body };
}

/** @param {HTMLElement} element @returns {WallboardRoom} */
function roomIn(element) {
  const { width, height } = element.getBoundingClientRect();
  return { width: width / remPx(), height: height / remPx() };
}

/** A browser releases the lock whenever the page is hidden. Some refuse it, and then the device's settings apply. @param {AbortSignal} signal */
function keepScreenOn(signal) {
  /** @type {WakeLockSentinel | undefined} */
  let lock;
  async function request() {
    lock = await navigator.wakeLock?.request("screen").catch(() => undefined);
  }
  document.addEventListener("visibilitychange", request, { signal });
  signal.addEventListener("abort", () => lock?.release());
  request();
}

export class Wallboard {
  #heading = h("div", "bar");
  #alert = h("div", { role: "alert" });
  #skeleton = h("div", "loads");
  #tiles = Object.entries(TILES).map(([kind, make]) => {
    const frame = panel("is-tile", t(`live_widget.${/** @type {keyof typeof TILES} */ (kind)}`));
    return { kind, element: frame.element, show: make(frame) };
  });
  #problems = panel("wallboard-problems", t("live_widget.attention"));
  #pages = panel("wallboard-pages", t("live_wallboard"));
  #panels = h("div", { class: "wallboard-panels", hidden: true });
  #rotation = new Rotation();
  #ticks = 0;
  #isPaused = false;

  /**
   * @param {HTMLElement} element @param {import("../snapshot-feed.js").Feed} feed
   * @param {() => WallboardSettings | undefined} settings @param {WallboardSection[]} sections @param {AbortSignal} signal
   */
  constructor(element, feed, settings, sections, signal) {
    this.element = element;
    this.feed = feed;
    this.settings = settings;
    this.sections = sections;
    const tiles = this.#tiles.map((tile) => tile.element);
    const lists = h("div", "wallboard-lists", this.#problems.element, this.#pages.element);
    this.#panels.append(h("div", "wallboard-tiles", tiles), lists);
    element.className = "wallboard";
    element.replaceChildren(this.#heading, this.#alert, this.#skeleton, this.#panels);

    const timer = setInterval(() => this.#tick(), TICK_MS);
    signal.addEventListener("abort", () => clearInterval(timer));
    addEventListener("keydown", ({ key }) => this.#press(key), { signal });
    addEventListener("resize", () => this.draw(), { signal });
    keepScreenOn(signal);
    this.draw();
  }

  #tick() {
    if (!this.#isPaused && ++this.#ticks >= TICKS_PER_PAGE) this.#turn();
    else if (this.feed.silenceMs > TICK_MS) this.draw();
  }

  #turn() {
    this.#ticks = 0;
    this.#rotation.advance();
    this.draw();
  }

  /** A remote control has arrows and Enter. @param {string} key */
  #press(key) {
    if (key === "ArrowRight") this.#turn();
    if (key !== " " && key !== "Enter") return;
    this.#isPaused = !this.#isPaused;
    this.draw();
  }

  draw() {
    const { picture, isStale, silenceMs } = this.feed;
    const settings = this.settings();
    const age = isStale && picture && t("live_wallboard_stale", { time: span(silenceMs) });
    patch(this.#alert, age ? h("p", "notice", icon("warning"), age) : staleNotice(this.feed));
    this.element.classList.toggle("is-stale", isStale);
    if (!picture || !settings) return patch(this.#heading, h("h1", {}, t("live_wallboard")));

    // A television's own clock may be wrong. Stale waits stop growing, since those customers may have been answered.
    const now = picture.status.at + silenceMs;
    const liveState = liveStateOf({ ...settings, picture, now: isStale ? picture.status.at : now });
    if (settings.onlyTeams?.length)
      liveState.agents = liveState.agents.filter(({ team }) => settings.onlyTeams?.includes(team));
    patch(
      this.#heading,
      h("h1", "grow clip", settings.title),
      delayTags(picture.status),
      h("small", {}, this.#isPaused ? t("live_rotation_paused") : settings.hint),
      h("time", {}, new Date(now).toLocaleTimeString(locale, { timeStyle: "short", timeZone: settings.zone })),
    );
    this.#skeleton.remove();
    this.#panels.hidden = false;
    this.#panels.style.setProperty("--chart-scale", String(remPx() / CHART_REM_PX));
    this.#showTiles(liveState);
    this.#showProblems(liveState);
    this.#showPage(liveState);
  }

  /** @param {LiveState} liveState */
  #showTiles(liveState) {
    for (const { kind, element, show } of this.#tiles) {
      const place = liveState.layout.widgets.findIndex((widget) => widget.kind === kind);
      element.hidden = place < 0 || !liveState.queues.length;
      element.style.order = String(place);
      show(liveState);
    }
  }

  /** The worst stay in view all the time. @param {LiveState} liveState */
  #showProblems(liveState) {
    const { element, tools, body } = this.#problems;
    const problems = problemsOf(liveState).filter((problem) => !("agent" in problem) || problem.agent.name);
    element.hidden = !problems.length;
    const shown = problems.slice(0, Math.max(1, Math.floor(roomIn(body).height / PROBLEM_HEIGHT)));
    const items = shown.map((one) => h("li", LOOKS[one.level], h("div", {}, problemContent(one, liveState.now))));
    patch(tools, shown.length < problems.length && t("live_part_of", { shown: shown.length, count: problems.length }));
    patch(body, h("ul", "live-problems", items));
  }

  /** @param {LiveState} liveState */
  #showPage(liveState) {
    const { element, heading, body } = this.#pages;
    element.hidden = false;
    const room = roomIn(body);
    const sections = this.sections.filter(({ kinds }) =>
      liveState.layout.widgets.some(({ kind }) => kinds.includes(kind)),
    );
    const pages = sections.map((section) => section.pages(liveState, room));
    const current = this.#rotation.current(pages.map(({ length }) => length));
    element.hidden = !current;
    if (!current) return;
    const own = pages[current.section];
    const title = t(sections[current.section].title);
    const position = t("live_page_of", { page: current.page + 1, count: own.length });
    element.ariaLabel = title;
    patch(heading, title, " ", own.length > 1 && h("small", {}, position));
    own[current.page](this.#pages);
  }
}
