// Warns before the session runs out, and then covers the page instead of leaving it, so that no draft is lost.

import { h, patch } from "../lib/dom.js";
import { coalesce, holdBack, Problem, postAtOnce } from "../lib/net.js";
import { isolated, moment, t } from "../lib/text.js";
import { button, explain } from "../lib/ui.js";
import { desk, directory, now, on, url } from "./session.js";

const IDLE_WARNING_MS = 120_000;
const LAST_WARNING_MS = 600_000;
const REPORT_EVERY_MS = 45_000;
const ASK_EVERY_MS = 10_000;
/** The refusals that the same user can overcome. Any other one ends the page. */
const CURABLE = ["session_ran_out", "network_not_allowed"];

/** The server's last answer, which knows of the user's other windows too. @type {Api.SessionEnds | undefined} */
let ends;
let knownLimits = JSON.stringify(directory.session);
let askedAt = 0;
let reportedAt = 0;
let wasUsed = false;
/** Removes the cover. It is set while the page has one. @type {(() => void) | undefined} */
let uncover;

const isOnCall = () => desk.work.some(({ call }) => call && !call.ended_at);
const lastEnd = () => ends?.last_at ?? directory.session.ends_at;
const isIdleEndNear = () => (ends?.idle_at ?? Number.POSITIVE_INFINITY) - now() < IDLE_WARNING_MS;
const isLastEndNear = () => lastEnd() - now() < LAST_WARNING_MS;
const signInButton = () => button(t("sign_in_again"), () => open("/sign-in?again"), { look: "primary" });

const coverContent = h("div", "body stack");

/** @param {Problem} problem */
function cover(problem) {
  const action = problem.code === "network_not_allowed" ? button(t("session_retry"), ask) : signInButton();
  patch(
    coverContent,
    h("p", {}, explain(problem).replace(/\.?$/, ".")),
    h("p", {}, t("session_work_kept", { name: isolated(directory.user.name) })),
    h("div", "buttons", action),
  );
  if (uncover) return;
  const title = t("session_paused");
  const element = h("dialog", { class: "session-cover", "aria-label": title });
  element.append(h("div", "bar", h("h2", {}, title)), coverContent);
  element.addEventListener("keydown", (event) => event.stopPropagation());
  element.addEventListener("close", () => element.isConnected && element.showModal());
  document.body.append(element);
  element.showModal();
  const release = holdBack();
  uncover = () => {
    uncover = undefined;
    element.remove();
    release();
  };
}

/** Reports any activity, and learns whether the session lives and until when. */
const ask = coalesce(async () => {
  const isReport = !uncover && (wasUsed || isOnCall());
  askedAt = Date.now();
  try {
    const answer = await postAtOnce(url("/api/me/session"), isReport);
    // Another person has signed in, and must not get this one's drafts.
    if (answer.user !== directory.user.id) {
      sessionStorage.clear();
      return location.assign("/");
    }
    if (isReport) [wasUsed, reportedAt] = [false, Date.now()];
    ends = answer;
    uncover?.();
  } catch (error) {
    const problem = Problem.of(error);
    if (CURABLE.includes(problem.code) || (uncover && problem.reason === "UNAUTHENTICATED")) cover(problem);
  }
});

function check() {
  const hasIdleLimit = directory.session.idle_minutes !== null;
  const isNear = isIdleEndNear() || isLastEndNear() || (hasIdleLimit && !ends);
  const hasNews = hasIdleLimit && (wasUsed || isOnCall());
  const isReportDue = hasNews && (isIdleEndNear() || Date.now() - reportedAt > REPORT_EVERY_MS);
  const pause = isReportDue ? 1000 : ASK_EVERY_MS;
  if (!uncover && (isNear || isReportDue) && Date.now() - askedAt > pause) ask();
}

/** The frame draws it again each second. */
export function sessionWarning() {
  if (isLastEndNear()) {
    const text = isOnCall() ? "session_ends_after_call" : "session_ends_at";
    return h("p", { class: "notice", key: "last end" }, t(text, { time: moment(lastEnd()) }), signInButton());
  }
  if (!ends?.idle_at || !isIdleEndNear()) return null;
  const text = t("session_idle", { time: moment(ends.idle_at) });
  return h("p", { class: "notice", key: "idle end" }, text, button(t("session_stay"), ask));
}

for (const sign of ["keydown", "pointermove", "pointerdown", "wheel"]) {
  const note = () => {
    wasUsed = !uncover;
  };
  addEventListener(sign, note, { capture: true, passive: true });
}
// By the server's pings too, since the timers of a hidden tab sleep.
on(["second", "ping"], check);
on(["directory"], () => {
  if (JSON.stringify(directory.session) === knownLimits) return;
  knownLimits = JSON.stringify(directory.session);
  ask();
});
on(["shut_out"], ({ code }) => (CURABLE.includes(code) ? ask() : location.reload()));
addEventListener("storage", ({ key }) => key === "centralita.signed_in_at" && (uncover || isLastEndNear()) && ask());
for (const sign of ["focus", "online"]) addEventListener(sign, () => uncover && ask());
