// The frame of the staff's screens: navigation, status, notices and shortcuts.

import { ADMIN_RIGHTS, SECTION_RIGHTS } from "../admin/section-rights.js";
import { view as deskView } from "../desk/view.js";
import { h, isApple, patch } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { inBrowser } from "../lib/storage.js";
import { t, word } from "../lib/text.js";
import { attempt, button, empty, explain, iconButton, once } from "../lib/ui.js";
import { arrivals } from "./alerts.js";
import { notices } from "./failure-banners.js";
import { helpUrl } from "./help.js";
import { avatar, countBadge, presenceSelect } from "./labels.js";
import { offers } from "./offers.js";
import { reloadWhenOutdated } from "./reload-on-upgrade.js";
import { has, hasAny, readsContacts, readsConversations } from "./rights.js";
import {
  claimDesk,
  command,
  desk,
  directory,
  emit,
  line,
  mentions,
  navigate,
  on,
  QUIET,
  url,
  waitingReviews,
} from "./session.js";
import { maySound, play, startAudioAtGestures } from "./sounds.js";
import { statusTimer } from "./status-timer.js";
import { storeOutage } from "./store-outage.js";
import { sessionWarning } from "./time-limits.js";

const addScreenParts = () => import("./load-screen-assets.js");
const addAdminParts = () => import("../admin/load-assets.js");

const usesQuality = () =>
  directory.has_scorecards &&
  (hasAny("quality.review", "quality.decide_appeals", "quality.manage") ||
    (has("desk.use") && Boolean(directory.agent)));

/** @type {View} */
function noDesk(element) {
  element.append(h("h1", "unseen", t("desk")), empty("person", t("no_desk_yet"), h("p", {}, t("no_desk_yet_text"))));
}

/** @type {View} */
function noRights(element) {
  const signOut = button(t("sign_out"), async () => (await import("./account.js")).signOut());
  const title = t("no_rights");
  element.className = "stage";
  element.append(h("h1", "unseen", title), empty("person", title, h("p", {}, t("no_rights_text")), signOut));
}

/**
 * @typedef {object} Screen
 * @property {string} name the first step of its address
 * @property {TextKey} title
 * @property {import("../lib/icons.js").Icon} sign
 * @property {TextKey} [group] the tab that it shares with others, if the user has many screens
 * @property {() => boolean} isAllowed
 * @property {() => Promise<{view: View}>} load
 */

/** @type {Screen[]} */
const SCREENS = [
  {
    name: "desk",
    title: "desk",
    sign: "chat",
    // A supervisor without a desk has other screens to work on.
    isAllowed: () => Boolean(directory.agent) || (has("desk.use") && !has("conversations.view")),
    load: async () => ({ view: directory.agent ? deskView : noDesk }),
  },
  {
    name: "cases",
    group: "cases",
    title: "cases",
    sign: "inbox",
    isAllowed: () => has("conversations.view") || Boolean(directory.agent),
    load: () => addScreenParts().then(() => import("../cases/view.js")),
  },
  {
    name: "live",
    title: "live",
    sign: "live",
    isAllowed: () => has("live.view"),
    load: () => addScreenParts().then(() => import("../live/view.js")),
  },
  {
    name: "reports",
    title: "reports",
    sign: "reports",
    isAllowed: () => has("reports.view") || (has("reports.view_own") && Boolean(directory.agent)),
    load: () => addScreenParts().then(() => import("../reports/view.js")),
  },
  {
    name: "knowledge",
    title: "knowledge_screen",
    sign: "book",
    isAllowed: () => directory.has_articles || hasAny("knowledge.write", "knowledge.publish", "knowledge.manage"),
    load: () => addScreenParts().then(() => import("../knowledge/view.js")),
  },
  {
    name: "planning",
    group: "workforce",
    title: "planning_screen",
    sign: "calendar",
    isAllowed: () => hasAny("planning.view", "planning.manage"),
    load: () => addScreenParts().then(() => import("../planning/view.js")),
  },
  {
    name: "schedule",
    group: "workforce",
    title: "my_schedule",
    sign: "shifts",
    isAllowed: () => directory.has_published_week && Boolean(directory.agent),
    load: () => addScreenParts().then(() => import("../planning/my-week/view.js")),
  },
  {
    name: "history",
    group: "cases",
    title: "history",
    sign: "history",
    isAllowed: () => has("conversations.view") || (Boolean(directory.agent) && directory.domain.settings.own_history),
    load: () => addScreenParts().then(() => import("../history/view.js")),
  },
  {
    name: "quality",
    group: "workforce",
    title: "quality_screen",
    sign: "quality",
    isAllowed: usesQuality,
    load: () => addScreenParts().then(() => import("../quality/view.js")),
  },
  {
    name: "contacts",
    title: "contacts",
    sign: "person",
    isAllowed: readsContacts,
    load: () => addScreenParts().then(() => import("../contacts/view.js")),
  },
  {
    name: "people",
    title: "people_screen",
    sign: "people",
    isAllowed: () => has("people.view") && !hasAny(...SECTION_RIGHTS.people),
    load: () => addAdminParts().then(() => import("../admin/people/screen.js")),
  },
  {
    name: "flows",
    title: "flows",
    sign: "transfer",
    isAllowed: () => has("flows.manage"),
    load: () => addAdminParts().then(() => import("../flows/view.js")),
  },
  {
    name: "admin",
    title: "admin",
    sign: "admin",
    isAllowed: () => hasAny(...ADMIN_RIGHTS),
    load: () => addAdminParts().then(() => import("../admin/view.js")),
  },
];
/** @type {Screen} */
const NO_SCREEN = {
  name: "",
  title: "no_rights",
  sign: "person",
  isAllowed: () => true,
  load: async () => ({ view: noRights }),
};
const allowedScreens = () => SCREENS.filter(({ isAllowed }) => isAllowed());

