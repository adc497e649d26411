// Sends a test message, and follows it until the reply has come in.

import { poll } from "../../components/poll.js";
import { dialog, form } from "../../lib/dialog.js";
import { h, patch, webLink } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { coalesce } from "../../lib/net.js";
import { language, moment, t, word } from "../../lib/text.js";
import { copy, iconButton } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { touchpointErrorTexts } from "./error-texts.js";
import { advice, reportArea, reportLine, verdictBox } from "./test-report.js";

const REFRESH_MS = 1000;

/**
 * @typedef {object} Origin the touchpoint or connection that sends
 * @property {string} id
 * @property {Api.RoundTripMode} mode
 * @property {boolean} isMail mail servers report only failures
 * @property {import("./error-texts.js").ErrorTexts} words
 */

/** @typedef {"accepted_at" | "delivered_at" | "received_at"} Step */

/** @type {Record<Api.RoundTripMode, Step[]>} */
const STEPS = {
  send_first: ["accepted_at", "delivered_at", "received_at"],
  receive_first: ["received_at", "accepted_at", "delivered_at"],
  send_only: ["accepted_at", "delivered_at"],
};

/** A reply also shows that the test message was delivered. @param {Api.RoundTrip} trip @param {Step} step */
function timeOf(trip, step) {
  const isAnswered = trip.mode === "send_first" && trip.accepted_at && !trip.failure;
  return trip[step] ?? (isAnswered ? trip.received_at : null);
}

/** @param {Api.RoundTrip} trip */
const openStep = (trip) => STEPS[trip.mode].find((step) => !timeOf(trip, step));

/** @param {Api.RoundTrip} trip @param {Step} step @param {Origin} origin */
function stepLine(trip, step, { isMail }) {
  const statement = word("round_trip_step", step);
  const at = timeOf(trip, step);
  if (at) return reportLine("good", t("check_result.verified"), statement, h("small", {}, moment(at)));
  if (trip.failure && step === openStep(trip)) return reportLine("bad", t("check_result.failed"), statement);
  if (trip.failure || trip.has_expired) return reportLine("warm", t("check_result.not_verified"), statement);
  if (isMail && step === "delivered_at")
    return reportLine("warm", t("check_result.not_verified"), statement, h("small", {}, t("round_trip_no_receipts")));
  return reportLine("", t("round_trip_waiting"), statement);
}

/** @param {Api.RoundTrip} trip @param {string} link */
function askForCode({ mode, code, expires_at }, link) {
  const time = moment(expires_at);
  // The code of a sent message is not shown, so that only its recipient can return it.
  if (mode === "send_first") return verdictBox("warm", t("round_trip_reply", { time }));
  const copier = iconButton("copy", t("copy"), () => copy(code));
  return verdictBox(
    "warm",
    t("round_trip_write", { time }),
    h("div", "bar", h("code", {}, code), copier),
    webLink(link),
  );
}

/** @param {Api.RoundTrip} trip @param {string} link @param {Origin} origin */
function verdict(trip, link, { words, isMail }) {
  const { failure, mode } = trip;
  if (failure)
    return verdictBox(
      "bad",
      `${t("test_failed")}: ${words.cause(failure.cause)}.`,
      advice(failure, words, failure.trace),
    );
  const step = openStep(trip);
  if (!step) return verdictBox("good", t("round_trip_complete"));
  if (mode === "send_only" && trip.accepted_at) return verdictBox("warm", t("round_trip_look"));
  if (trip.has_expired) {
    const remedy = step !== "accepted_at" && t(isMail ? "round_trip_check_mailbox" : "round_trip_check_webhook");
    return verdictBox("bad", t("round_trip_expired"), remedy && h("p", {}, remedy));
  }
  if (step === "accepted_at") return verdictBox("warm", t("round_trip_sending"));
  return trip.received_at ? verdictBox("warm", t("round_trip_look")) : askForCode(trip, link);
}

/** After the signal aborts, the round trip goes on, and the next panel shows it. @param {Origin} origin @param {AbortSignal} signal */
async function roundTripPanel(origin, signal) {
  const { id, mode, isMail } = origin;
  const report = reportArea();
  let isUnderWay = false;

  /** @param {Api.LatestRoundTrip} latest */
  function show({ round_trip: trip, link, simulated }) {
    if (!trip) return;
    isUnderWay = !trip.failure && !trip.has_expired && Boolean(openStep(trip));
    const steps = STEPS[trip.mode].map((step) => stepLine(trip, step, origin));
    const title = h("h2", {}, t("round_trip_of", { time: moment(trip.started_at) }));
    patch(report, title, h("ul", {}, steps), verdict(trip, simulated ? "" : link, origin));
  }
  const load = coalesce(async () => show(await call("round-trips/latest", { id })));

  /** @param {Json} values */
  async function action({ address }) {
    await call("round-trips/start", { id, address, language: /** @type {Api.MailLanguage} */ (language) });
    isUnderWay = true;
    await load();
  }

  const latest = await call("round-trips/latest", { id });
  show(latest);
  const { simulated } = latest;
  const toSimulated = simulated && h("a", { href: simulated.page, target: "_blank" }, t("round_trip_simulated"));
  const writesFirst = mode === "receive_first";
  const address = field(isMail ? "round_trip_email" : "round_trip_phone", { name: "address", required: true });
  const question = {
    text: word("round_trip_about", mode),
    fields: writesFirst ? [] : [address],
    values: { address: simulated?.address },
    verb: t(writesFirst ? "round_trip_get_code" : "round_trip_send"),
    action,
  };
  poll(async () => isUnderWay && load(), REFRESH_MS, signal);
  return h("div", "stack round-trip", form(question), report, toSimulated);
}

/** The test e-mail of a connection. Resolves when its dialog closes. @param {Origin} origin */
export async function showRoundTrip(origin) {
  const closing = new AbortController();
  const element = dialog(t("test_mail"), await roundTripPanel(origin, closing.signal));
  await new Promise((closed) => element.addEventListener("close", closed));
  closing.abort();
}

/** @param {Api.TouchpointView} config @param {Api.Connector} connector @param {AbortSignal} signal */
export function touchpointRoundTrip(config, { capabilities }, signal) {
  /** @type {Origin} */
  const origin = {
    id: config.touchpoint,
    mode: capabilities.reply_window_ms ? "receive_first" : "send_first",
    isMail: capabilities.has_letters,
    words: touchpointErrorTexts(config),
  };
  return roundTripPanel(origin, signal);
}
