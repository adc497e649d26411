// Teams, roles and people for the tests of an organisation.

import { randomUUID } from "node:crypto";
import { PASSWORD, signIn, user } from "./company.js";

/** A role for a company's workspace, or for some of its queues or teams. */
export const assignment = (role, scope, ...ids) => ({ role, scope, ids });

/** Adds the means to create teams, roles and people to a company. */
export function withOrganisation(account, firm) {
  const { admin, domain } = firm;
  const idOf = async (name, input) => (await admin.call(name, input)).id;

  /** Changes a person's user, further roles or team, and leaves the rest as it is. */
  async function change(id, { assignments, team, ...parts }, caller = admin) {
    const present = await admin.call("people/get", { id });
    const request = { user: { ...present.user, ...parts }, desk: present.desk, assignments, team };
    return caller.call("people/save", request);
  }

  /** A signed-in user without a desk, who has only these roles. */
  async function person(name, ...assignments) {
    const email = `${randomUUID()}@example.com`;
    const saved = { user: { name, email, role: "none", domains: [domain] }, assignments, password: PASSWORD };
    const id = await idOf("people/save", saved);
    const cookie = await signIn(account.web, "password", { email, password: PASSWORD });
    return { id, email, ...user({ web: account.web, cookie }, domain) };
  }

  async function team(name, members = [], leads = []) {
    const id = await idOf("teams/save", { team: { name, leads: leads.map((lead) => lead.id) } });
    await move(members, id);
    return id;
  }

  const move = (members, team) => admin.call("people/set-team", { people: members.map(({ id }) => id), team });
  const role = (rights) => idOf("roles/save", { role: { name: randomUUID(), rights } });

  return Object.assign(firm, { change, person, team, move, role });
}
