// The planner's dialogs. Each shows what a decision would change before it is made.

import { searchable } from "../../components/searchable-choices.js";
import { ask, dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { t, word } from "../../lib/text.js";
import { button, explain } from "../../lib/ui.js";
import { call, directory } from "../../shell/session.js";
import { hoursText, violationText } from "../schedules/violations.js";
import { hoursValues, leaveFields, readLeave } from "./leave-fields.js";
import { isSwap, nameIn, requestDetails } from "./request-list.js";
import { clockRange, leaveText, paidHours, shiftText, today } from "./times.js";

/** @typedef {import("./request-list.js").ScheduleRequest} ScheduleRequest */
/** @typedef {import("./request-list.js").Names} Names */

const LISTED_MAX = 10;

/** @param {ScheduleRequest} request @param {Names} names */
export function requestTitle(request, names) {
  const name = nameIn(names, request.agent);
  if (isSwap(request)) return t("swap_between", { name, colleague: nameIn(names, request.colleague) });
  return `${name}: ${word("leave_kind", request.kind)}`;
}

const answerField = () => field("request_answer", { name: "answer" });

/** @param {string} title @param {Child[]} items */
function effectList(title, items) {
  if (!items.length) return null;
  const shown = items.slice(0, LISTED_MAX).map((item) => h("li", {}, item));
  const more = items.length > LISTED_MAX && h("small", {}, t("and_more", { count: items.length - LISTED_MAX }));
  return h("div", "request-effects", h("h3", {}, title), h("ul", {}, shown), more);
}

/** @param {Api.LeaveCoverage} coverage */
const coverageText = ({ missing_hours_before, missing_hours_after }) =>
  t("leave_coverage_text", {
    before: hoursText(60 * missing_hours_before),
    after: hoursText(60 * missing_hours_after),
  });

/** @param {Api.ShortenedShift} shift */
const shortenedText = ({ before, after }) => `${shiftText(before)} → ${clockRange(after)}`;

/** @param {Api.LeaveEffects} effects */
const leaveEffects = ({ removed_shifts, shortened_shifts, absent_colleagues, coverage }) => [
  removed_shifts.length + shortened_shifts.length === 0 && h("p", "request-effects", t("leave_no_shifts")),
  effectList(t("leave_removed_shifts"), removed_shifts.map(shiftText)),
  effectList(t("leave_shortened_shifts"), shortened_shifts.map(shortenedText)),
  coverage && effectList(t("leave_coverage"), [coverageText(coverage)]),
  effectList(t("leave_absent_colleagues"), absent_colleagues),
];

/** @param {Api.SwapEffects} effects */
function swapEffects({ name, paid_minutes, violations, queues_not_served }) {
  const queues = directory.queues.filter(({ id }) => queues_not_served.includes(id)).map((queue) => queue.name);
  /** @type {Child[]} */
  const items = [paidHours(paid_minutes), ...violations.map((violation) => h("span", "bad", violationText(violation)))];
  if (!violations.length) items.push(t("swap_fits"));
  if (queues.length) items.push(h("span", "remark", t("swap_queues_not_served", { queues: queues.join(", ") })));
  return effectList(t("swap_week_of", { name }), items);
}

/** @param {ScheduleRequest} request @returns {Promise<{effects: Child, canApprove: boolean}>} */
async function loadReview(request) {
  const chosen = { id: request.id, agent: request.agent };
  if (!isSwap(request)) return { effects: leaveEffects(await call("planning/leave/review", chosen)), canApprove: true };
  const review = await call("planning/swaps/review", chosen);
  if (review.outcome !== "checked")
    return { effects: h("p", "bad", word("swap_obstacle", review.outcome)), canApprove: false };
  const canApprove = review.people.every(({ violations }) => !violations.length);
  return { effects: review.people.map(swapEffects), canApprove };
}

/** @param {HTMLDialogElement} element @returns {Promise<string>} */
const whenClosed = (element) =>
  new Promise((resolve) => element.addEventListener("close", () => resolve(element.returnValue)));

/** It is no form, so that Enter after typing the reason for declining cannot approve. @param {ScheduleRequest} request @param {Names} names */
export async function reviewRequest(request, names) {
  const { effects, canApprove } = await loadReview(request);
  const answer = fields([answerField()]);
  const error = h("p", { class: "bad", role: "alert" });

  /** @param {"approve" | "decline"} decision */
  async function decide(decision) {
    const kind = isSwap(request) ? "swaps" : "leave";
    try {
      await call(`planning/${kind}/${decision}`, {
        id: request.id,
        agent: request.agent,
        answer: answer.read().answer,
      });
      element.close();
    } catch (problem) {
      error.textContent = explain(problem);
    }
  }

  const decline = button(t("request_decline"), () => decide("decline"));
  const approve = canApprove && button(t("request_approve"), () => decide("approve"), { look: "primary" });
  const content = h(
    "div",
    "form",
    requestDetails(request, names),
    effects,
    answer.element,
    h("div", "buttons", error, decline, approve),
  );
  const element = dialog(requestTitle(request, names), content);
  await whenClosed(element);
}

/** @param {Api.LeaveRequest} leave @param {Names} names */
export const cancelLeave = (leave, names) =>
  ask(requestTitle(leave, names), {
    text: t("leave_cancel_text", { dates: leaveText(leave) }),
    fields: [answerField()],
    verb: t("leave_cancel"),
    danger: true,
    action: ({ answer }) => call("planning/leave/cancel", { id: leave.id, agent: leave.agent, answer }),
  });

/** @param {string} name @param {Api.LeaveEffects} effects */
async function confirmEffects(name, effects) {
  if (!effects.removed_shifts.length && !effects.shortened_shifts.length) return true;
  const back = button(t("back"), () => element.close());
  const confirm = button(t("confirm"), () => element.close("confirmed"), { look: "primary" });
  const element = dialog(name, h("div", "form", leaveEffects(effects), h("div", "buttons", back, confirm)));
  return (await whenClosed(element)) === "confirmed";
}

/** Resolves with a value if leave was entered. */
export async function enterLeave() {
  const people = await call("planning/requests/people");
  const names = Object.fromEntries(people.map(({ agent, name }) => [agent, name]));
  /** @type {Choice[]} */
  const choices = [["", t("leave_choose_person")], ...Object.entries(names)];
  return ask(t("leave_enter"), {
    fields: [
      searchable(field("agent", { type: "select", required: true, choices })),
      ...leaveFields("leave_note_for_agent"),
    ],
    values: { first_day: today(), ...hoursValues(null) },
    async action(values) {
      const request = { agent: values.agent, leave: readLeave(values) };
      const effects = await call("planning/leave/preview", request);
      if (!(await confirmEffects(names[request.agent], effects))) throw new Error(t("leave_not_saved"));
      await call("planning/leave/enter", request);
    },
  });
}
