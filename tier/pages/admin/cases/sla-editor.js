// The editor of one SLA policy.

import { askWithSearch } from "../../components/editable-table.js";
import { guardLeaving, leaveForm } from "../../components/leave-guard.js";
import { form } from "../../lib/dialog.js";
import { focus, h } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { t, word } from "../../lib/text.js";
import { button, toast } from "../../lib/ui.js";
import { call, url } from "../../shell/session.js";
import { scheduleQuestion } from "../queues/opening-hours.js";
import { settingsCard } from "../settings/field-groups.js";
import { conditionFields, matchesEveryCase, PRIORITY_MAX } from "./sla-conditions.js";
import { needsSchedule, targetFields } from "./sla-targets.js";

/** A choice of schedules, and a way to make another. @param {string[]} names @returns {Required<Field>["control"]} */
const scheduleControl = (names) => (one, first) => {
  /** @returns {Choice[]} */
  const current = () => [["", "–"], ...names.map((name) => /** @type {Choice} */ ([name, name]))];
  const { element, read, refresh } = fields([{ ...one, control: undefined, type: "select", current }], {
    schedule: first,
  });
  const select = /** @type {HTMLSelectElement} */ (element.querySelector("select"));
  async function add() {
    const made = await askWithSearch(t("new_schedule"), scheduleQuestion());
    if (!made) return;
    names.push(made.name);
    refresh();
    select.value = made.name;
    select.focus();
  }
  const more = button(t("new_schedule"), add, { icon: "plus" });
  return { element: h("div", "sla-schedule", element, more), read: () => read().schedule };
};

/** @returns {Field[]} */
const warningFields = () => [
  field("sla_warning_percent", {
    name: "warning_percent",
    type: "number",
    min: 1,
    max: 99,
    required: true,
    hint: t("sla_warning_percent_hint"),
  }),
  field("sla_warning_priority", {
    name: "warning_priority",
    type: "number",
    min: 1,
    max: PRIORITY_MAX,
    hint: t("sla_warning_priority_hint"),
  }),
];

/** A new policy with conditions goes above one for every case, below which it would never apply. @param {Api.SlaPolicy} policy @param {Api.SlaPolicy[]} others */
async function save(policy, others) {
  const { id } = await call("sla-policies/save", { policy, original: others.find((one) => one.id === policy.id) });
  const position = others.findIndex(({ applies_to }) => matchesEveryCase(applies_to));
  if (policy.id || position < 0 || matchesEveryCase(policy.applies_to)) return;
  await call("sla-policies/move", { id, position });
}

/**
 * @param {HTMLElement} element @param {Api.SlaPolicy} policy
 * @param {Api.SlaPolicies & {schedules: string[]}} listed @param {string} starter the name of a new policy's starter
 */
export function showEditor(element, policy, { policies, companies, schedules }, starter) {
  const onlySchedule = !policy.id && schedules.length === 1 ? schedules[0] : "";
  const schedule = field("sla_schedule", {
    name: "schedule",
    control: scheduleControl(schedules),
    hint: t("sla_schedule_hint"),
  });
  const head = fields([field("name", { required: true })], { name: policy.name });
  const conditions = fields(conditionFields(policy.applies_to, companies), {
    ...policy.applies_to,
    priority_min: policy.applies_to.priority_min || null,
  });
  const { first_reply, next_reply, resolution, warning_percent, warning_priority } = policy;
  const targets = fields([...targetFields(), schedule], {
    first_reply,
    next_reply,
    resolution,
    schedule: policy.schedule || onlySchedule,
  });
  const warning = fields(warningFields(), { warning_percent, warning_priority });

  /** @returns {Api.SlaPolicy} */
  function read() {
    const applies_to = conditions.read();
    applies_to.priority_min ??= 0;
    return { id: policy.id, ...head.read(), applies_to, ...targets.read(), ...warning.read() };
  }

  async function action() {
    const typed = read();
    await save({ ...typed, schedule: needsSchedule(typed) ? typed.schedule : "" }, policies);
    leave();
    toast(t("sla_saved", { name: typed.name }));
  }

  const leave = () => leaveForm(url("/admin/sla"));
  const page = form({ action }, button(t("cancel"), leave));
  const advice = word("sla_starter_advice", starter, "");
  page.classList.add("settings");
  page.prepend(
    settingsCard(
      t(policy.id ? "sla_edit_policy" : "sla_new_policy"),
      advice && h("p", "notice calm", advice),
      head.element,
    ),
    settingsCard(t("sla_applies_to"), h("small", {}, t("sla_applies_to_hint")), conditions.element),
    settingsCard(t("sla_targets_title"), targets.element),
    settingsCard(t("sla_warning_title"), warning.element),
  );
  element.append(page);
  focus(page.querySelector("input"));
  const unchanged = JSON.stringify(read());
  guardLeaving(page, () => JSON.stringify(read()) !== unchanged);
}
