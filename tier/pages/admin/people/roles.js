// A person's roles: their names in a list, and the fields of the form.

import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { choices, t } from "../../lib/text.js";
import { assignmentControl, assignmentText, roleName } from "../organisation/assignment-field.js";

export const mainRoleChoices = () => choices("role", ["agent", "supervisor", "administrator", "none"]);

/** The main role first. "None" shows only for a person without any role. @param {Api.RoleList} roles @param {Api.ListedPerson} person */
export function roleNames(roles, { role, further_roles }) {
  const hasMain = role && (role !== "none" || !further_roles.length);
  const ids = new Set(hasMain ? [role, ...further_roles] : further_roles);
  return [...ids].map((id) => roleName(roles, id));
}

/** @param {Api.RoleList} roles @returns {NonNullable<Field["control"]>} */
const lockedRoles =
  (roles) =>
  ({ label, hint }, /** @type {Api.RoleAssignment[]} */ assignments) => {
    const tags = assignments.map((assignment) => h("span", "tag", assignmentText(roles, assignment)));
    const parts = [h("legend", {}, label), h("div", "tags", tags), h("small", {}, hint)];
    return { element: h("fieldset", "field is-several", parts), read: () => assignments };
  };

/** @param {Api.User | null} user */
export function roleValues(user) {
  const assignments = user?.assignments ?? [];
  return {
    further_roles: assignments.filter((one) => !one.is_from_group).map((assignment) => ({ assignment })),
    roles_from_groups: assignments.filter((one) => one.is_from_group),
  };
}

/** @param {Api.RoleList} roles @param {(values: Json) => boolean} signsIn */
export const furtherRoleFields = (roles, signsIn) => [
  field("further_roles", {
    type: "rows",
    fields: [field("role", { name: "assignment", control: assignmentControl(roles) })],
    addLabel: t("add_role"),
    when: signsIn,
  }),
  field("roles_from_groups", {
    control: lockedRoles(roles),
    hint: t("roles_from_groups_hint"),
    when: (values) => values.roles_from_groups.length > 0,
  }),
];
