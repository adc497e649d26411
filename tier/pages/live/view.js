// The live view: a supervisor's widgets under one filter.

import { showConversation } from "../history/conversation.js";
import { h, patch } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { addStyles } from "../lib/styles.js";
import { addTexts, t } from "../lib/text.js";
import { button } from "../lib/ui.js";
import { has, hasAny } from "../shell/rights.js";
import { call, directory, navigate, now, on } from "../shell/session.js";
import { AgentDetails } from "./agents/details.js";
import { address, chosenFilter, filterBar, filterCount } from "./filter.js";
import { Grid } from "./grid.js";
import { LayoutEditor } from "./layout-editor.js";
import { BROWSER_ZONE, StaffFeed } from "./staff-feed.js";
import { delayTags, staleNotice } from "./stale-notice.js";
import { periodOf } from "./state/filtering.js";
import { liveStateOf } from "./state/live-state.js";
import { showThresholds } from "./thresholds.js";
import { isUsable, usableLayout } from "./usable-widgets.js";
import { managesLinks, showLinks } from "./wallboard/links.js";
import { openWallboard, showWallboard } from "./wallboard/signed-in.js";
import { BacklogReader, caseWarnings } from "./widgets/backlog.js";

await Promise.all([addTexts("live"), addStyles("screens"), addStyles("live"), addStyles("live/agents")]);

/** The list's page and the screen's scrolling under one address. They stay while a conversation is read. */
let place = { query: "", after: /** @type {Page["next"]} */ (null), scrollTop: 0 };

const openLinks = () => navigate(address("/live/links"));
const openPlan = () => navigate(address("/live/plan"));
const hasPlan = () =>
  (directory.has_forecast || directory.has_published_week) && hasAny("planning.view", "planning.manage");

/** A filter that is about conversations shows them, also where the layout has no list. @param {Api.LiveLayout} layout */
function shownWidgets({ widgets }) {
  const { agent, search, tag, waiting } = chosenFilter();
  const lacksList = (agent || search || tag || waiting) && !widgets.some(({ kind }) => kind === "conversations");
  return lacksList && isUsable("conversations")
    ? widgets.concat({ kind: "conversations", width: "full", height: "medium" })
    : widgets;
}

