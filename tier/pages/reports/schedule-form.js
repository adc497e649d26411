// The page that adds or changes a report's mail schedule.

import { NEW } from "../components/item-page.js";
import { returnAfterSave, showForm } from "../components/page-form.js";
import { t, word, choices as words } from "../lib/text.js";
import { empty } from "../lib/ui.js";
import { has } from "../shell/rights.js";
import { call, directory } from "../shell/session.js";
import { separatorField, USUAL_SEPARATOR } from "./download.js";
import { heading } from "./heading.js";
import { choices, entryOf, library } from "./library.js";
import { noteSavedSchedule } from "./schedules.js";
import { HOURS } from "./time-labels.js";
import { filterText } from "./toolbar/filters.js";
import { zoneName, zones } from "./toolbar/time-zones.js";
import { selection, withQuery } from "./url-state.js";

const FIRST_HOUR = 7;

/** @typedef {Pick<ReportSchedule, "id" | "revision" | "report" | "plan">} EditedSchedule */

/** @param {Api.MailPlan} plan @returns {Field[]} */
function planFields(plan) {
  const select = /** @type {const} */ ("select");
  /** @type {Choice[]} */
  const recipients = choices.recipients.map(({ id, name, email }) => [id, `${name} (${email})`]);
  const zoneChoices = [...new Set([plan.zone, ...zones()])].map(
    (zone) => /** @type {Choice} */ ([zone, zoneName(zone)]),
  );
  return [
    {
      name: "rhythm",
      label: t("reports_frequency"),
      type: select,
      choices: words("reports_frequency", ["daily", "weekly", "monthly"]),
    },
    { name: "hour", label: t("reports_hour"), type: select, choices: HOURS.map(({ id, name }) => [id, name]) },
    { name: "zone", label: t("reports_zone"), type: select, choices: zoneChoices },
    {
      name: "users",
      label: t("reports_recipients"),
      hint: t("reports_recipients_hint"),
      type: "several",
      choices: recipients,
    },
    {
      name: "addresses",
      label: t("reports_addresses"),
      type: "lines",
      when: () => has("reports.manage"),
    },
    {
      name: "attachment",
      label: t("reports_attachment"),
      type: select,
      choices: words("reports_format", ["xlsx", "csv", "none"]),
    },
    separatorField(({ attachment }) => attachment === "csv"),
  ];
}

/** It has the bar's time zone and filters. @param {ReportEntry} entry @returns {EditedSchedule} */
function newSchedule(entry) {
  const { zone, filters } = selection(entry);
  /** @type {Api.MailPlan} */
  const plan = {
    rhythm: "weekly",
    hour: FIRST_HOUR,
    zone,
    filters,
    users: [directory.user.id],
    addresses: [],
    attachment: "xlsx",
    separator: USUAL_SEPARATOR,
    is_paused: false,
  };
  return { id: "", revision: 0, report: entry.id, plan };
}

/** @param {EditedSchedule} schedule @returns {import("../lib/dialog.js").Question} */
function scheduleQuestion({ id, revision, report, plan }) {
  const filters = plan.filters.map((one) => filterText(one)).join("; ");
  const text = [
    !library.sends_mail && word("mail_failure", "no_mail_server"),
    filters && t("reports_mail_filters", { filters }),
  ];
  return {
    text: text.filter(Boolean).join(" "),
    fields: planFields(plan),
    values: { ...plan, hour: String(plan.hour) },
    action: (values) =>
      call("reports/schedule", { id, revision, report, plan: { ...values, hour: Number(values.hour) } }),
  };
}

/**
 * @param {HTMLElement} element
 * @param {ReportEntry | undefined} entry the report that the page leads back to; without one, it leads to all reports
 * @param {string} id of the schedule
 */
export function showScheduleForm(element, entry, id) {
  const back = { href: withQuery(entry ? `/reports/${entry.id}` : "/reports"), label: t("back") };
  const schedule = entry && id === NEW ? newSchedule(entry) : library.schedules.find((one) => one.id === id);
  if (!schedule) return element.append(heading(t("reports_mails"), back), empty("warning", t("item_missing")));

  function onSaved() {
    if (element.isConnected) noteSavedSchedule();
    returnAfterSave(element, back.href);
  }

  const name = entryOf(schedule.report)?.name ?? t("reports_not_shared");
  element.classList.add("mail-schedule");
  element.append(heading(t("reports_mail_name", { name }), back));
  showForm(element, scheduleQuestion(schedule), { onSaved, cancelAddress: back.href });
}
