// Reports by mail: their schedules, each with its last outcome.

import { openMenu } from "../desk/actions/menu.js";
import { ask, dialog } from "../lib/dialog.js";
import { focus, h, patch } from "../lib/dom.js";
import { dateTime, t, word } from "../lib/text.js";
import { attempt, iconButton, once, table } from "../lib/ui.js";
import { brokenMarks, NO_MARKS } from "../references/marks.js";
import { call, directory, navigate, unlessTemporary } from "../shell/session.js";
import { entryOf, library } from "./library.js";
import { HOURS, periodText } from "./time-labels.js";
import { filterText } from "./toolbar/filters.js";
import { zoneName } from "./toolbar/time-zones.js";
import { linkTo, withQuery } from "./url-state.js";

const REFRESH_MS = 2000;

/** @typedef {ReportSchedule["mailings"][number]} Mailing */

let wasScheduleSaved = false;

/** Makes the next screen of reports bring its schedules into view. */
export function noteSavedSchedule() {
  wasScheduleSaved = true;
}

/** The list is at the end of a long screen. A user who is busy elsewhere keeps the focus. @param {HTMLElement} screen */
export function revealSavedSchedule(screen) {
  if (wasScheduleSaved && document.activeElement?.matches("main, body")) focus(screen.querySelector(".schedules"));
  wasScheduleSaved = false;
}

/** @param {Api.MailState} state */
function stateTag(state) {
  const look = { sent: "good", sending: "", waiting: "", unclear: "warm", failed: "bad" }[state];
  return h("span", `tag ${look}`, word("mail_state", state));
}

/** @param {Api.MailCopy} copy */
const obstacleText = ({ obstacle, detail }) =>
  obstacle && h("small", {}, `${word("mail_failure", obstacle)} ${detail}`);

/** @param {ReportSchedule} schedule */
function showMailings({ mailings }) {
  /** @param {Mailing} mailing */
  const section = ({ period, made_at, is_trial, retry_at, state, copies }) =>
    h(
      "section",
      "mailing",
      h("h3", {}, periodText(period)),
      h(
        "small",
        {},
        dateTime(made_at),
        is_trial && ` · ${t("reports_on_request")}`,
        retry_at && state === "waiting" && ` · ${t("reports_next_attempt", { time: dateTime(retry_at) })}`,
      ),
      copies.map((copy) => h("p", "tags", stateTag(copy.state), copy.address, obstacleText(copy))),
    );
  dialog(t("reports_last_mails"), h("div", { class: "stack", tabindex: 0 }, mailings.map(section)));
}

/** @param {ReportSchedule} schedule */
function lastOutcome(schedule) {
  const [last] = schedule.mailings;
  if (!last) return h("span", "muted", t("reports_no_mail_yet"));
  const troubled = last.copies.find(({ obstacle }) => obstacle);
  const opener = {
    type: "button",
    class: "outcome",
    "aria-haspopup": "dialog",
    onclick: once(() => showMailings(schedule)),
  };
  return h(
    "div",
    "about",
    h("button", opener, stateTag(last.state), " ", dateTime(last.made_at)),
    troubled && obstacleText(troubled),
  );
}

/** @param {ReportSchedule} schedule */
function planText({ plan, owner, owner_name }) {
  const parts = [
    `${HOURS[plan.hour].name}, ${zoneName(plan.zone)}`,
    t("reports_recipient_count", { count: plan.users.length + plan.addresses.length }),
    ...plan.filters.map((one) => filterText(one)),
    owner !== directory.user.id && t("reports_by", { name: owner_name }),
  ];
  return h("div", "about", word("reports_frequency", plan.rhythm), h("small", {}, parts.filter(Boolean).join(" · ")));
}

/** @param {ReportEntry | undefined} entry its schedules, or else all @param {AbortSignal} signal */
export function scheduleList(entry, signal) {
  const element = h("section", { class: "stack schedules", tabindex: -1 });
  let timer = 0;
  signal.addEventListener("abort", () => clearTimeout(timer));

  /** @param {() => Promise<unknown>} act */
  const andReload = (act) => async () => {
    try {
      await act();
    } finally {
      await reload();
    }
  };

  /** @param {ReportSchedule} schedule */
  function menuButton(schedule) {
    const { id, revision, report, plan } = schedule;
    const edit = () => navigate(withQuery(entry ? `/reports/${entry.id}/schedules/${id}` : `/reports/schedules/${id}`));
    const send = (/** @type {boolean} */ to_all) => andReload(() => call("reports/send-now", { id, to_all }));
    const pause = () =>
      call("reports/schedule", { id, revision, report, plan: { ...plan, is_paused: !plan.is_paused } });
    const removal = {
      text: t("reports_unschedule_text"),
      verb: t("delete"),
      danger: true,
      action: () => call("reports/unschedule", { id }),
    };
    return iconButton("more", t("reports_schedule_actions"), () =>
      openMenu(document.activeElement ?? element, [
        { label: t("edit"), icon: "edit", act: edit },
        { label: t("reports_send_to_me"), icon: "send", act: send(false) },
        { label: t("reports_send_to_all"), icon: "email", act: send(true) },
        { label: t(plan.is_paused ? "reports_resume" : "reports_pause"), icon: "history", act: andReload(pause) },
        { label: t("delete"), icon: "bin", act: andReload(() => ask(t("delete"), removal)) },
      ]),
    );
  }

  let marks = NO_MARKS;

  /** @param {ReportSchedule[]} all */
  function show(all) {
    const schedules = all.filter(({ report }) => !entry || report === entry.id);
    element.hidden = !schedules.length;
    patch(
      element,
      h("h2", {}, t("reports_mails")),
      !library.sends_mail && h("p", "notice", word("mail_failure", "no_mail_server")),
      table(t("reports_mails"), schedules, [
        [
          t("reports_report"),
          ({ id, report }) => [
            h("a", { href: linkTo(`/${report}`) }, entryOf(report)?.name ?? t("reports_not_shared")),
            marks(id),
          ],
        ],
        [t("reports_frequency"), planText, "prose"],
        [
          t("reports_next_mail"),
          ({ due_at }) => (due_at ? dateTime(due_at) : h("span", "tag warm", t("reports_paused"))),
        ],
        [t("reports_last_mail"), lastOutcome, "prose"],
        [t("actions"), menuButton, "controls"],
      ]),
    );
    clearTimeout(timer);
    const isUnderWay = schedules.some(({ mailings }) =>
      mailings.some(({ state }) => state === "waiting" || state === "sending"),
    );
    if (isUnderWay) refreshLater();
  }

  function refreshLater() {
    const retry = (/** @type {unknown} */ error) => {
      unlessTemporary(error);
      refreshLater();
    };
    if (!signal.aborted) timer = setTimeout(() => attempt(() => reload().catch(retry)), REFRESH_MS);
  }

  async function reload() {
    const all = await call("reports/schedules");
    marks = all.length ? await brokenMarks("report_schedule") : NO_MARKS;
    show(all);
  }

  show(library.schedules);
  return element;
}
