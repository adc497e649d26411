// Rates a connection by the browser's statistics.

/**
 * @typedef {object} Sample
 * @property {number} received packets since the start
 * @property {number} lost packets since the start
 * @property {number} lostOnTheWayOut the share that the media server has lately reported
 * @property {number} jitterMs
 * @property {number} roundTripMs
 * @property {boolean} isRelayed whether the audio passes a TURN server
 */

/** @typedef {{grade: "good" | "fair" | "poor", loss: number, jitterMs: number, roundTripMs: number, isRelayed: boolean}} Quality */

const GOOD_MAX = { loss: 0.02, jitterMs: 30, roundTripMs: 300 };
const FAIR_MAX = { loss: 0.08, jitterMs: 80, roundTripMs: 600 };

/** @param {RTCStatsReport} report @returns {Sample} */
export function readSample(report) {
  const all = [...report.values()];
  const incoming = all.find(({ type }) => type === "inbound-rtp");
  const outgoing = all.find(({ type }) => type === "remote-inbound-rtp");
  // Firefox names no selected pair, and Chromium may have nominated several.
  const selected = report.get(all.find(({ type }) => type === "transport")?.selectedCandidatePairId);
  const route = selected ?? all.find(({ type, nominated }) => type === "candidate-pair" && nominated);
  return {
    received: incoming?.packetsReceived ?? 0,
    lost: incoming?.packetsLost ?? 0,
    lostOnTheWayOut: outgoing?.fractionLost ?? 0,
    jitterMs: Math.round(1000 * (incoming?.jitter ?? 0)),
    roundTripMs: Math.round(1000 * (route?.currentRoundTripTime ?? outgoing?.roundTripTime ?? 0)),
    isRelayed: Boolean(report.get(route?.localCandidateId)?.relayProtocol),
  };
}

/** The quality between two samples, in the worse direction. @param {Sample} earlier @param {Sample} later @returns {Quality} */
export function rate(earlier, later) {
  const received = later.received - earlier.received;
  const lost = Math.max(0, later.lost - earlier.lost);
  // The media server also sends silence, so no packets at all means that all were lost.
  const loss = Math.max(received > 0 ? lost / (lost + received) : 1, later.lostOnTheWayOut);
  const { jitterMs, roundTripMs, isRelayed } = later;
  const isWithin = (/** @type {typeof GOOD_MAX} */ most) =>
    loss <= most.loss && jitterMs <= most.jitterMs && roundTripMs <= most.roundTripMs;
  const grade = isWithin(GOOD_MAX) ? "good" : isWithin(FAIR_MAX) ? "fair" : "poor";
  return { grade, loss, jitterMs, roundTripMs, isRelayed };
}
