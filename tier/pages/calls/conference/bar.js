// What the call bar shows of a call's guests: to its owner a row for each, and to a guest a row of their own.

import "./load-texts.js";
import { isolated, t, word } from "../../lib/text.js";
import { button } from "../../lib/ui.js";
import { call, desk, now } from "../../shell/session.js";
import { addControls, addRows, callRow, conferenceView, phoneControls } from "../call-controls.js";
import { followed } from "../call-tracker.js";
import { consult } from "./consult.js";
import { modeButtons } from "./monitor.js";
import { current, liveGuests } from "./state.js";

/** The time for which the owner sees that a guest has left, or was not reached. */
const ENDED_MS = 10_000;
/** The endings that the owner has not caused. @type {Api.CallGuestOutcome[]} */
const UNEXPECTED = ["left", "time_limit", "busy", "no_answer", "wrong_number", "failed"];

const isConsulting = () => liveGuests().some(({ role }) => role === "consulted");

/** @param {string} conversation */
const leaveButton = (conversation) =>
  button(t("conference_leave"), () => call("conferences/leave", { conversation }), {
    icon: "hang_up",
    look: "danger",
    keys: "Alt+G",
  });

/** @param {Api.CallGuest} guest @param {boolean} isHeld whether the customer is on hold */
function stateOf({ role, has_answered, takes_over }, isHeld) {
  if (takes_over || role === "successor") return "transferring";
  if (!has_answered) return "ringing";
  if (role === "consulted" && !isHeld) return "waiting";
  if (role === "member" && isHeld) return isConsulting() ? "waiting" : "apart";
  return role;
}

/** @param {string} conversation @param {Api.CallGuest} guest @param {boolean} isHeld */
function guestControls(conversation, { id, role, has_answered, takes_over }, isHeld) {
  /** @param {TextKey} label @param {"merge" | "remove" | "transfer"} action @param {string} [look] */
  const control = (label, action, look) =>
    button(t(label), () => call(`conferences/${action}`, { conversation, guest: id }), { look });
  if (role !== "consulted" && role !== "member") return null;
  if (!has_answered || takes_over) return control("cancel", "remove");
  if (role === "member") return [control("conference_hand_over", "transfer"), control("conference_remove", "remove")];
  return [
    button(t("consult_switch"), () => call("calls/hold", { conversation, is_held: !isHeld })),
    control("conference_start", "merge"),
    control("consult_transfer", "transfer", "primary"),
    control("consult_end", "remove"),
  ];
}

/** @param {string} conversation @param {Api.CallGuest} guest @param {boolean} isHeld */
function guestRow(conversation, guest, isHeld) {
  const state = stateOf(guest, isHeld);
  if (state === "listening") return null;
  const values = { name: isolated(guest.name) };
  return callRow({
    key: guest.id,
    look: `guest ${!guest.has_answered ? "ringing_agent" : state === "waiting" ? "held" : "talking"}`,
    sign: "people",
    title: t(`guest_state.${state}`, values),
    detail: t(`guest_advice.${state}`, values),
    controls: guestControls(conversation, guest, isHeld),
  });
}

/** @param {Api.CallGuest} guest @param {boolean} isHeld */
function endedRow({ id, name, has_answered, outcome, ended_at }, isHeld) {
  if (!UNEXPECTED.includes(outcome) || now() - (ended_at ?? 0) > ENDED_MS) return null;
  const values = { name: isolated(name), text: word("call", outcome, t("call.no_answer")) };
  return callRow({
    key: id,
    look: has_answered ? "ended" : "failed",
    sign: has_answered ? "people" : "warning",
    title: t(has_answered ? "event.guest_left" : "event.guest_unreached", values),
    detail: t(isHeld ? "customer_still_held" : "customer_hears_you"),
  });
}

/** @param {Api.Conference} conference */
function ownerRows({ conversation, guests }) {
  const own = followed.get(conversation);
  if (!own?.call || own.call.outcome || own.isGone) return null;
  const isHeld = own.call.is_held;
  return guests.map((guest) => (guest.outcome ? endedRow(guest, isHeld) : guestRow(conversation, guest, isHeld)));
}

/** @param {Api.Conference} conference */
function rowAsGuest({ conversation, owner_name, customer }) {
  const me = liveGuests().find(({ is_me }) => is_me);
  if (!me || me.role === "successor") return null;
  // The offer's card has the buttons to answer.
  if (!me.has_answered && desk.offers.some((offer) => offer.consult)) return null;
  const values = { agent: isolated(owner_name), customer: isolated(customer || t("conference_unknown_caller")) };
  const browserControls = phoneControls(conversation);
  const nextStep = browserControls ? "connecting_audio" : "pick_up";
  return callRow({
    key: me.id,
    look: `guest ${me.has_answered ? "talking" : "ringing_agent"}`,
    sign: "people",
    title: t(`own_role.${me.role}`, values),
    detail: t(me.has_answered ? `own_advice.${me.role}` : nextStep, values),
    controls: [modeButtons(conversation, me.role), browserControls, leaveButton(conversation)],
  });
}

addControls(({ summary, call }) => {
  if (!summary || !call?.has_audio || isConsulting()) return null;
  return button(t("consult"), () => consult(summary, document.querySelector(".calls .controls")), { icon: "people" });
});

addRows(() => {
  const { conference } = current;
  return conference && (conference.is_owner ? ownerRows(conference) : rowAsGuest(conference));
});

conferenceView.leaveButton = (conversation) => {
  const hasHeir = liveGuests().some(({ role }) => role !== "whispering" && role !== "listening");
  return current.conference?.conversation === conversation && hasHeir && leaveButton(conversation);
};