/** An agent has no more screens than this, and reaches each with one click. */
const UNGROUPED_MAX = 8;

/** The screens of each tab. @returns {[Screen, ...Screen[]][]} */
function tabs() {
  const screens = allowedScreens();
  const tabOf = (/** @type {Screen} */ { name, group }) => (screens.length > UNGROUPED_MAX && group) || name;
  const firsts = screens.filter((screen) => screens.find((other) => tabOf(other) === tabOf(screen)) === screen);
  return firsts.map((first) => [first, ...screens.filter((other) => other !== first && tabOf(other) === tabOf(first))]);
}

const top = h("header", { class: "top", tabindex: -1 });
const tabScreens = h("div", "tab-screens");
const notice = h("div", { role: "alert" });
const main = h("main", { tabindex: -1 });
let [current = NO_SCREEN] = allowedScreens();
let leaving = new AbortController();

const openAccount = async () => (await import("./account.js")).openAccount();
const listMentions = async () => readsConversations() && (await import("../desk/lists/mentions.js")).listMentions();
const listShortcuts = async () => (await import("./shortcuts.js")).listShortcuts();

async function openCommandMenu() {
  // What is typed while the menu loads must not go into a reply.
  const focused = document.activeElement;
  main.focus();
  const menu = await import("./command-menu.js");
  if (document.querySelector("dialog[open]")) return;
  if (focused instanceof HTMLElement) focused.focus();
  await menu.openCommandMenu(
    allowedScreens().map(({ name, title }) => ({ name, label: t(title), href: url(`/${name}`) })),
  );
}

/** On the other screens, its key adds something. */
async function takeNextCase() {
  if (!directory.agent || !["desk", "cases"].includes(current.name)) return;
  await (await import("../cases/take.js")).takeNext();
}

/** The shortcuts that need no control on the screen. @type {Record<string, () => unknown>} */
const ANYWHERE = { H: listShortcuts, N: takeNextCase, Q: listMentions, V: () => emit("rule") };

function showFrame() {
  const count = desk.work.filter((one) => one.unread || one.unread_notes).length + desk.offers.length + arrivals.size;
  const total = count + mentions.unseen;
  document.title = `${total ? `(${total}) ` : ""}${t(current.title)} · Centralita`;
  /** @type {Record<string, number | null>} */
  const counts = { desk: count, schedule: directory.swap_offers, quality: waitingReviews.count };
  /** @param {[Screen, ...Screen[]]} screens */
  function link(screens) {
    const [{ name, title, group, sign }] = screens;
    const label = t((screens.length > 1 && group) || title);
    const waiting = screens.reduce((sum, screen) => sum + (counts[screen.name] ?? 0), 0);
    return h(
      "a",
      { href: url(`/${name}`), title: label, "aria-current": screens.includes(current) ? "page" : null },
      icon(sign),
      h("span", "name", label),
      waiting > 0 && countBadge(waiting),
    );
  }
  const related = tabs().find((screens) => screens.length > 1 && screens.includes(current));
  // One case or conversation needs the whole height.
  const isReading = current.group === "cases" && Boolean(location.pathname.split("/")[2]);
  const links = !isReading && related?.map((screen) => link([screen]));
  patch(tabScreens, links && h("nav", { "aria-label": t(current.group ?? current.title) }, links));
  patch(
    top,
    h("div", "brand", h("span", "clip", directory.domain.name)),
    h("nav", { "aria-label": t("screens") }, tabs().map(link)),
    mentions.unseen > 0 &&
      h(
        "button",
        { key: "mentions", class: "mentions", title: `${t("mentions")} (Alt+Q)`, onclick: once(listMentions) },
        h("span", "unseen", t("mentions")),
        `@ ${mentions.unseen}`,
      ),
    desk.presence && !maySound() && iconButton("muted", t("enable_sounds"), () => play("answer")),
    helpLink(),
    desk.status === "here" && statusTimer(),
    desk.status === "here" &&
      presenceSelect(t("presence"), desk.presence, (intent) => command("SetPresence", { intent })),
    h(
      "button",
      { class: "icon", title: directory.user.name, onclick: once(openAccount) },
      avatar(directory.user, directory.picture),
      h("span", {}, t("account")),
    ),
  );
  patch(notice, trouble() ?? sessionWarning(), notices());
}

