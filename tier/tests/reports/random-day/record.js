// The day as plain lists, from the cluster's events and the conversations' pages. Nothing here reads the store's facts.
// A field that has the name of a dimension holds the id of its key.

import { QUEUES } from "./centre.js";

const TAKE_BACK_REASON = "flow: its wait has run out";
const OFFER_OUTCOMES = { accepted: "accepted", rejected: "declined", timed_out: "missed", revoked: "withdrawn" };

const placeOf = ({ touchpoint: { channel, touchpoint } }) => ({ channel, touchpoint });

/** A segment is one wait and one agent's work. */
function legsOf(visit) {
  const { queues } = visit.centre;
  const legs = [];
  const open = () => legs.find((leg) => !leg.endedAt);
  const end = (outcome, { at, atUs }) => Object.assign(open(), { outcome, endedAt: at, endedAtUs: atUs });
  function begin(queue, { at, atUs, cause }) {
    const former = legs.at(-1);
    const settings = QUEUES[Object.keys(queues).find((name) => queues[name] === queue)];
    const ownTarget = settings?.channelTargets?.[visit.touchpoint.channel];
    legs.push({
      ...placeOf(visit),
      ...settings,
      targetMs: ownTarget?.within_ms ?? settings?.targetMs,
      targetPercent: ownTarget?.percent ?? 80,
      ...{ queue, agent: "", direction: visit.direction, outcome: "", disposition: "" },
      priority: `${visit.events("arrived").findLast((arrival) => arrival.at <= at).priority}`,
      tag: visit.tags.size ? [...visit.tags] : "",
      ...{ isFirst: !former, waitingAt: at },
      standsSinceUs: cause === "overflow" ? former.standsSinceUs + former.overflowMs * 1000 : atUs,
    });
  }

  for (const event of visit.events()) {
    switch (event.type) {
      case "waiting":
        if (event.cause === "overflow") end("overflow", event);
        if (event.cause === "owner_gone") legs.at(-1).outcome = "agent_gone";
        if (!open()) begin((event.place.queues ?? event.place.inbox)?.[0] ?? "", event);
        break;
      case "assigned":
        if (!open()) begin("", event);
        Object.assign(open(), { agent: event.agent, points: event.weight });
        Object.assign(open(), { answeredAt: event.at, answeredAtUs: event.atUs });
        break;
      case "released":
        end("transferred", event);
        break;
      case "contact_ended":
        open().contactEndedAt = event.at;
        break;
      case "ended":
        open().disposition = event.disposition ?? "";
        if (event.agent) open().conversationStartedAt = visit.view.summary.started_at;
        end(event.reason === TAKE_BACK_REASON ? "overflow" : event.ending, event);
        break;
    }
  }
  const decisive = legs.find((leg) => leg.answeredAt) ?? legs.at(-1);
  if (decisive && visit.direction !== "outbound") decisive.inboundLegs = legs.slice(0, legs.indexOf(decisive) + 1);
  return legs;
}

/** A message belongs to the segment of the agent who had joined last, and before that to the first. */
function messagesOf(visit, legs) {
  const joinings = legs.filter((leg) => leg.answeredAt);
  const messages = [];
  let [leg, isInFlow, unansweredSince] = [legs[0], visit.run !== undefined, undefined];
  for (const { kind, event, author, sent_at: sentAt, files, delivery } of visit.view.messages) {
    if (event === "joined") [leg, isInFlow] = [joinings.shift(), false];
    if (kind !== "text" && kind !== "earlier") continue;
    const message = {
      ...placeOf(visit),
      ...{ queue: leg?.queue ?? "", agent: leg?.agent ?? "", author },
      direction: author === "customer" ? "inbound" : "outbound",
      cause: delivery?.state === "failed" ? delivery.cause : "",
      isEarlier: kind === "earlier" || isInFlow,
      hasFile: files?.length > 0,
      isDelivery: visit.touchpoint.channel === "email" && author !== "customer",
    };
    if (author === "customer" && !message.isEarlier) unansweredSince ??= sentAt;
    if (author === "agent") {
      leg.firstReplyAt ??= sentAt;
      message.replyMs = unansweredSince && sentAt - unansweredSince;
      unansweredSince = undefined;
    }
    messages.push(message);
  }
  return messages;
}

function offersOf(visit) {
  return visit.events("offered").map(({ offer, agent, queue }) => {
    const ended = visit.events("offer_ended").find((event) => event.offer === offer);
    const outcome = OFFER_OUTCOMES[ended?.end];
    const reason = outcome === "declined" ? ended.why : "";
    return { ...placeOf(visit), agent, queue: queue ?? "", decline_reason: reason, outcome };
  });
}

