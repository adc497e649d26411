// What rules have done for a conversation: its tickets, cases and threads, and its runs.

import { causeOf } from "../../admin/connections/error-texts.js";
import { h, webLink } from "../../lib/dom.js";
import { coalesce, Problem } from "../../lib/net.js";
import { fill, moment, t, word } from "../../lib/text.js";
import { has } from "../../shell/rights.js";
import { call, url } from "../../shell/session.js";
import { asyncSection } from "./async-section.js";

/** @typedef {Api.Calls["conversations/automations"]["answer"]} Automations */
/** @typedef {Automations["runs"][number]} Run */

const RETRY_MS = 5000;

/** @type {Fields} */
const LOOKS = { done: "good", failed: "bad", unclear: "warm", waiting: "warm" };

/** @param {string} state @param {Child} [label] */
const stateTag = (state, label = word("action_run_state", state)) => h("span", `tag ${LOOKS[state] ?? ""}`, label);

/** @param {Automations["links"][number]} link */
const linkLine = ({ service, id, url, connection_name }) =>
  h("p", {}, webLink(url, fill(word("action_run_link", service, id), { id })), " ", h("small", {}, connection_name));

/** The actions of a run that had an error, each with its cause. @param {Run} run */
export const failureTexts = ({ deeds }) =>
  deeds
    .filter(({ state, cause }) => state !== "done" && cause)
    .map(({ kind, connection_name, cause }) => `${connection_name || word("action_kind", kind)}: ${causeOf(cause)}.`);

/** @param {Run} run */
const runLine = (run) =>
  h(
    "li",
    { key: run.id },
    h("div", "bar", h("bdi", "grow", run.name), stateTag(run.state)),
    h("small", {}, [moment(run.at), run.by_name].filter(Boolean).join(" · ")),
    failureTexts(run).map((line) => h("small", {}, line)),
  );

/** The worst state shows while the list is folded. @param {Run[]} runs */
function warning(runs) {
  const state = ["failed", "unclear", "waiting"].find((wanted) => runs.some((run) => run.state === wanted));
  return state && stateTag(state);
}

/** Returns the function that returns its section, and reads again when the conversation's mark changes. @param {string} conversation */
export function runsSection(conversation) {
  /** @type {Automations | undefined} */
  let found;
  let readAt = "";
  const { element, draw } = asyncSection("runs", t("rule_runs"), () => found && content(found));

  const load = coalesce(async () => {
    try {
      found = await call("conversations/automations", { conversation });
      draw();
    } catch (error) {
      if (Problem.of(error).passing) setTimeout(() => element.isConnected && load(), RETRY_MS);
    }
  });

  /** @param {Automations} automations */
  function content({ links, runs }) {
    if (!links.length && !runs.length) return null;
    return [
      h("h3", {}, t("rule_runs")),
      links.map(linkLine),
      runs.length > 0 &&
        h(
          "details",
          { open: element.querySelector("details")?.open },
          h("summary", {}, t("rule_run_count", { count: runs.length }), " ", warning(runs)),
          h("ol", "runs", runs.map(runLine)),
          has("automations.manage") && h("a", { href: url("/admin/runs", { conversation }) }, t("rule_run_log")),
        ),
    ];
  }

  return (/** @type {string} */ mark) => {
    if (mark !== readAt) load();
    readAt = mark;
    return element;
  };
}
