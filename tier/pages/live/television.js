// The page of a wallboard link. Nobody is signed in, so nothing that it imports may use the session.

import { h, pageData } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { Problem, sleep } from "../lib/net.js";
import { inTab } from "../lib/storage.js";
import { addStyles } from "../lib/styles.js";
import { addTexts, t, word } from "../lib/text.js";
import { explain } from "../lib/ui.js";
import { Feed } from "./snapshot-feed.js";
import { NO_FILTER } from "./state/filtering.js";
import { knownZone } from "./state/time-zone.js";
import { Wallboard } from "./wallboard/display.js";
import { snapshotSections } from "./wallboard/sections.js";

/** A refused link works again if its creator gets their rights back. */
const RETRY_MS = 60_000;

const main = h("main", "wallboard");

/** @param {Api.Wallboard} board @returns {WallboardSettings} */
function settingsOf({ name, view, layout, teams, statuses }) {
  return {
    title: view.channel ? `${name} · ${word("channel", view.channel)}` : name,
    filter: { ...NO_FILTER, channel: view.channel ?? "", period: view.period },
    onlyTeams: view.teams,
    zone: knownZone(view.zone),
    layout,
    teams,
    statuses,
  };
}

/** Only once for each version, because an older server may still answer during a rollout. @param {string} version */
function reloadIfOutdated(version) {
  if (version === pageData.version || version === inTab.get("wallboard.version")) return;
  inTab.set("wallboard.version", version);
  location.reload();
}

/** @returns {Promise<Refusal>} */
function showUntilRefused() {
  return new Promise((resolve) => {
    /** @type {WallboardSettings | undefined} */
    let settings;
    const ending = new AbortController();
    const feed = new Feed("/api/wallboard/socket", () => wallboard.draw(), receive);
    const wallboard = new Wallboard(main, feed, () => settings, snapshotSections(), ending.signal);
    feed.subscribe({ type: "open", secret: location.hash.slice(1) });

    /** @param {{type: "board", board: Api.Wallboard} | {type: "refused", problem: Refusal}} message */
    function receive(message) {
      if (message.type === "board") {
        settings = settingsOf(message.board);
        document.title = `${message.board.name} · ${message.board.domain_name}`;
        reloadIfOutdated(message.board.version);
      } else if (message.type === "refused") {
        feed.close();
        ending.abort();
        resolve(message.problem);
      }
    }
  });
}

async function run() {
  for (;;) {
    const problem = new Problem(await showUntilRefused(), 403);
    const text = problem.code === "network_not_allowed" ? explain(problem) : t("live_link_refused_text");
    const notice = [icon("block"), h("h1", {}, t("live_link_refused")), h("p", {}, text)];
    main.replaceChildren(h("div", { class: "wallboard-refusal", role: "alert" }, notice));
    await sleep(RETRY_MS);
  }
}

await Promise.all([addTexts("history", "live"), addStyles("shell"), addStyles("shell/skeleton")]);
// Few televisions have a setting for the dark theme.
if (new URLSearchParams(location.search).get("theme") === "dark") document.documentElement.style.colorScheme = "dark";
// Another link differs only in its fragment, for which a browser loads nothing.
addEventListener("hashchange", () => location.reload());
document.body.append(main);
run();
