// Offers ring on every screen, in a corner of their own: they move nothing.

import { callerBadges, numberOf, simulatedBadge } from "../desk/lists/call-badges.js";
import { h, patch } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { span, t } from "../lib/text.js";
import { attempt, button } from "../lib/ui.js";
import { channel, clippedName, priority, routeTags } from "./labels.js";
import { command, desk, directory, emit, navigate, now, on, url } from "./session.js";
import { play } from "./sounds.js";

const RING_EVERY_MS = 5000;

export const offers = h("section", { class: "offers", "aria-label": t("offers"), "aria-live": "assertive" });

/** @type {Set<string>} */
let rung = new Set();
/** An offer may come a moment before its conversation's summary. @type {Set<string>} */
let described = new Set();
/** The cluster's id of a conversation that opens as soon as it is assigned. */
let accepted = "";
/** The cluster's ids of the calls that rang last: they may be answered at the phone. @type {string[]} */
let calling = [];
/** The last call that was answered here, and now waits for the phone. */
let answered = "";

/** The phone in the browser fills this in when it is loaded. */
export const browserPhone = {
  /** Whether an offer waits to be answered in this browser. @type {(offer: Offer) => boolean} */
  rings: () => false,
  /** Whether this browser has answered it. @type {(offer: Offer) => boolean} */
  hasAnswered: () => false,
  /** @type {(offer: Offer) => unknown} */
  answer: () => undefined,
};

/** Just after a reload, the phone may still be loading. @param {Offer} offer */
async function take(offer) {
  if (offer.is_call && directory.browser_phone?.is_chosen) await import("../calls/phone/phone.js");
  await (browserPhone.rings(offer) ? browserPhone.answer(offer) : accept(offer));
}

/** A call is connected by its phone. @param {Offer} offer */
async function accept({ id, routing, automatic, is_call }) {
  if (!automatic) accepted = routing;
  const { connect_by_us } = await command("Accept", { offer: id });
  if (is_call) {
    answered = id;
    show();
  } else if (connect_by_us) await command("Connected", { offer: id });
}

/** @param {Offer} offer */
const awaitsPhone = (offer) =>
  offer.is_call &&
  !browserPhone.rings(offer) &&
  (offer.is_accepted || offer.id === answered || browserPhone.hasAnswered(offer));

/** @param {Offer} offer */
const reject = async (offer) => (await import("./reject-offer.js")).reject(offer);

/** @param {Offer} offer @param {number} at @param {Offer[]} all */
function card(offer, at, all) {
  const { summary } = offer;
  const left = Math.max(0, offer.left_ms - (now() - desk.at));
  const isAnswered = awaitsPhone(offer);
  const nextStep = browserPhone.hasAnswered(offer) ? "connecting_audio" : "pick_up";
  const isDialling = summary?.call?.state === "ringing_customer";
  return h(
    "div",
    { class: offer.is_call ? "offer of-call" : "offer", key: offer.id },
    h(
      "div",
      "about",
      h(
        "div",
        "bar",
        h("strong", "clip grow", summary ? clippedName(summary) : t("conversation")),
        !isAnswered && h("small", { role: "timer", "aria-live": "off" }, span(left, true)),
      ),
      h(
        "div",
        "tags",
        summary && [channel(summary.channel), routeTags(summary), priority(summary.priority), simulatedBadge(summary)],
        offer.transfer &&
          h(
            "span",
            "tag warm",
            offer.consult
              ? t("consultation")
              : t("transferred_by", { name: summary?.agent_name || t("role.supervisor") }),
          ),
      ),
      summary?.call && h("div", "tags caller", numberOf(summary), callerBadges(summary)),
    ),
    offer.note && h("p", { class: "offer-note", dir: "auto" }, h("strong", {}, `${t("note")}: `), offer.note),
    h("p", { class: "clip muted", dir: "auto" }, !offer.note && (summary?.preview || summary?.subject)),
    !at && all.length > 1 && h("b", { class: "count", title: t("offers") }, `+${all.length - 1}`),
    isAnswered
      ? h("strong", "pick-up", icon("phone"), t(isDialling ? "call.ringing_customer" : nextStep))
      : [
          button(t("reject"), () => reject(offer), { keys: "Alt+R" }),
          button(t(offer.is_call ? "call_answer" : "accept"), () => take(offer), { look: "primary", keys: "Alt+A" }),
          h("progress", { max: offer.total_ms, value: left, "aria-hidden": true }),
        ],
  );
}

/** A call that is accepted automatically still has to be picked up. */
const shown = () => desk.offers.filter(({ automatic, is_call }) => !automatic || is_call);
const ringing = () => shown().filter((offer) => !awaitsPhone(offer));

/** @param {Offer} offer */
const sound = (offer) => play(offer.transfer ? "transferred" : offer.automatic ? "assigned" : "offered");

function show() {
  const hadFocus = offers.contains(document.activeElement);
  patch(offers, shown().map(card));
  document.body.style.setProperty("--offers", `${offers.offsetHeight}px`);
  if (hadFocus && !ringing().length) document.querySelector("main")?.focus();
}

on(["desk", "second", "calls"], show);
on(["desk"], () => {
  for (const offer of desk.offers.filter((one) => !rung.has(one.id) && !awaitsPhone(one))) {
    sound(offer);
    if (offer.automatic) attempt(() => accept(offer));
  }
  rung = new Set(desk.offers.map(({ id }) => id));
  const known = shown().filter(({ summary }) => summary);
  for (const { id, summary } of known) if (!described.has(id)) emit("alert", { kind: "offer", about: summary });
  described = new Set(known.map(({ id }) => id));
  const calls = desk.offers.filter(({ is_call }) => is_call);
  if (calls.length) calling = calls.map(({ routing }) => routing);
  const assigned = desk.work.find(({ routing }) => routing === accepted || calling.includes(routing));
  // The list may have a call before its offer is over.
  if (assigned && !calls.some(({ routing }) => routing === assigned.routing)) {
    if (assigned.routing === accepted) accepted = "";
    calling = calling.filter((routing) => routing !== assigned.routing);
    navigate(url(`/desk/${assigned.id}`));
  }
});
setInterval(() => ringing().slice(0, 1).forEach(sound), RING_EVERY_MS);
