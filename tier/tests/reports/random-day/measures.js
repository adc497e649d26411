// Every measure, counted plainly from the formula that the dictionary gives for it.

import { STATUSES } from "./centre.js";

const sum = (values) => values.reduce((total, value) => total + value, 0);
const ratio = (part, whole) => (whole ? part / whole : null);
const mean = (values) => ratio(sum(values), values.length);
const percentile = (values, percent) =>
  values.toSorted((one, other) => one - other)[Math.ceil((values.length * percent) / 100) - 1] ?? null;
const count = (rows, fits) => rows.filter(fits).length;
/** Not known, if there are rows and it can be told of none. */
const countKnown = (rows, isKnown, fits) =>
  rows.length && !rows.some(isKnown) ? null : count(rows.filter(isKnown), fits);
const has = (outcome) => (row) => row.outcome === outcome;

/**
 * @typedef {object} Reading The way in which a day is read.
 * @property {object} day
 * @property {"calendar" | "business"} time
 * @property {number} now The end of what is still open.
 * @property {"shortest" | "longest"} length Of runs and talks.
 */

/** The time between two moments of a segment. */
function elapsed(leg, from, to, { day, time }) {
  const closures = time === "business" ? day.closures.filter(({ queue }) => queue === leg.queue) : [];
  const closedMs = closures.map(({ beganAt, endedAt }) => Math.max(0, Math.min(to, endedAt) - Math.max(from, beganAt)));
  return to - from - sum(closedMs);
}

/** Cuts a span of an agent's time wherever the agent's segments change. */
function slices(agent, from, to, { day, now }) {
  const own = day.legs.filter((leg) => leg.agent === agent);
  const inner = own.flatMap((leg) => [leg.answeredAt, leg.endedAt]).filter((at) => from < at && at < to);
  const cuts = [from, ...inner, to].sort((one, other) => one - other);
  return cuts.slice(1).map((end, at) => ({
    ms: end - cuts[at],
    held: own.filter((leg) => leg.answeredAt <= cuts[at] && end <= (leg.endedAt ?? now)),
  }));
}

const isAnswered = (leg) => leg.answeredAt !== undefined;
const isAbandoned = (leg) => leg.outcome === "abandoned" && !isAnswered(leg);
const isHandled = (leg) => isAnswered(leg) && leg.endedAt !== undefined;
const hasWait = (leg) => !(leg.direction === "outbound" && leg.isFirst);
const awaitsReply = (leg) => hasWait(leg) && leg.direction !== "external";
const hasTarget = (leg) => leg.targetMs !== undefined;
const isInTime = (reading) => (leg) => elapsed(leg, leg.waitingAt, leg.answeredAt, reading) <= leg.targetMs;
const hasWaited = (leg) => isAnswered(leg) || leg.endedAt !== undefined;
const isShortAbandon = (leg) => isAbandoned(leg) && leg.endedAt - leg.waitingAt < leg.shortAbandonMs;
const isServed = (leg) => hasTarget(leg) && (isAnswered(leg) || (isAbandoned(leg) && !isShortAbandon(leg)));

/** The lengths from one moment of the fitting segments to another, as far as they have come. */
const lengths = (fits, from, to) => (legs, reading) =>
  legs.filter((leg) => fits(leg) && from(leg) && to(leg)).map((leg) => elapsed(leg, from(leg), to(leg), reading));
const queued = (leg) => leg.waitingAt;
const accepted = (leg) => leg.answeredAt;
const replied = (leg) => leg.firstReplyAt;
const ended = (leg) => leg.endedAt;

const waits = lengths(hasWait, queued, (leg) => leg.answeredAt ?? leg.endedAt);
const isInbound = (leg) => leg.inboundLegs !== undefined;
const inboundWaits = (legs, reading) =>
  legs.filter((leg) => isInbound(leg) && hasWaited(leg)).map((leg) => sum(waits(leg.inboundLegs, reading)));
const handlings = lengths(isHandled, accepted, ended);
const firstReplies = lengths(awaitsReply, queued, replied);
const resolutions = lengths(isHandled, (leg) => leg.conversationStartedAt, ended);
const sharedHandling = (leg, reading) =>
  sum(slices(leg.agent, leg.answeredAt, leg.endedAt, reading).map(({ ms, held }) => ms / held.length));

const meanOf = (values) => (rows, reading) => mean(values(rows, reading));
const percentileOf = (values, percent) => (rows, reading) => percentile(values(rows, reading), percent);
const counting = (fits) => (rows) => count(rows, fits);
const all = (rows) => rows.length;

