// The list of group mappings, and the page of one.

import { localListing } from "../../components/editable-table.js";
import { NEW, showMissing } from "../../components/item-page.js";
import { formHeading, showItemForm } from "../../components/page-form.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { choices, t } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";
import { brokenMarks } from "../../references/marks.js";
import { call, directory, navigate, url } from "../../shell/session.js";
import { assignmentControl, assignmentText } from "../organisation/assignment-field.js";
import { teamChoices } from "../organisation/team-field.js";
import { queueChoices, skillFields } from "../people/form.js";

/** @param {Api.RoleList} roles @returns {Field[]} */
const mappingFields = (roles) => [
  field("mapping_group", { name: "group_name", hint: t("mapping_group_hint") }),
  formHeading("mapping_gives"),
  field("mapping_has_role", { name: "has_role", type: "checkbox" }),
  field("role", { name: "assignment", control: assignmentControl(roles), when: ({ has_role }) => has_role }),
  field("mapping_position", {
    name: "team_position",
    type: "select",
    choices: choices("team_position", ["none", "member", "lead"]),
  }),
  field("team", {
    type: "select",
    choices: [["", t("mapping_named_team")], ...teamChoices()],
    hint: t("mapping_team_hint"),
    when: ({ team_position }) => team_position !== "none",
  }),
  field("queues", { type: "several", choices: queueChoices() }),
  field("skills", { type: "rows", fields: skillFields(), addLabel: t("mapping_add_skill") }),
];

/** @param {string} [group] the name that the form starts with */
export const addMapping = (group) => navigate(url(`/admin/provisioning/${NEW}`, group ? { group } : {}));

/** @param {HTMLElement} element @param {string} id @param {Api.GroupMapping[]} mappings @param {Api.RoleList} roles */
export function mappingPage(element, id, mappings, roles) {
  const mapping = mappings.find((one) => one.id === id);
  if (!mapping && id !== NEW) return showMissing(element, "provisioning");
  const group_name = new URLSearchParams(location.search).get("group") ?? "";
  showItemForm(element, "provisioning", t(mapping ? "edit_mapping" : "new_mapping"), {
    fields: mappingFields(roles),
    values: { group_name, ...mapping, has_role: Boolean(mapping?.assignment) },
    action: ({ has_role, ...values }) =>
      call("provisioning/save-mapping", {
        mapping: { ...values, assignment: has_role ? values.assignment : null },
        original: mapping,
      }),
  });
}

/** @param {Api.GroupMapping} mapping */
const groupOf = ({ group_name }) => group_name || t("mapping_everybody");

/** @param {Api.GroupMapping} mapping */
const remove = (mapping) =>
  ask(t("delete"), {
    text: t("delete_mapping_text", { name: groupOf(mapping) }),
    verb: t("delete"),
    danger: true,
    action: () => call("provisioning/delete-mapping", { id: mapping.id }),
  });

/** @param {Api.GroupMapping} mapping */
function teamText({ team_position, team }) {
  if (team_position === "none") return "";
  if (!team) return t(team_position === "lead" ? "mapping_lead_of_named" : "mapping_member_of_named");
  const name = directory.teams.find(({ id }) => id === team)?.name ?? t("mapping_deleted_team");
  return t(team_position === "lead" ? "mapping_lead_of" : "mapping_member_of", { team: name });
}

/** One line for each thing that a mapping gives. @param {Api.RoleList} roles @param {Api.GroupMapping} mapping */
function summary(roles, mapping) {
  const queues = directory.queues.filter(({ id, deleted }) => !deleted && mapping.queues.includes(id));
  const skills = mapping.skills.map(({ name, level }) => `${name} ${level}`);
  const lines = [
    mapping.assignment && assignmentText(roles, mapping.assignment),
    teamText(mapping),
    queues.length > 0 && t("mapping_queues", { names: queues.map(({ name }) => name).join(", ") }),
    skills.length > 0 && t("mapping_skills", { names: skills.join(", ") }),
  ];
  return lines.filter(Boolean).map((line) => h("div", {}, line));
}

/** @param {Api.RoleList} roles @param {() => Promise<void>} onChange */
export async function mappingsSection(roles, onChange) {
  /** @param {Api.GroupMapping} mapping */
  async function removeAndReload(mapping) {
    await remove(mapping);
    await Promise.all([list.reload(), onChange()]);
  }

  /** @param {Api.GroupMapping} mapping @returns {Child} */
  const controls = (mapping) => [
    button(t("edit"), () => navigate(url(`/admin/provisioning/${mapping.id}`))),
    iconButton("bin", t("delete"), () => removeAndReload(mapping)),
  ];

  const marks = await brokenMarks("group_mapping");
  const list = localListing({
    title: t("group_mappings"),
    none: t("no_mappings"),
    load: async () => (await call("provisioning")).mappings,
    columns: [
      [t("mapping_group"), (mapping) => [groupOf(mapping), marks(mapping.id)]],
      [t("mapping_gives"), (mapping) => summary(roles, mapping), "prose"],
    ],
    controls,
  });
  await list.reload();

  const addButton = button(t("new_mapping"), () => addMapping(), { icon: "plus", look: "primary", keys: "Alt+N" });
  const heading = h("div", {}, h("h2", {}, t("group_mappings")), h("p", "muted", t("group_mappings_hint")));
  return h("section", "stack", heading, h("div", "bar toolbar", list.search, addButton), list.element);
}