/** It opens a new tab, so that the desk stays connected. */
function helpLink() {
  const section = location.pathname.split("/")[2];
  const href = helpUrl(current.name, section);
  return h(
    "a",
    { key: "help", class: "icon help", href, target: "_blank", title: t("help") },
    icon("help"),
    h("span", {}, t("help")),
  );
}

function trouble() {
  if (storeOutage.isOngoing) return h("p", "notice", t("store_outage"));
  if (line.lost) return h("p", "notice", t("reconnecting"));
  if (desk.status === "connecting" && desk.at && desk.epoch) return h("p", "notice", t("no_routing"));
  if (!QUIET.includes(desk.status)) return null;
  if (desk.status === "unopened" && current.name === "schedule") return null;
  const goOn = () => {
    main.focus();
    claimDesk(true);
  };
  const label = t(desk.status === "unopened" ? "open_desk_here" : "continue_here");
  return h("p", "notice", word("desk", desk.status), button(label, goOn, { look: "primary" }));
}

async function route() {
  const [name, ...path] = location.pathname.slice(1).split("/");
  const screens = allowedScreens();
  const usual = screens.find((screen) => screen.name !== "cases") ?? screens[0] ?? NO_SCREEN;
  const home = has("routing.manage") && !directory.queues.length ? screens[screens.length - 1] : usual;
  current = screens.find((screen) => screen.name === name) ?? home;
  leaving.abort();
  leaving = new AbortController();
  const { signal } = leaving;
  const element = h("div", current.name === "desk" ? "desk" : "screen");
  const hadFocus = main.contains(document.activeElement);
  main.replaceChildren(element);
  if (hadFocus) main.focus();
  showFrame();
  try {
    const { view } = await current.load().catch((cause) => {
      // The browser's own message only names a file.
      console.error(cause);
      throw new Error(t("screen_not_loaded"));
    });
    if (!signal.aborted) await view(element, path, signal);
  } catch (error) {
    element.replaceChildren(
      empty(
        "close",
        explain(error),
        button(t("retry"), () => location.reload()),
      ),
    );
  }
}

let hasCallBar = false;

/** Only a user who can call or be rung, or who has a call, fetches it. */
function addCallBar() {
  const hasCall = desk.offers.some(({ is_call }) => is_call) || desk.work.some(({ call }) => call);
  if (hasCallBar || !(hasCall || directory.lines.length || directory.browser_phone?.is_available)) return;
  hasCallBar = true;
  attempt(() => import("../calls/call-bar.js"));
}

let isCountingReviews = false;

/** Only a workspace that has a scorecard fetches this. */
function countReviews() {
  if (isCountingReviews || !usesQuality()) return;
  isCountingReviews = true;
  attempt(async () => (await import("../quality/counts.js")).keepCounting());
}

on(["desk", "directory", "second", "arrivals", "mentions", "reviews"], showFrame);
on(["directory"], countReviews);
countReviews();
on(["desk", "directory"], addCallBar);
if (directory.agent) startAudioAtGestures();
addEventListener("popstate", () => {
  // A form with unsaved changes cancels this event.
  const mayLeave = dispatchEvent(new Event("beforeroute", { cancelable: true }));
  if (mayLeave) route();
});
addEventListener("click", (event) => {
  const link = event.target instanceof Element && event.target.closest("a[href^='/']:not([download], [target])");
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  navigate(link.getAttribute("href") ?? "/");
});
addEventListener("keydown", (event) => {
  const isMenuKey = event.key === "k" && (isApple() ? event.metaKey : event.ctrlKey) && !event.altKey;
  // The mail editor uses the same key for links.
  if (!isMenuKey || event.defaultPrevented || document.querySelector("dialog[open]")) return;
  event.preventDefault();
  attempt(openCommandMenu);
});
// A shortcut presses the first visible control that declares it.
addEventListener("keydown", (event) => {
  if (event.ctrlKey || event.metaKey || event.repeat || event.defaultPrevented) return;
  const isTyping = document.activeElement?.matches("input, textarea, select, [contenteditable]");
  // On a Mac, Option+N starts an accent. Only a text field needs that.
  if ((event.key === "Dead" && isTyping) || document.querySelector("dialog[open]")) return;
  if (event.key === "?" && !isTyping) attempt(listShortcuts);
  if (!event.altKey) return;
  const key = /^[a-z]$/i.test(event.key) ? event.key.toUpperCase() : event.code.replace("Key", "");
  const control = [...document.querySelectorAll(`[aria-keyshortcuts="Alt+${key}"]`)].find((one) =>
    one.checkVisibility(),
  );
  if (control instanceof HTMLButtonElement) control.click();
  else if (control instanceof HTMLElement) control.focus();
  else if (ANYWHERE[key]) attempt(ANYWHERE[key]);
  else return;
  event.preventDefault();
});

document.documentElement.style.colorScheme = inBrowser.get("theme") ?? "";
document.body.prepend(top, tabScreens, notice, offers, main);
reloadWhenOutdated();
// An outdated page was reloaded on its way to this dialog.
if (location.hash === "#account") {
  history.replaceState(null, "", location.pathname + location.search);
  attempt(openAccount);
}
route();