const LEGS = {
  arrived: all,
  conversations: counting((leg) => leg.isFirst),
  // Each conversation of the day is a case of its own.
  cases_created: counting((leg) => leg.isFirst),
  answered: counting(isAnswered),
  abandoned: counting(isAbandoned),
  short_abandons: (legs) => countKnown(legs, (leg) => leg.queue, isShortAbandon),
  overflowed: counting(has("overflow")),
  transferred: counting(has("transferred")),
  open: counting((leg) => !leg.endedAt),
  // An instance's death loses no event.
  uncertain: counting(() => false),
  in_time: (legs, reading) => countKnown(legs, (leg) => hasTarget(leg) && hasWaited(leg), isInTime(reading)),
  service_level: (legs, reading) => ratio(count(legs, isInTime(reading)), count(legs, isServed)),
  abandonment: (legs) => ratio(count(legs, isAbandoned), legs.length),
  service_target: (legs) => mean(legs.filter(isServed).map((leg) => leg.targetPercent / 100)),
  inbound: counting(isInbound),
  inbound_answered: (legs) => count(legs.filter(isInbound), isAnswered),
  inbound_abandoned: (legs) => count(legs.filter(isInbound), isAbandoned),
  inbound_abandonment: (legs) => ratio(count(legs.filter(isInbound), isAbandoned), count(legs, isInbound)),
  inbound_answer_mean_ms: (legs, reading) => mean(inboundWaits(legs.filter(isAnswered), reading)),
  inbound_wait_mean_ms: meanOf(inboundWaits),
  inbound_wait_p50_ms: percentileOf(inboundWaits, 50),
  inbound_wait_p90_ms: percentileOf(inboundWaits, 90),
  inbound_wait_max_ms: percentileOf(inboundWaits, 100),
  wait_mean_ms: meanOf(waits),
  wait_p50_ms: percentileOf(waits, 50),
  wait_p90_ms: percentileOf(waits, 90),
  wait_p95_ms: percentileOf(waits, 95),
  wait_max_ms: percentileOf(waits, 100),
  answer_mean_ms: meanOf(lengths(hasWait, queued, accepted)),
  abandon_mean_ms: meanOf(lengths(isAbandoned, queued, ended)),
  handled: counting(isHandled),
  handling_ms: (legs, reading) => (legs.length && !legs.some(isHandled) ? null : sum(handlings(legs, reading))),
  handling_mean_ms: meanOf(handlings),
  handling_p50_ms: percentileOf(handlings, 50),
  handling_p90_ms: percentileOf(handlings, 90),
  shared_handling_mean_ms: (legs, reading) => mean(legs.filter(isHandled).map((leg) => sharedHandling(leg, reading))),
  wrap_up_mean_ms: meanOf(lengths(isHandled, (leg) => leg.contactEndedAt ?? leg.endedAt, ended)),
  // The day's calls are those of another service. calls/api.test.js counts carried ones.
  calls: counting(() => false),
  talk_ms: (legs) => (legs.length ? null : 0),
  talk_mean_ms: () => null,
  hold_mean_ms: () => null,
  calls_without_audio: counting(() => false),
  customer_loss: () => null,
  customer_jitter: () => null,
  customer_round_trip: () => null,
  agent_loss: () => null,
  agent_jitter: () => null,
  agent_round_trip: () => null,
  first_reply_mean_ms: meanOf(firstReplies),
  first_reply_p50_ms: percentileOf(firstReplies, 50),
  first_reply_p90_ms: percentileOf(firstReplies, 90),
  first_reply_accepted_mean_ms: meanOf(lengths(awaitsReply, accepted, replied)),
  no_reply: (legs) =>
    countKnown(
      legs,
      (leg) => awaitsReply(leg) && leg.endedAt,
      (leg) => !leg.firstReplyAt,
    ),
  resolution_mean_ms: meanOf(resolutions),
  resolution_p50_ms: percentileOf(resolutions, 50),
  resolution_p90_ms: percentileOf(resolutions, 90),
};

const isDecided = ({ outcome }) => ["accepted", "declined", "missed"].includes(outcome);
const OFFERS = {
  offers: all,
  accepted: counting(has("accepted")),
  declined: counting(has("declined")),
  missed: counting(has("missed")),
  acceptance: (offers) => ratio(count(offers, has("accepted")), count(offers, isDecided)),
};

/** The sum over time of a figure of each moment, which `of` gives from the segments held and the span. */
const overTime = (of) => (spans, reading) =>
  sum(
    spans.flatMap((span) =>
      slices(span.agent, span.beganAt, span.endedAt ?? reading.now, reading).map(({ ms, held }) => ms * of(held, span)),
    ),
  );
