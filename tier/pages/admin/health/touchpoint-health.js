// A touchpoint's health, its log, and the Test button.

import { poll } from "../../components/poll.js";
import { h, patch } from "../../lib/dom.js";
import { dateTime, moment, t, word } from "../../lib/text.js";
import { button, facts } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { touchpointErrorTexts } from "./error-texts.js";
import { diagnosticsButton, requestLog } from "./request-log.js";
import { traceOfEntry, tracesButton } from "./sip-traces.js";
import { testCallButton } from "./test-call.js";
import { reportArea } from "./test-report.js";
import { testTouchpoint } from "./touchpoint-test.js";

/** @typedef {import("./error-texts.js").ErrorTexts} ErrorTexts */

const REFRESH_MS = 5000;

/** @param {Api.Health[]} directions */
export function healthTag(directions) {
  const failing = directions.filter((one) => one.failing_since);
  if (failing.some((one) => one.is_lasting)) return h("span", "tag bad", t("failing"));
  if (failing.length) return h("span", "tag warm", t("disturbed"));
  if (directions.some((one) => one.is_only_tested)) return h("span", "tag", t("only_tested"));
  if (directions.some((one) => one.succeeded_at)) return h("span", "tag good", t("working"));
  return h("span", "tag", t("not_used"));
}

/** @param {Api.JobError} setback @param {ErrorTexts} words */
const described = ({ cause, detail }, words) => [h("div", {}, words.cause(cause)), h("small", { lang: "en" }, detail)];

/** A test is an outgoing request, also when it finds that no message can come in. @param {Api.Direction} direction @param {Api.Health} [one] */
const titleOf = (direction, one) =>
  one?.cause === "wrong_webhook" || one?.cause === "not_subscribed" ? t("webhook_setup") : word("direction", direction);

/** @param {Api.Direction} direction @param {Api.Health | undefined} one @param {ErrorTexts} words @param {Child} action */
const summary = (direction, one, words, action, title = titleOf(direction, one)) =>
  h(
    "section",
    { class: "stack", key: direction },
    h("h2", "bar", title, one && healthTag([one])),
    facts([
      [
        t(one?.is_only_tested ? "last_passed_test" : "last_success"),
        direction !== "standing" && (one?.succeeded_at ? moment(one.succeeded_at) : t("none_yet")),
      ],
      [t("failing_since"), one?.failing_since && moment(one.failing_since)],
      [t("cause"), one?.cause && described(one, words)],
      [t("remedy"), one?.cause && words.remedy(one.cause)],
    ]),
    action && h("div", "bar", action),
  );

/** @param {Api.TouchpointView} config @returns {[string, Child]} */
export const connection = ({ connected_by, connected_at }) => [
  t("connected_by"),
  connected_at && `${connected_by}, ${dateTime(connected_at)}`,
];

/** Refreshes itself until the signal aborts. @param {Api.TouchpointView} config @param {Api.Connector} connector @param {AbortSignal} signal */
export async function healthPanel(config, connector, signal) {
  const { touchpoint } = config;
  const { transport } = connector;
  const report = reportArea();
  const state = h("div", "stack");
  /** An app's own calls are answered at once, so only its webhook has a health. @type {Api.Direction[]} */
  const directions = transport === "provider" ? ["in", "out"] : ["out"];
  const isLine = transport === "calls";
  const words = touchpointErrorTexts(config);
  let loadsBegun = 0;
  let shownLoad = 0;

  async function load() {
    const thisLoad = ++loadsBegun;
    const [all, log] = await Promise.all([call("entrances/health"), call("entrances/log", { touchpoint })]);
    // A slow refresh must not replace what a later test has found.
    if (thisLoad < shownLoad) return;
    shownLoad = thisLoad;
    const own = all.filter((one) => one.touchpoint === touchpoint);
    const of = (/** @type {Api.Direction} */ way) => own.find(({ direction }) => direction === way);
    const settle = button(t("settled"), () => call("entrances/settle", { touchpoint }).then(load));
    // Without traffic, only an administrator can end such a failure.
    const settleOut = of("out")?.traffic_cause && !of("standing")?.is_lasting && settle;
    patch(
      state,
      config.connected_at && facts([connection(config)]),
      of("standing")?.is_lasting && summary("standing", of("standing"), words, settle),
      isLine
        ? [
            summary("in", of("in"), words, null, t("sip.registration")),
            of("out")?.cause && summary("out", of("out"), words, settleOut, t("line_calls")),
          ]
        : directions.map((way) => summary(way, of(way), words, way === "out" && settleOut)),
      requestLog(log, words, (entry) => traceOfEntry(config, entry)),
    );
  }

  await load();
  const tester = button(t("test"), () => testTouchpoint(config, report, load), { look: "primary" });
  const diagnostics = diagnosticsButton(() => call("entrances/diagnostics", { touchpoint }));
  poll(load, REFRESH_MS, signal);
  const tools = [tester, testCallButton(config, load), tracesButton(config), diagnostics];
  return [h("div", "bar test-tools", tools), report, state];
}
