// The log of runs. Its filters are in the URL, so a link or a reload keeps them.

import { causeOf } from "../admin/connections/error-texts.js";
import { ask, pick } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { coalesce } from "../lib/net.js";
import { moment, number } from "../lib/text.js";
import { attempt, button, iconButton, once, table, toast } from "../lib/ui.js";
import { nameOf } from "../shell/labels.js";
import { call, unlessTemporary, url } from "../shell/session.js";
import { actionIcon, actionName } from "./actions.js";
import { linkOf, openRun, stateTag, subjectOf, triggerEventOf, WAITING_REFRESH_MS } from "./run-details.js";
import { sampleText } from "./test-dialog.js";
import { choices, t } from "./texts.js";

const STATES = ["waiting", "done", "failed", "unclear", "stopped"];
const REFRESH_MS = 10_000;

/** @typedef {{rule: string, conversation: string, connection: string, state: string}} Filter */

/** @returns {Filter} */
function inAddress() {
  const {
    rule = "",
    conversation = "",
    connection = "",
    state = "",
  } = Object.fromEntries(new URLSearchParams(location.search));
  return { rule, conversation, connection, state: STATES.includes(state) ? state : "" };
}

/** @param {Filter} filter @param {string} [run] the one that is open */
function addressOf(filter, run) {
  const filled = Object.entries(filter).filter(([, value]) => value);
  return url(run ? `/admin/runs/${run}` : "/admin/runs", Object.fromEntries(filled));
}

/** @param {Api.ActionRun} actionRun */
const actionRunLine = (actionRun) =>
  h(
    "div",
    "action-run-line",
    actionIcon(actionRun.kind),
    h("span", {}, actionRun.connection_name || actionName(actionRun.kind)),
    linkOf(actionRun),
    actionRun.state !== "done" &&
      actionRun.cause &&
      h("small", actionRun.state === "failed" ? "bad" : "", causeOf(actionRun.cause)),
  );

/** @param {string} search */
async function findConversations(search) {
  const samples = await call("rules/recent", { search });
  return samples.map((one) => ({ label: nameOf(one.contact), detail: sampleText(one), value: one.id }));
}

/** Retries failed actions, a batch a call. @param {Filter} filter */
async function retryFailed({ rule, connection }) {
  const { count, has_more } = await call("rules/retry", { rule, connection });
  toast(t(has_more ? "retried_some" : "retried_all", { count }));
}