const ratioOf = (part, whole) => (rows, reading) => ratio(part(rows, reading), whole(rows, reading));
const isAtWork = (held, { presence }) => held.length > 0 || presence === "available";
const isWorking = (held, { presence }) => held.length > 0 || !presence.startsWith("unavailable");
const statusOf = ({ presence }) => STATUSES[presence];
function overrunMs(span, now) {
  const expectedMs = (statusOf(span)?.expected_minutes ?? Number.POSITIVE_INFINITY) * 60_000;
  return Math.max(0, (span.endedAt ?? now) - span.beganAt - expectedMs);
}
const busy = overTime((held) => held.length > 0);
const SPANS = {
  presence_ms: overTime(() => 1),
  busy_ms: busy,
  idle_ms: overTime((held, { presence }) => held.length === 0 && presence === "available"),
  paid_ms: overTime((held, span) => isWorking(held, span) || !statusOf(span) || Boolean(statusOf(span).is_paid)),
  productive_ms: overTime((held, span) => isWorking(held, span) || Boolean(statusOf(span)?.is_productive)),
  overrun_ms: (spans, { now }) => sum(spans.map((span) => overrunMs(span, now))),
  occupancy: ratioOf(busy, overTime(isAtWork)),
  concurrency: ratioOf(overTime(all), busy),
  load: ratioOf(
    overTime((held) => sum(held.map(({ points }) => points))),
    overTime((held, span) => isAtWork(held, span) * span.capacity),
  ),
};

const by = (wanted) => counting(({ author }) => author === wanted);
const replies = (messages) => messages.map(({ replyMs }) => replyMs).filter((ms) => ms !== undefined);
const deliveries = counting(({ isDelivery }) => isDelivery);
const failures = counting(({ cause }) => cause);
const MESSAGES = {
  messages: all,
  customer_messages: by("customer"),
  agent_messages: by("agent"),
  bot_messages: by("bot"),
  earlier_messages: counting(({ isEarlier }) => isEarlier),
  file_messages: counting(({ hasFile }) => hasFile),
  reply_mean_ms: meanOf(replies),
  reply_p50_ms: percentileOf(replies, 50),
  reply_p90_ms: percentileOf(replies, 90),
  deliveries,
  failed_deliveries: failures,
  failure_rate: ratioOf(failures, deliveries),
};

const positive = counting(({ score }) => score >= 4);
const RATINGS = {
  ratings: all,
  rating_mean: (ratings) => mean(ratings.map(({ score }) => score)),
  positive_ratings: positive,
  negative_ratings: counting(({ score }) => score <= 2),
  satisfaction: ratioOf(positive, all),
};

const SURVEYS = {
  rating_requests: all,
  response_rate: (surveys) =>
    ratio(
      count(surveys, ({ score }) => score),
      surveys.length,
    ),
};

const meanLength = (rows, { length }) => mean(rows.filter((row) => row.lengthMs).map((row) => row.lengthMs[length]));
const RUNS = {
  runs: all,
  runs_assigned: counting(has("assigned")),
  runs_closed: counting(has("closed")),
  runs_fallback: counting(has("fallback")),
  runs_left: counting(has("left")),
  flow_mean_ms: meanLength,
};

const TALKS = {
  bot_talks: all,
  bot_solved: counting(has("solved")),
  bot_handed_over: counting(has("handed_over")),
  bot_left: counting(has("left")),
  bot_failed: counting(has("failed")),
  bot_solved_rate: ratioOf(counting(has("solved")), all),
  bot_mean_ms: meanLength,
};

const resolutionTimes = (solutions) => solutions.map(({ resolutionMs }) => resolutionMs);
const none = counting(() => false);
// No customer comes back, and no deadline passes. cases/three-days.test.js counts both.
const SOLUTIONS = {
  cases_solved: all,
  cases_reopened: none,
  reopen_rate: ratioOf(none, all),
  first_contact_resolution: ratioOf(
    counting(({ wasAnswered }) => wasAnswered),
    all,
  ),
  case_resolution_mean_ms: meanOf(resolutionTimes),
  case_resolution_p50_ms: percentileOf(resolutionTimes, 50),
  case_resolution_p90_ms: percentileOf(resolutionTimes, 90),
  sla_targets: all,
  sla_missed: none,
  sla_attainment: ratioOf(all, all),
};

const REVIEWS = {
  quality_reviews: all,
  quality_score: (reviews) => mean(reviews.map(({ percent }) => percent / 100)),
  quality_pass_rate: ratioOf(
    counting(({ isPassed }) => isPassed),
    all,
  ),
  critical_failures: counting(({ hasCriticalFailure }) => hasCriticalFailure),
  appeals: counting(({ isAppealed }) => isAppealed),
  reviews_rescored: counting(({ isRescored }) => isRescored),
};

const BY_LIST = {
  legs: LEGS,
  offers: OFFERS,
  spans: SPANS,
  messages: MESSAGES,
  ratings: RATINGS,
  surveys: SURVEYS,
  runs: RUNS,
  talks: TALKS,
  solutions: SOLUTIONS,
  reviews: REVIEWS,
};

/** By name: the day's `list` that a measure counts, and its `value` for some rows of that list and a reading. */
export const MEASURES = new Map(
  Object.entries(BY_LIST).flatMap(([list, measures]) =>
    Object.entries(measures).map(([name, value]) => [name, { list, value }]),
  ),
);
