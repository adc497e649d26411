// The choice of a team, and who may make it.

import { compare } from "../../components/searchable-choices.js";
import { field } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { named } from "../../shell/labels.js";
import { areaOf, hasAny } from "../../shell/rights.js";
import { directory } from "../../shell/session.js";

/** Stands for no team where the empty value means that nothing is chosen. The server's word for it is empty. */
export const NO_TEAM = "none";

export const teamChoices = () => named(directory.teams).sort(([, one], [, other]) => compare(one, other));

/**
 * A user who arranges teams decides whose work a lead sees, and so needs a lead's rights for everybody.
 * @param {Api.RoleList} list
 */
export function mayArrangeTeams({ roles }) {
  const ofLeads = roles.find(({ id }) => id === "team_lead")?.rights ?? [];
  return hasAny("people.manage", "teams.manage") && ofLeads.every((right) => areaOf(right).is_whole);
}

/** @param {string} [present] a person's team, which may be in another workspace @param {Partial<Field>} [more] */
export function teamField(present = "", more = {}) {
  /** @type {Choice[]} */
  const choices = [["", t("no_team")], ...teamChoices()];
  if (!choices.some(([id]) => id === present)) choices.push([present, t("team_elsewhere")]);
  return field("team", { type: "select", choices, ...more });
}