/** @param {HTMLElement} element @param {string} opened the id of a run @param {AbortSignal} signal */
export async function runs(element, opened, signal) {
  const { rules, connections } = await call("rules");
  const bar = h("div", { class: "bar toolbar", tabindex: -1 });
  const results = h("div", { class: "stack run-log", tabindex: -1 });
  let filter = inAddress();
  /** The ends of the pages before this one. @type {string[]} */
  let trail = [];
  let timer = 0;

  /** @param {Partial<Filter>} change */
  function choose(change) {
    filter = { ...filter, ...change };
    history.replaceState(null, "", addressOf(filter));
    return turn([]);
  }

  /** @param {string[]} to */
  async function turn(to) {
    trail = to;
    await load();
    element.closest(".screen")?.scrollTo(0, 0);
  }

  /** @param {string} id */
  async function open(id) {
    history.replaceState(null, "", addressOf(filter, id));
    await attempt(() => openRun(id, signal));
    if (signal.aborted) return;
    history.replaceState(null, "", addressOf(filter));
    await load();
  }

  /** @param {"rule" | "connection" | "state"} name @param {Choice[]} known */
  function select(name, known) {
    const value = filter[name];
    const isGone = value && !known.some(([id]) => id === value);
    const all = [["", t(`every_${name}`)], ...known, ...(isGone ? [[value, t("deleted_one")]] : [])];
    /** @param {Event} event */
    const onchange = ({ target }) => attempt(() => choose({ [name]: /** @type {HTMLSelectElement} */ (target).value }));
    const options = all.map(([value, label]) => h("option", { key: value, value }, label));
    return h("select", { key: name, "aria-label": t(name), value, onchange }, options);
  }

  async function chooseConversation() {
    const conversation = await pick(t("conversation"), findConversations, undefined, t("nothing_yet"));
    if (conversation) await choose({ conversation });
  }

  async function retryAll() {
    const rule = rules.find(({ id }) => id === filter.rule)?.rule;
    const connection = connections.find(({ id }) => id === filter.connection);
    const scope = [rule?.name, connection?.name].filter(Boolean).join(" · ") || t("of_all_rules");
    const question = {
      text: t("retry_all_text", { scope }),
      verb: t("retry_action"),
      action: () => retryFailed(filter),
    };
    await ask(t("retry_all"), question);
    await load();
  }

  /** @param {Api.RuleRun[]} rows */
  function showBar(rows) {
    const { conversation } = filter;
    const contact = conversation && rows[0]?.contact;
    const hasFailures = !conversation && rows.some(({ deeds }) => deeds.some(({ state }) => state === "failed"));
    patch(
      bar,
      h(
        "div",
        "list-filters",
        select(
          "rule",
          rules.map(({ id, rule }) => [id, rule.name]),
        ),
        select(
          "connection",
          connections.map(({ id, name }) => [id, name]),
        ),
        select("state", choices("run_state", STATES)),
        button(contact ? nameOf(contact) : t("conversation"), chooseConversation, {
          icon: "chat",
          look: conversation && "active",
        }),
        conversation && iconButton("close", t("every_conversation"), () => choose({ conversation: "" })),
      ),
      hasFailures && button(t("retry_all"), retryAll),
    );
  }

  /** @param {Api.RuleRun} run */
  const opener = (run) => [
    h("button", { class: "run-opener", "aria-haspopup": "dialog", onclick: once(() => open(run.id)) }, run.name),
    h("small", {}, triggerEventOf(run)),
  ];

  /** @param {Api.RuleLog} log */
  function showRuns({ rows, next }) {
    /** @type {Parameters<typeof table<Api.RuleRun>>[2]} */
    const columns = [
      [t("rule"), opener],
      [t("state"), (run) => stateTag(run.state)],
      [t("made_at"), (run) => moment(run.at), "unbroken"],
      [t("run_about"), subjectOf],
      [t("actions"), (run) => (run.cause ? causeOf(run.cause) : run.deeds.map(actionRunLine)), "prose"],
    ];
    patch(
      results,
      table(t("runs"), rows, columns, t(Object.values(filter).some(Boolean) ? "no_match" : "no_runs_yet")),
      h(
        "div",
        "buttons",
        trail.length > 1 && button(t("first_page"), () => turn([])),
        trail.length > 0 && button(t("previous_page"), () => turn(trail.slice(0, -1))),
        next && button(t("next_page"), () => turn([...trail, next])),
      ),
    );
  }

  const load = coalesce(async () => {
    let pause = REFRESH_MS;
    try {
      const state = /** @type {Api.RuleRun["state"] | null} */ (filter.state || null);
      const log = await call("rules/log", { ...filter, state, before: trail.at(-1) });
      if (log.rows.some((run) => run.state === "waiting")) pause = WAITING_REFRESH_MS;
      showBar(log.rows);
      showRuns(log);
    } finally {
      refreshAfter(pause);
    }
  });

  /** @param {number} ms */
  function refreshAfter(ms) {
    clearTimeout(timer);
    timer = setTimeout(() => {
      if (signal.aborted) return;
      // The button that has opened a dialog must stay, to get the focus back.
      if (document.hidden || document.querySelector("dialog[open]")) refreshAfter(ms);
      else attempt(() => load().catch(unlessTemporary));
    }, ms);
  }

  await load();
  element.append(bar, results);
  if (opened) attempt(() => open(opened));
}
