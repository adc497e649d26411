// The workspace's settings for cases, and what becomes of the work of an agent who is disconnected.

import { channelChoices } from "../../components/editable-table.js";
import { guardLeaving } from "../../components/leave-guard.js";
import { form } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { addStyles } from "../../lib/styles.js";
import { choices, t } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { call, directory, url } from "../../shell/session.js";
import { settingsCard } from "../settings/field-groups.js";
import { routingSaver, settingsSaver } from "../settings/saving.js";

const REOPEN_DAYS_MAX = 30;
const OWNER_WAIT_MINUTES_MAX = 23 * 60;
const OWNER_AWAY_HOURS_MAX = 14 * 24;
const KEEP = "LEASE_LOSS_KEEP";
const LEASE_ENDINGS = ["LEASE_LOSS_REQUEUE", KEEP, "LEASE_LOSS_CLOSE"];

/** @returns {Field[]} */
const reopeningFields = () => [
  field("reopen_days", { type: "number", min: 0, max: REOPEN_DAYS_MAX, required: true, hint: t("reopen_days_hint") }),
  field("owner_wait_minutes", {
    type: "number",
    min: 0,
    max: OWNER_WAIT_MINUTES_MAX,
    required: true,
    hint: t("owner_wait_minutes_hint"),
  }),
  field("owner_away_hours", {
    type: "number",
    min: 1,
    max: OWNER_AWAY_HOURS_MAX,
    required: true,
    hint: t("owner_away_hours_hint"),
  }),
];

/** @returns {Field[]} */
const staffFields = () => [
  field("queue_reads_solved", { type: "checkbox", hint: t("queue_reads_solved_hint") }),
  field("sends_notices", { type: "checkbox", hint: t("sends_notices_hint") }),
  field("notices_have_subjects", {
    type: "checkbox",
    hint: t("notices_have_subjects_hint"),
    when: ({ sends_notices }) => sends_notices,
  }),
];

/** @type {Required<Field>["control"]} */
function leaseControl({ label }, lease) {
  const list = [
    field("lease_ending", { name: "then", type: "select", choices: choices("lease_ending", LEASE_ENDINGS) }),
    field("lease_grace", { name: "grace_ms", type: "duration", required: true, when: ({ then }) => then !== KEEP }),
  ];
  const form = fields(list, lease);
  /** A hidden time is not validated. */
  const read = () => (form.read().then === KEEP ? { ...form.read(), grace_ms: lease.grace_ms } : form.read());
  return { element: h("fieldset", "field lease", h("legend", {}, label), form.element), read };
}

/** @param {Cluster.DomainSettings_Lease[]} leases */
function leaseForm(leases) {
  const list = channelChoices.map(([name, label]) => ({ name, label, control: leaseControl }));
  const { element, read } = fields(list, Object.fromEntries(leases.map((lease) => [lease.channel, lease])));
  return { element, read: () => Object.values(read()) };
}

/** @param {HTMLElement} element */
export async function caseSettings(element) {
  const [domain] = await Promise.all([call("Admin/GetDomain"), addStyles("screens"), addStyles("admin/cases")]);
  const { number_in_subject, queue_reads_solved, sends_notices, notices_have_subjects, ...ofReopening } =
    directory.domain.settings.cases;
  const reopening = fields(reopeningFields(), ofReopening);
  const inSubject = field("number_in_subject", { type: "checkbox", hint: t("number_in_subject_hint") });
  const numbers = fields([inSubject], { number_in_subject });
  const staff = fields(staffFields(), { queue_reads_solved, sends_notices, notices_have_subjects });
  const leases = leaseForm(domain.settings?.leases ?? []);
  const read = () => ({ cases: { ...reopening.read(), ...numbers.read(), ...staff.read() }, leases: leases.read() });
  let saved = read();
  const [saveSettings, saveRouting] = [settingsSaver(), routingSaver(domain)];

  async function action() {
    const typed = read();
    if (JSON.stringify(typed.leases) !== JSON.stringify(saved.leases)) await saveRouting({ leases: typed.leases });
    if (JSON.stringify(typed.cases) !== JSON.stringify(saved.cases)) await saveSettings({ cases: typed.cases });
    saved = typed;
    toast(t("saved"));
  }

  const page = form({ action });
  const toWeights = h("a", { href: url("/admin/weights") }, t("weights"));
  page.classList.add("settings");
  page.prepend(
    settingsCard(t("reopening_title"), reopening.element),
    settingsCard(t("case_numbers_title"), numbers.element),
    settingsCard(t("case_staff_title"), staff.element),
    settingsCard(t("idle_title"), h("p", {}, t("idle_text"), " ", toWeights)),
    settingsCard(t("leases_title"), h("small", {}, t("leases_hint")), leases.element),
  );
  element.append(page);
  guardLeaving(page, () => JSON.stringify(read()) !== JSON.stringify(saved));
}