/** @param {HTMLElement} element @param {AbortSignal} signal */
async function showBoard(element, signal) {
  let layout = usableLayout(await call("live/layout"));
  if (signal.aborted) return;
  if (place.query !== location.search) place = { query: location.search, after: null, scrollTop: 0 };
  let stored = layout;
  let saving = Promise.resolve();
  /** The tag of the subscription whose rows are shown. */
  let answered = 0;
  let showsFilters = false;

  /** @type {LiveControls} */
  const controls = {
    choose(parts) {
      history.replaceState(null, "", address("/live", parts));
      controls.turn(null);
    },
    list(parts) {
      controls.choose(parts);
      grid.reveal("conversations");
    },
    turn(after) {
      place = { ...place, query: location.search, after };
      wish();
    },
    isTurned: () => Boolean(place.after),
    canList: has("conversations.view"),
    backlog: new BacklogReader(),
    showAgent: (id, anchor) => details.open(id, anchor),
    async openThresholds(queue) {
      // That page saves the whole layout too, so it must not overtake a change of the widgets.
      await saving;
      if (!signal.aborted) navigate(address(queue ? `/live/thresholds/${queue}` : "/live/thresholds"));
    },
    save,
  };
  const details = new AgentDetails(controls, signal);
  const heading = h("div", "bar heading");
  const alert = h("div", { role: "alert" });
  const skeleton = h("div", "loads");
  const filters = filterBar(controls.choose, signal);
  const grid = new Grid(draw, controls);
  const arranger = new LayoutEditor(grid, () => layout, controls);
  const feed = new StaffFeed(() => document.hidden || draw(), signal);

  function wish() {
    const filter = chosenFilter();
    const { period: _, waiting, ...conditions } = filter;
    const hasList = shownWidgets(layout).some(({ kind }) => kind === "conversations");
    const list = hasList ? { ...conditions, waiting: Boolean(waiting), after: place.after } : null;
    feed.wish({ period: periodOf(filter), list });
    grid.forget();
    draw();
  }

  /** A change shows immediately, and saves run one at a time. A rejected change is undone. @param {Sparse<Api.LiveLayout>} wanted */
  function save(wanted) {
    const shown = { ...layout, widgets: wanted.widgets ?? layout.widgets };
    layout = shown;
    wish();
    const turn = saving.then(async () => {
      try {
        stored = usableLayout(await call("live/save-layout", wanted));
      } finally {
        if (layout === shown) {
          layout = stored;
          wish();
        }
      }
    });
    saving = turn.catch(() => {});
    return turn;
  }

  function toggleFilters() {
    showsFilters = !showsFilters;
    draw();
  }

  /** @param {LiveFilter} filter */
  function showHeading(filter) {
    const count = filterCount(filter);
    const toggle = {
      type: "button",
      class: "brief filter-toggle",
      "aria-expanded": showsFilters,
      onclick: toggleFilters,
    };
    patch(
      heading,
      h("h1", "grow", t("live")),
      h("div", "tags", caseWarnings(controls.backlog, filter, controls.canList), delayTags(feed.picture?.status)),
      h("button", toggle, icon("filter"), h("span", {}, t("live_filter")), count > 0 && h("b", "count", count)),
      !arranger.isOn && hasPlan() && button(t("live_plan"), openPlan, { icon: "calendar", look: "brief" }),
      !arranger.isOn && button(t("live_wallboard"), openWallboard, { icon: "live", look: "brief" }),
      !arranger.isOn && managesLinks() && button(t("live_links"), openLinks, { icon: "link", look: "brief" }),
      arranger.buttons(),
    );
  }

  function draw() {
    const { picture } = feed;
    const filter = chosenFilter();
    showHeading(filter);
    patch(alert, staleNotice(feed));
    filters.show(filter, picture?.agents.get(filter.agent)?.name);
    element.classList.toggle("shows-filters", showsFilters);
    element.classList.toggle("is-stale", feed.isStale);
    if (!picture || signal.aborted) return;
    skeleton.remove();
    if (isUsable("backlog")) controls.backlog.readIfDue(draw);
    if (answered !== feed.answered) grid.forget();
    const { teams, statuses } = directory;
    const liveState = liveStateOf({ picture, filter, layout, teams, statuses, now: now(), zone: BROWSER_ZONE });
    grid.show(shownWidgets(layout), liveState, arranger.isOn);
    details.show(liveState);
    grid.showHandles((kind) => arranger.handles(kind));
    if (!answered) element.scrollTop = place.scrollTop;
    answered = feed.answered;
  }

  element.classList.add("live");
  element.append(heading, filters.element, alert, skeleton, grid.element, grid.footnote, arranger.status);
  signal.addEventListener("abort", () => {
    place.scrollTop = element.scrollTop;
  });
  // Waiting times keep growing between updates.
  on(["second"], () => feed.silenceMs > 1000 && draw(), signal);
  wish();
}

/** @param {HTMLElement} element @param {string | undefined} agent @param {AbortSignal} signal */
async function showPlan(element, agent, signal) {
  if (agent) {
    const { showAgentDay } = await import("../planning/adherence/agent-day.js");
    return showAgentDay(element, agent, address("/live/plan"), signal);
  }
  const { showToday } = await import("../planning/adherence/today.js");
  return showToday(element, address("/live"), signal);
}

/** @type {View} */
export function view(element, [id, subject], signal) {
  if (id === "plan") return showPlan(element, subject, signal);
  if (id === "wall") return showWallboard(element, signal);
  if (id === "links") return showLinks(element);
  if (id === "thresholds") return showThresholds(element, subject);
  return id ? showConversation(element, id, { back: address("/live") }, signal) : showBoard(element, signal);
}
