// A person's settings, for those who may see them but not change them.

import { dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { t, word } from "../../lib/text.js";
import { facts } from "../../lib/ui.js";
import { queueTags } from "../../shell/labels.js";
import { has, teamName } from "../../shell/rights.js";
import { assignmentText } from "../organisation/assignment-field.js";
import { roleNames } from "./roles.js";

/** @param {Child[]} tags */
const tagList = (tags) => tags.length > 0 && h("div", "tags", tags);

/** @param {Api.RoleList} roles @param {Api.ListedPerson} person @param {Api.PersonDetails} known */
export function showPerson(roles, person, { user, desk, phone }) {
  const assignments = user?.assignments ?? [];
  // The main role and that of a team's lead have no assignment.
  const others = person.further_roles.filter((id) => !assignments.some(({ role }) => role === id));
  const isOnlyAssigned = person.role === "none" && assignments.length > 0 && !others.length;
  const names = isOnlyAssigned ? [] : roleNames(roles, { ...person, further_roles: others });
  const held = [...names, ...assignments.map((assignment) => assignmentText(roles, assignment))];
  const list = facts([
    [t("email"), user?.email],
    [t("role"), held.length > 0 && held.map((text) => h("div", {}, text))],
    [t("team"), teamName(person.team)],
    [t("sip.agent_phone"), phone],
    [t("queues"), desk ? tagList(queueTags(desk.queues)) || t("in_no_queue") : t("no_desk")],
    [t("skills"), tagList((desk?.skills ?? []).map(({ name, level }) => h("span", "tag", `${name}: ${level}`)))],
    [t("capacity"), desk && (desk.capacity ?? 100)],
    [t("channels"), desk?.channels.map((name) => word("channel", name)).join(", ")],
  ]);
  const reason = has("people.manage") && h("p", "muted", t("person_beyond_rights"));
  dialog(person.name, h("div", "stack", list, reason));
}
