// What was measured of a call's audio, among the facts of its conversation.

import { h } from "../lib/dom.js";
import { isolated, number, t, word } from "../lib/text.js";

/** From these values on, people notice it. */
const NOTICED = { loss: 1, jitter: 30, roundTrip: 300 };

/** With one decimal. @param {number | null} part @param {number} whole */
const percent = (part, whole) => (part === null || whole === 0 ? null : Math.round((1000 * part) / whole) / 10);

/** @param {TextKey} text @param {number | null} value @param {number} noticedFrom */
const line = (text, value, noticedFrom) =>
  value !== null && h("div", value >= noticedFrom ? "bad" : {}, t(text, { value: number(value) }));

/** @param {Api.CallAudioQuality} side */
function figures({ received, lost, sent, sent_lost, jitter_ms, round_trip_ms, problem }) {
  const lines = [
    problem && h("div", "bad", word("audio_problem", problem)),
    line("audio_loss_from", percent(lost, received + lost), NOTICED.loss),
    line("audio_loss_towards", percent(sent_lost, sent), NOTICED.loss),
    line("audio_jitter", jitter_ms, NOTICED.jitter),
    line("audio_round_trip", round_trip_ms, NOTICED.roundTrip),
  ];
  return lines.some(Boolean) && lines;
}

/** @param {Summary} summary @returns {[string, Child][]} */
export function audioFacts({ call, agent, agent_name }) {
  /** @param {Api.CallAudioQuality} side */
  function label(side) {
    if (!side.agent) return t("audio_of_customer");
    const isLastAgent = side.agent === agent && agent_name;
    return isLastAgent ? t("audio_of_agent", { name: isolated(agent_name) }) : t("audio_of_former_agent");
  }
  return (call?.audio_quality ?? []).map((side) => [label(side), figures(side)]);
}
