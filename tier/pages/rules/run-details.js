// One run, opened: each action's state, cause, requests and answers.

import { ask, dialog } from "../lib/dialog.js";
import { h, patch, webLink } from "../lib/dom.js";
import { coalesce } from "../lib/net.js";
import { dateTime, fill, moment } from "../lib/text.js";
import { attempt, button, facts } from "../lib/ui.js";
import { nameOf } from "../shell/labels.js";
import { call, unlessTemporary, url } from "../shell/session.js";
import { actionIcon, actionName, SERVICES } from "./actions.js";
import { causeView, requestView, responseView } from "./request-log.js";
import { t, word } from "./texts.js";

export const WAITING_REFRESH_MS = 2000;

/** @type {Fields} */
const LOOKS = { done: "good", failed: "bad", unclear: "warm", stopped: "warm" };

/** @param {string} state */
export const stateTag = (state) => h("span", `tag ${LOOKS[state] ?? ""}`, word("run_state", state));

/** The conversation or the queue that a run is about. @param {Api.RuleRun} run */
export function subjectOf({ conversation, contact, queue_name }) {
  if (!conversation) return queue_name || "–";
  return h("a", { href: url(`/history/${conversation}`) }, contact ? nameOf(contact) : t("conversation"));
}

/** @param {Api.RuleRun} run */
export const triggerEventOf = ({ event, by_name }) =>
  by_name ? t("run_by", { name: by_name }) : word("run_event", event, word("trigger", event));

/** @param {Api.ActionRun} actionRun */
export const linkOf = ({ kind, link }) =>
  link?.url && webLink(link.url, fill(word("linked", kind, t("open")), { id: link.id }));

/** The actions whose requests the user has folded or unfolded, since a refresh draws them again. @type {Map<string, boolean>} */
const unfolded = new Map();

/** Folded once the action is done, so that a failure is in sight. @param {Api.ActionRun} actionRun @param {Api.ActionRunTraffic | undefined} traffic */
function trafficView({ id, state }, traffic) {
  if (!traffic?.request && !traffic?.exchanges.length) return null;
  const pairs = traffic.exchanges.map((one) => h("div", "run-request", requestView(one.request), responseView(one)));
  const open = unfolded.get(id) ?? state !== "done";
  /** @param {Event} event */
  const onclick = ({ currentTarget }) =>
    unfolded.set(id, !(/** @type {Element} */ (currentTarget).closest("details")?.open));
  const content = pairs.length ? pairs : traffic.request && requestView(traffic.request);
  return h("details", { open }, h("summary", { onclick }, t("traffic")), h("div", "run-requests", content));
}

/** @param {Api.ActionRun} actionRun @param {Api.OpenedRun} run @param {(actionRun: Api.ActionRun) => unknown} retry */
function actionRunView(actionRun, run, retry) {
  const { id, kind, state, attempts, next_at } = actionRun;
  const traffic = run.traffic[id];
  const mayRetry = state === "failed" || state === "unclear";
  return h(
    "li",
    { key: id },
    h(
      "div",
      "bar",
      actionIcon(kind),
      h("h3", "grow", actionName(kind)),
      h("span", { role: "status" }, stateTag(state)),
      mayRetry && button(t("retry_action"), () => retry(actionRun)),
    ),
    h(
      "p",
      "action-run-details",
      actionRun.connection_name && h("a", { href: url("/admin/connections") }, actionRun.connection_name),
      attempts > 0 && h("span", {}, t("tries_count", { count: attempts })),
      state === "waiting" && next_at && h("span", {}, t("next_try", { time: moment(next_at) })),
      linkOf(actionRun),
    ),
    state === "unclear"
      ? h("p", "notice", t("unclear_text"))
      : state !== "done" &&
          causeView(
            { ...actionRun, detail: traffic?.detail ?? "" },
            SERVICES[/** @type {import("./actions.js").Kind} */ (kind)],
          ),
    trafficView(actionRun, traffic),
  );
}

/** @param {Api.OpenedRun} run @param {(actionRun: Api.ActionRun) => unknown} retry */
const runView = (run, retry) => [
  facts([
    [t("rule"), run.rule ? h("a", { href: url(`/admin/rules/${run.rule}`) }, run.name) : run.name],
    [t("trigger"), triggerEventOf(run)],
    [t(run.conversation ? "conversation" : "queue"), subjectOf(run)],
    [t("made_at"), dateTime(run.at)],
  ]),
  causeView(run),
  h(
    "ol",
    "rule-actions",
    run.deeds.map((actionRun) => actionRunView(actionRun, run, retry)),
  ),
];

/** @param {Api.RuleRun} run */
const progressOf = ({ deeds }) => deeds.map(({ state, attempts }) => `${state} ${attempts}`).join();

/** Resolves when its dialog closes. @param {string} id @param {AbortSignal} signal */
export async function openRun(id, signal) {
  let run = await call("rules/firing", { id });
  if (signal.aborted) return;
  const content = h("div", { class: "stack", tabindex: -1 });
  const show = () => patch(content, runView(run, retry));

  /** Each opening enters the audit log, so the requests are read again only after a change. */
  const refresh = coalesce(async () => {
    const [row] = (await call("rules/log", { id })).rows;
    if (!row) return;
    run = progressOf(row) === progressOf(run) ? { ...run, ...row } : await call("rules/firing", { id });
    show();
  });

  /** @param {Api.ActionRun} actionRun */
  async function retry(actionRun) {
    const action = () => call("rules/retry", { deed: actionRun.id });
    if (actionRun.state === "unclear")
      await ask(t("send_again"), { text: t("send_again_text"), verb: t("send_again"), danger: true, action });
    else await action();
    await refresh();
  }

  show();
  const element = dialog(run.name, content, "wide rule-run");
  const poll = () => run.state === "waiting" && attempt(() => refresh().catch(unlessTemporary));
  const timer = setInterval(poll, WAITING_REFRESH_MS);
  signal.addEventListener("abort", () => element.close());
  await new Promise((resolve) => element.addEventListener("close", resolve));
  clearInterval(timer);
  unfolded.clear();
}
