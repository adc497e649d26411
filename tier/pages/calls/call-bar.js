// The bar of the agent's calls, below the top bar of every screen.

import "./load-styles.js";
import "./callbacks.js";
import { transfer } from "../desk/actions/transfer.js";
import { simulatedBadge } from "../desk/lists/call-badges.js";
import { focus, h, patch } from "../lib/dom.js";
import { asClock } from "../lib/duration.js";
import { icon } from "../lib/icons.js";
import { Problem } from "../lib/net.js";
import { inTab } from "../lib/storage.js";
import { fill, isolated, t, word } from "../lib/text.js";
import { attempt, button, iconButton, once } from "../lib/ui.js";
import { call, command, desk, directory, navigate, now, on, QUIET, url } from "../shell/session.js";
import { changePhone, usesBrowser } from "./agent-phone.js";
import { additions, callRow, conferenceView, phoneControls, phoneView } from "./call-controls.js";
import { followed } from "./call-tracker.js";
import { callCustomer, dial } from "./dial.js";

/** @typedef {import("./call-tracker.js").TrackedCall} TrackedCall */

const bar = h("section", { class: "calls", tabindex: -1, "aria-label": t("call_bar"), "aria-live": "polite" });

/** The time since the call was connected. @param {TrackedCall} one */
function timer({ call }) {
  if (!call?.answered_at) return null;
  const text = asClock((call.ended_at ?? now()) - call.answered_at);
  return h("span", { key: "timer", role: "timer", "aria-live": "off", title: t("call_length") }, text);
}

/** @param {TrackedCall} one */
function stateOf({ id, call, summary, isHeldAtPhone }) {
  const state = call?.outcome || (isHeldAtPhone ? "held_at_phone" : call?.state) || "waiting";
  if (state === "ringing_agent" && phoneView.hasAnswered(id)) return "waiting";
  return state === "agent_unreached" && usesBrowser(summary?.touchpoint) ? "browser_unreached" : state;
}

/** The call's state, and advice for the agent. @param {TrackedCall} one */
function words(one) {
  const { call, name, transfer, summary } = one;
  const state = stateOf(one);
  const values = { name: isolated(name), phone: directory.phone };
  const topic = one.hasFailed && summary?.is_emergency ? "emergency_failed" : state;
  const advice =
    transfer && !call?.outcome
      ? fill(word("call_event", transfer.event ?? ""), { name: isolated(transfer.name ?? "") })
      : fill(word("call_advice", topic, ""), values);
  const number = summary?.number !== name && summary?.number;
  return h(
    "div",
    "words",
    h("strong", {}, fill(word("call_says", state, t("call_says.completed")), values)),
    h("span", {}, advice || (number && h("bdi", { dir: "ltr" }, number))),
  );
}

/** Hold and Resume share one element, so that it keeps the focus. @param {string} conversation @param {boolean} isHeld */
function holdButton(conversation, isHeld) {
  const label = t(isHeld ? "call_resume" : "call_hold");
  const onclick = once(() => call("calls/hold", { conversation, is_held: !isHeld }));
  const look = isHeld ? "primary" : null;
  return h(
    "button",
    { type: "button", key: "hold", class: look, title: `${label} (Alt+L)`, "aria-keyshortcuts": "Alt+L", onclick },
    icon(isHeld ? "play" : "pause"),
    h("span", {}, label),
  );
}

/** @param {string} id */
const isOpen = (id) => location.pathname === `/desk/${id}`;

/** @param {string} id */
const open = (id) => navigate(url(`/desk/${id}`));

/** A call outlasts the desk's session, and can then only be ended at the phone. @param {string} conversation */
async function hangUp(conversation) {
  try {
    await command("EndContact", { conversation });
  } catch (error) {
    const atPhone = Problem.of(error).reason === "NO_LEASE" && phoneView.hangUp(conversation);
    if (!atPhone) throw error;
    await atPhone;
  }
}