/** The question for a rating, with its score if it got one. */
function surveysOf(visit, legs) {
  if (!visit.view.messages.some(({ event }) => event === "ask_rating")) return [];
  const { queue } = legs.findLast((leg) => leg.queue);
  const { agent } = legs.findLast((leg) => leg.agent);
  return [{ ...placeOf(visit), queue, agent, score: visit.score }];
}

/** The tier's clock dates a run, so the test knows only the `shortest` and the `longest` that it can have lasted. */
function runOf(visit, legs) {
  const { flow, ending, bot, botOutcome, endedAfter, endedBefore } = visit.run;
  const { summary, messages } = visit.view;
  const lengths = (beganAfter, beganBefore) =>
    ending && { shortest: Math.max(0, endedAfter - beganBefore), longest: endedBefore - beganAfter };
  const known = { ...placeOf(visit), flow, queue: legs[0]?.queue ?? "" };
  const run = { ...known, outcome: ending ?? "", lengthMs: lengths(summary.started_at, messages[0].sent_at) };
  if (!botOutcome) return { run };
  const firstAnswer = messages.filter(({ author }) => author === "bot")[1];
  const lengthMs = lengths(summary.started_at, firstAnswer.sent_at);
  return { run, talk: { ...known, bot, outcome: botOutcome, lengthMs } };
}

/** A case is solved when the contact with an agent ends. The tier's clock dates that, so its page gives the time. */
function solutionsOf(visit, legs) {
  const last = legs.at(-1);
  if (!last?.answeredAt || !(last.contactEndedAt ?? last.endedAt)) return [];
  const { centre, case: shown } = visit;
  // The day's outbound conversations are at the touchpoints of these two queues.
  const ofTouchpoint = visit.touchpoint.channel === "email" ? centre.queues.Support : centre.queues.Billing;
  const queue = legs.findLast((leg) => leg.queue)?.queue ?? ofTouchpoint;
  const keys = { ...placeOf(visit), queue, agent: last.agent, priority: last.priority, company: "", field: "" };
  const resolutionMs = shown.state_since - shown.created_at;
  const isWritten = visit.direction !== "external" && !visit.view.summary.call;
  const wasAnswered =
    !isWritten || visit.view.messages.some(({ kind, author }) => kind === "text" && author === "agent");
  return [{ ...keys, sla_policy: centre.policy, sla_target: "resolution", resolutionMs, wasAnswered }];
}

/** A review belongs to the queue of its agent's last segment. */
function reviewsOf(visit, legs) {
  const queueOf = ({ agent }) => legs.findLast((leg) => leg.agent === agent).queue;
  return (visit.reviews ?? []).map((review) => ({ ...placeOf(visit), queue: queueOf(review), ...review }));
}

const presenceOf = ({ intent, reason }) => (intent === "unavailable" ? `${intent}:${reason}` : intent);

/** The spans in which an agent is signed in with one presence. */
function spansOf({ agent, capacity }, events) {
  const spans = [];
  let [isSignedIn, presence] = [false, "unavailable:new"];
  for (const { type, at, intent } of events.filter((event) => event.agent === agent)) {
    if (type === "presence_changed") presence = presenceOf(intent);
    else if (type === "session_opened" || type === "lease_lost") isSignedIn = type === "session_opened";
    else continue;
    if (spans.length) spans.at(-1).endedAt ??= at;
    if (isSignedIn) spans.push({ agent, presence, capacity, beganAt: at });
  }
  return spans;
}

/** The spans outside a queue's hours. */
function closuresOf(events) {
  const closures = [];
  for (const { queue, state, at } of events.filter(({ type }) => type === "queue_hours")) {
    if (state === "STATE_CLOSED") closures.push({ queue, beganAt: at });
    else closures.at(-1).endedAt = at;
  }
  return closures;
}

export function record({ events, desks }, visits) {
  const day = { legs: [], messages: [], offers: [], surveys: [], runs: [], talks: [], solutions: [], reviews: [] };
  for (const visit of visits) {
    const legs = legsOf(visit);
    day.legs.push(...legs);
    day.messages.push(...messagesOf(visit, legs));
    day.offers.push(...offersOf(visit));
    day.surveys.push(...surveysOf(visit, legs));
    day.solutions.push(...solutionsOf(visit, legs));
    day.reviews.push(...reviewsOf(visit, legs));
    const { run, talk } = visit.run ? runOf(visit, legs) : {};
    if (run) day.runs.push(run);
    if (talk) day.talks.push(talk);
  }
  day.ratings = day.surveys.filter(({ score }) => score);
  day.spans = [...desks.values()].flatMap((desk) => spansOf(desk, events));
  for (const row of Object.values(day).flat()) row.team = desks.get(row.agent)?.team ?? "";
  day.closures = closuresOf(events);
  return day;
}
