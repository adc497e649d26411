// The list of teams, and a team's form.

import { localListing } from "../../components/editable-table.js";
import { chooser, compare } from "../../components/searchable-choices.js";
import { truncatedTags } from "../../components/truncated-tags.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { addTexts, t } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";
import { askToDelete } from "../../references/deletion.js";
import { call, url } from "../../shell/session.js";
import { addTeamMembers, personChoices } from "../people/bulk-actions.js";
import { mayArrangeTeams } from "./team-field.js";

/** The server's limit. */
const LEADS_MAX = 20;

/** @param {Api.ListedTeam} [team] */
async function editTeam(team) {
  const users = (await call("people/names")).filter(({ email }) => email);
  await ask(team?.name ?? t("new_team"), {
    fields: [
      field("name", { required: true }),
      field("team_leads", {
        name: "leads",
        control: chooser,
        max: LEADS_MAX,
        choices: personChoices(users),
        hint: t("team_leads_hint"),
      }),
    ],
    values: team,
    action: ({ id, name, leads }) => call("teams/save", { team: { id, name, leads }, original: team }),
  });
}

/** @param {Api.ListedTeam} team */
const deleteTeam = ({ id, name }) =>
  askToDelete([{ kind: "team", id }], {
    text: t("delete_team_text", { name }),
    action: () => call("teams/delete", { id }),
  });

/** @param {Api.ListedTeam} team */
const leadsOf = (team) => (team.leads.length ? truncatedTags(team.lead_names) : h("span", "muted", t("no_team_lead")));

/** @param {Api.ListedTeam} team */
const membersLink = ({ id, members }) =>
  h("a", { href: url("/admin/people", { team: id }) }, t("member_count", { count: members }));

/** @param {HTMLElement} element */
export async function teamsPage(element) {
  const [roles] = await Promise.all([call("roles"), addTexts("organisation/administration")]);
  const mayChange = mayArrangeTeams(roles);

  /** @param {Api.ListedTeam} team @returns {Child} */
  const controls = (team) => [
    button(
      t("add_members"),
      list.changing(() => addTeamMembers(team)),
    ),
    button(
      t("edit"),
      list.changing(() => editTeam(team)),
    ),
    iconButton(
      "bin",
      t("delete"),
      list.changing(() => deleteTeam(team)),
    ),
  ];

  const list = localListing({
    title: t("section.teams"),
    load: async () => (await call("teams")).sort((one, other) => compare(one.name, other.name)),
    columns: [
      [t("name"), (team) => team.name],
      [t("team_leads"), leadsOf, "prose"],
      [t("members"), membersLink, "unbroken", (team) => team.members],
    ],
    controls: mayChange ? controls : undefined,
    none: t("no_teams"),
  });
  const add = button(t("new_team"), list.changing(editTeam), { icon: "plus", look: "primary", keys: "Alt+N" });
  await list.reload();
  if (!mayChange) element.append(h("p", "notice", t("teams_need_lead_rights")));
  element.append(h("div", "bar toolbar", list.search, mayChange && add), list.element);
}