/** @param {TrackedCall} one @param {Summary} summary @param {Api.Call} call */
function liveControls(one, summary, { state, is_held }) {
  const { id, routing: conversation } = summary;
  const handOver = () =>
    transfer(
      summary,
      (target) => command("Transfer", { conversation, target }),
      bar.querySelector(".controls") ?? undefined,
    );
  return [
    phoneControls(id),
    (state === "talking" || state === "held") && [
      !one.isHeldAtPhone && holdButton(id, is_held),
      additions.controls.map((draw) => draw(one)),
      button(t("call_transfer"), handOver, { icon: "transfer", keys: "Alt+S" }),
    ],
    !isOpen(id) && button(t("call_notes"), () => open(id), { icon: "edit" }),
    conferenceView.leaveButton(id) ||
      button(t("call_hang_up"), () => hangUp(conversation), { icon: "hang_up", look: "danger", keys: "Alt+G" }),
  ];
}

/** The agent must review a wrong number before it is dialled again. @param {TrackedCall} one @param {Summary} summary */
function callAgain({ name, call }, { root, continues, number, touchpoint }) {
  const callee = { contact: root, continues };
  return call?.outcome === "wrong_number" ? callCustomer(callee, true) : dial(callee, name, { number, touchpoint });
}

/** A wrap-up still uses the call's capacity, so it must be completed before the agent calls again. @param {TrackedCall} one */
function controls(one) {
  const { id, summary, call, stage } = one;
  if (stage === "wrapping") return !isOpen(id) && button(t("call_wrap_up"), () => open(id), { look: "primary" });
  if (stage) return summary && call && !call.outcome && liveControls(one, summary, call);
  if (!call?.outcome) return null;
  return [
    call.outcome === "agent_unreached" && button(t("own_phone_change"), changePhone),
    one.hasFailed && summary?.number && button(t("call_again"), () => callAgain(one, summary)),
    iconButton("close", t("call_dismiss"), () => one.dismiss()),
  ];
}

/** @param {TrackedCall} one */
function row(one) {
  const look = one.hasFailed ? "failed" : (one.call?.state ?? "waiting");
  return h(
    "div",
    { class: `call-row ${look}`, key: one.id },
    h("span", "sign", icon(one.hasFailed ? "warning" : "phone")),
    words(one),
    one.summary && simulatedBadge(one.summary),
    timer(one),
    h("div", "controls", controls(one)),
  );
}

/** @param {TrackedCall} one */
function missingAudioRow({ id, call, name }) {
  const side = call?.side_without_audio;
  if (!side || call.outcome) return null;
  const title = t(`missing_audio.${side}`, { name: isolated(name) });
  return callRow({
    key: `${id} audio`,
    look: "failed",
    sign: "warning",
    title,
    detail: t(`missing_audio_advice.${side}`),
  });
}

/** An agent whose phone no line may dial gets no calls, and would not otherwise find out. */
function phoneReminder() {
  const { phone, lines } = directory;
  const isReachable = usesBrowser() || (phone && lines.some(({ may_ring_own }) => may_ring_own));
  if (isReachable || !lines.length || inTab.get("needs_no_phone")) return null;
  const putOff = () => {
    inTab.set("needs_no_phone", true);
    show();
  };
  const choices = [
    button(t(phone ? "own_phone_change" : "own_phone_set"), changePhone),
    iconButton("close", t("own_phone_later"), putOff),
  ];
  const detail = phone ? t("own_phone_forbidden", { phone: isolated(phone) }) : t("own_phone_missing");
  return callRow({ key: "phone", look: "failed", sign: "warning", detail, controls: choices });
}

function show() {
  const hadFocus = bar.contains(document.activeElement);
  const shown = [...followed.values()].filter(({ isGone }) => !isGone);
  const ownRows = !QUIET.includes(desk.status) && [phoneReminder(), shown.map(row), shown.map(missingAudioRow)];
  const addedRows = additions.rows.map((draw) => draw());
  patch(bar, ownRows, addedRows, phoneView.rows());
  if (hadFocus && !bar.childElementCount) focus(document.querySelector("main"));
}

function addAudioFeatures() {
  if (directory.browser_phone?.is_available) attempt(() => import("./audio-features.js").then(show));
}

document.querySelector("main")?.before(bar);
on(["directory"], addAudioFeatures);
addAudioFeatures();
on(["desk", "directory", "second", "calls"], show);
show();
