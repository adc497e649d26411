// What was measured of a call's audio, among the facts of its conversation.

import { h } from "../lib/dom.js";
import { isolated, number, t, word } from "../lib/text.js";

/** With one decimal, since a loss of 1 % can be heard. @param {number} part @param {number} whole */
const percent = (part, whole) => number(Math.round((1000 * part) / whole) / 10);

/** @param {Api.CallAudioQuality} side */
function figures({ received, lost, sent, sent_lost, jitter_ms, round_trip_ms, problem }) {
  const lines = [
    received > 0 && t("audio_loss_from", { percent: percent(lost, received + lost) }),
    sent_lost !== null && sent > 0 && t("audio_loss_towards", { percent: percent(sent_lost, sent) }),
    jitter_ms !== null && t("audio_jitter", { ms: jitter_ms }),
    round_trip_ms !== null && t("audio_round_trip", { ms: round_trip_ms }),
  ].filter(Boolean);
  const warning = problem && h("div", "bad", word("audio_problem", problem));
  return (warning || lines.length > 0) && [warning, lines.map((line) => h("div", {}, line))];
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
