// Targets and shrinkage: the list of the defaults and the queues, and the form of each.

import { roundPercent, written } from "../../charts/units.js";
import { itemHeading, itemLink } from "../../components/item-page.js";
import { formHeading, returnAfterSave, showForm } from "../../components/page-form.js";
import { h } from "../../lib/dom.js";
import { number, t, word } from "../../lib/text.js";
import { call, url } from "../../shell/session.js";
import { figureTable } from "../weeks/parts.js";
import { mayManage, queueName } from "../weeks/selection.js";

/** @typedef {keyof Api.StaffingSettings} Name */

/** Stands in an address in place of a queue's id. */
const DEFAULTS = "defaults";
/** Without a value, these come from the queue's service level. @type {Name[]} */
const TARGETS = ["target_percent", "target_ms", "mail_deadline_ms"];
/** @type {Name[]} */
const AGENTS = ["occupancy_percent", "concurrency", "shrinkage_percent", "full_time_hours"];
/** @type {Name[]} */
const ASSUMPTIONS = ["handling_ms", "accept_ms", "patience_ms"];
const NAMES = [...TARGETS, ...AGENTS, ...ASSUMPTIONS];

/** @param {Name} name */
const isDuration = (name) => name.endsWith("_ms");

/** @param {Name} name @param {number | null} value */
function valueText(name, value) {
  if (value === null) return t(TARGETS.includes(name) ? "staffing_of_queue" : "staffing_unlimited");
  if (isDuration(name)) return written(value, "ms");
  return name.endsWith("_percent") ? roundPercent(value / 100) : number(value);
}

/** @param {Api.AllStaffingSettings} all @param {string} queue empty for the defaults */
const ownSettings = (all, queue) => (queue ? all.queues[queue] : all.defaults);

/** What applies without a value of its own. @param {Api.AllStaffingSettings} all @param {string} queue @param {Name} name */
function inheritedText(all, queue, name) {
  const targets = all.own_targets[queue];
  if (targets && TARGETS.includes(name) && all.defaults[name] === null)
    return [...new Set(targets.map((target) => valueText(name, target[name])))].join(" / ");
  const builtIn = TARGETS.includes(name) ? null : all.built_in[name];
  return valueText(name, queue ? (all.defaults[name] ?? builtIn) : builtIn);
}

/** @param {Api.AllStaffingSettings} all @param {string} queue @returns {import("../../lib/dialog.js").Question} */
function settingsForm(all, queue) {
  /** @param {Name} name @returns {Field} */
  const settingField = (name) => ({
    name,
    label: word("staffing_setting", name),
    type: isDuration(name) ? "duration" : "number",
    hint: `${word("staffing_hint", name)} ${t("staffing_if_empty", { value: inheritedText(all, queue, name) })}`,
  });
  return {
    fields: [
      formHeading("staffing_heading_targets"),
      ...TARGETS.map(settingField),
      formHeading("staffing_heading_agents"),
      ...AGENTS.map(settingField),
      formHeading("staffing_heading_assumptions"),
      ...ASSUMPTIONS.map(settingField),
    ],
    values: ownSettings(all, queue),
    action(values) {
      const settings = { ...all.defaults };
      // An empty duration reads as 0.
      for (const name of NAMES) settings[name] = isDuration(name) ? values[name] || null : values[name];
      const shown = ownSettings(all, queue) ?? Object.fromEntries(NAMES.map((name) => [name, null]));
      return call("planning/staffing/save-settings", { queue, settings, original: { settings: shown } });
    },
  };
}

/** @param {Api.AllStaffingSettings} all @param {(queue: string) => Child} nameCell @param {string[]} queues */
function settingsTable(all, nameCell, queues) {
  const columns = NAMES.map((name) => ({
    label: word("staffing_setting", name),
    cell(/** @type {string} */ queue) {
      const own = ownSettings(all, queue)?.[name] ?? null;
      return own === null ? h("span", "muted", inheritedText(all, queue, name)) : h("strong", {}, valueText(name, own));
    },
  }));
  return figureTable(t("staffing_settings"), ["", ...queues], [{ label: t("queue"), cell: nameCell }, ...columns]);
}

/**
 * @param {HTMLElement} element @param {Api.PlannedQueues} planned
 * @param {import("../weeks/selection.js").WeekSelection} selection @param {string} [item] whose form to show
 */
export async function showSettings(element, planned, selection, item) {
  const all = await call("planning/staffing/settings");
  const titleOf = (/** @type {string} */ queue) => (queue ? queueName(planned, queue) : t("staffing_defaults"));
  const edited = item === DEFAULTS ? "" : item || undefined;
  if (edited !== undefined && mayManage(planned, edited)) {
    const back = url("/planning/staffing/settings", selection);
    element.append(itemHeading(`${t("staffing_settings")}: ${titleOf(edited)}`, back));
    showForm(element, settingsForm(all, edited), {
      onSaved: () => returnAfterSave(element, back),
      cancelAddress: back,
    });
    return;
  }

  /** @param {string} queue */
  function nameCell(queue) {
    const href = url(`/planning/staffing/settings/${queue || DEFAULTS}`, selection);
    return mayManage(planned, queue) ? itemLink(href, titleOf(queue)) : titleOf(queue);
  }
  const queues = planned.queues.map(({ id }) => id);
  element.append(
    itemHeading(t("staffing_settings"), url("/planning/staffing", selection)),
    h("p", "muted", t("staffing_settings_text")),
    settingsTable(all, nameCell, queues),
  );
}
