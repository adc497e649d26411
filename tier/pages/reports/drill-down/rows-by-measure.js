// The rows behind each measure: the columns that explain it, and which rows they are.

/**
 * @typedef {object} Subject
 * @property {string[]} [columns] those that a list shows besides its usual ones
 * @property {string[]} [businessColumns] instead of these, in business time
 * @property {TextKey} [note] which rows the list has, where the formula does not tell
 * @property {Measure} [count] the measure that counts them
 */

const WAIT = { columns: ["wait_ms"], businessColumns: ["business_wait_ms"] };
/** The column "In time" is by the calendar. */
const SERVICE = { columns: ["is_in_time", "target_ms"], businessColumns: ["business_wait_ms", "target_ms"] };
const HANDLING = ["handling_ms"];
const RATING = ["rating"];
const OFFER = ["offered_at"];
const BOT = ["bot"];
const QUALITY = ["quality_percent", "rating"];

/** @type {[Measure[], Subject][]} */
const SUBJECTS = [
  [["transferred"], { columns: ["is_transferred"] }],
  [["uncertain"], { columns: ["has_gap"] }],
  [["in_time"], SERVICE],
  [["service_level"], { ...SERVICE, note: "reports_drill_service" }],
  [["abandonment"], { note: "reports_drill_abandoned", count: "abandoned" }],
  [["abandon_mean_ms"], { columns: WAIT.columns, count: "abandoned" }],
  [["wait_mean_ms", "answer_mean_ms"], WAIT],
  [["wait_p50_ms", "wait_p90_ms", "wait_p95_ms", "wait_max_ms"], { ...WAIT, note: "reports_drill_all" }],
  [["service_target"], { ...SERVICE, note: "reports_drill_service" }],
  [["inbound_abandonment"], { note: "reports_drill_abandoned", count: "inbound_abandoned" }],
  [["inbound_wait_mean_ms", "inbound_answer_mean_ms"], WAIT],
  [["inbound_wait_p50_ms", "inbound_wait_p90_ms", "inbound_wait_max_ms"], { ...WAIT, note: "reports_drill_all" }],
  [["handling_ms"], { columns: HANDLING }],
  [["handling_mean_ms"], { columns: HANDLING, count: "handled" }],
  [["handling_p50_ms", "handling_p90_ms"], { columns: HANDLING, note: "reports_drill_all", count: "handled" }],
  [["shared_handling_mean_ms"], { columns: ["shared_handling_ms"] }],
  [["wrap_up_mean_ms"], { columns: ["wrap_up_ms"] }],
  [["calls", "talk_ms"], { columns: ["talk_ms"] }],
  [["talk_mean_ms", "hold_mean_ms"], { columns: ["talk_ms", "hold_ms"], count: "calls" }],
  [["calls_without_audio"], { columns: ["has_missing_audio"] }],
  [["customer_loss"], { columns: ["customer_lost_packets", "customer_packets"] }],
  [["customer_jitter", "customer_round_trip"], { columns: ["customer_jitter", "customer_round_trip"] }],
  [["agent_loss"], { columns: ["agent_lost_packets", "agent_packets"] }],
  [["agent_jitter", "agent_round_trip"], { columns: ["agent_jitter", "agent_round_trip"] }],
  [
    ["first_reply_mean_ms", "first_reply_p50_ms", "first_reply_p90_ms"],
    { columns: ["first_reply_ms"], businessColumns: ["business_first_reply_ms"], note: "reports_drill_replied" },
  ],
  [["first_reply_accepted_mean_ms"], { columns: ["first_reply_accepted_ms"], note: "reports_drill_replied" }],
  [["no_reply"], { columns: ["customer_messages", "agent_messages"] }],
  [
    ["resolution_mean_ms", "resolution_p50_ms", "resolution_p90_ms"],
    { columns: ["conversation_duration_ms"], note: "reports_drill_resolved" },
  ],
  [["offers", "accepted", "declined", "missed"], { columns: OFFER, note: "reports_drill_offers" }],
  [["acceptance"], { columns: OFFER, note: "reports_drill_accepted", count: "accepted" }],
  [
    ["presence_ms", "busy_ms", "idle_ms", "paid_ms", "productive_ms", "overrun_ms", "occupancy", "concurrency", "load"],
    { columns: ["assigned_at", "ended_at"], note: "reports_drill_time" },
  ],
  [["earlier_messages"], { columns: ["is_earlier"] }],
  [["file_messages"], { columns: ["has_file"] }],
  [["reply_mean_ms", "reply_p50_ms", "reply_p90_ms"], { columns: ["reply_ms"], note: "reports_drill_replies" }],
  [["failed_deliveries"], { columns: ["cause"] }],
  [["failure_rate"], { columns: ["cause"], note: "reports_drill_failed", count: "failed_deliveries" }],
  [["ratings", "positive_ratings", "negative_ratings", "rating_requests"], { columns: RATING }],
  [["rating_mean"], { columns: RATING, count: "ratings" }],
  [["satisfaction"], { columns: RATING, note: "reports_drill_positive", count: "positive_ratings" }],
  [["response_rate"], { columns: RATING, note: "reports_drill_rated" }],
  [["runs", "runs_assigned", "runs_closed", "runs_fallback", "runs_left", "flow_mean_ms"], { columns: ["flow"] }],
  [["bot_talks", "bot_solved", "bot_handed_over", "bot_left", "bot_failed"], { columns: BOT }],
  [["bot_mean_ms"], { columns: BOT, count: "bot_talks" }],
  [["bot_solved_rate"], { columns: BOT, note: "reports_drill_solved", count: "bot_solved" }],
  [["cases_solved", "cases_reopened"], { note: "reports_drill_cases" }],
  [["reopen_rate"], { note: "reports_drill_reopened", count: "cases_reopened" }],
  [["first_contact_resolution"], { note: "reports_drill_first_contact" }],
  [["case_resolution_mean_ms", "case_resolution_p50_ms", "case_resolution_p90_ms"], { note: "reports_drill_lasting" }],
  [["sla_targets", "sla_missed"], { note: "reports_drill_targets" }],
  [["sla_attainment"], { note: "reports_drill_met" }],
  [
    ["quality_reviews", "quality_score", "critical_failures", "appeals", "reviews_rescored"],
    { columns: QUALITY, note: "reports_drill_reviews" },
  ],
  [["quality_pass_rate"], { columns: QUALITY, note: "reports_drill_passed" }],
];

/** @param {Measure} measure @param {Api.ReportTime} time */
export function subjectOf(measure, time) {
  const { columns = [], businessColumns, note, count } = SUBJECTS.find(([all]) => all.includes(measure))?.[1] ?? {};
  return { columns: (time === "business" && businessColumns) || columns, note, count };
}
