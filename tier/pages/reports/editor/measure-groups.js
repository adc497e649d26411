// The groups in which the builder lists measures.

/** A measure belongs to the first group whose pattern its ID matches. */
const PATTERNS = {
  inbound: /^inbound/,
  volume: /^(arrived|conversations|answered|abandoned|short_abandons|overflowed|transferred|open|uncertain)$/,
  service: /^(in_time|service_|abandon|wait_|answer_)/,
  handling: /^(handl|shared_handling|wrap_up)/,
  calls: /^(calls|talk_|hold_)|_(loss|jitter|round_trip)$/,
  replies: /reply|^resolution_/,
  offers: /^(offers|accept|declined|missed)/,
  agent_time: /^(presence_|busy_|idle_|paid_|productive_|overrun_|occupancy|concurrency|load)/,
  adherence: /^(adherence|conformance|scheduled_|out_of_adherence_|planned_work_|worked_|unknown_status_)/,
  forecasts: /^(forecast_|actual_)/,
  messages: /messages$|deliveries$|^failure_rate/,
  flows: /^(runs|flow_)/,
  bots: /^bot_/,
  cases: /^(case|reopen_|first_contact_)|backlog$/,
  sla: /^sla_/,
  quality: /^(quality_|critical_|appeals|reviews_)/,
  ratings: /rating|^satisfaction|^response_rate/,
};

/** @param {Measure} measure */
const groupOf = (measure) => Object.entries(PATTERNS).find(([, pattern]) => pattern.test(measure))?.[0] ?? "other";

/** The groups that have any of these measures. @param {Measure[]} measures */
export const grouped = (measures) =>
  [...Object.keys(PATTERNS), "other"]
    .map((group) => ({ group, members: measures.filter((one) => groupOf(one) === group) }))
    .filter(({ members }) => members.length > 0);
