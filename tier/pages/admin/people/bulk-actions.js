// Changes of many people at once. Each resolves to whether it was made.

import { causeOf, changeAll } from "../../components/bulk-changes.js";
import { askWithSearch } from "../../components/editable-table.js";
import { chooser } from "../../components/searchable-choices.js";
import { ask, dialog } from "../../lib/dialog.js";
import { arrows, focus, h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { has } from "../../shell/rights.js";
import { call, directory } from "../../shell/session.js";
import { assignmentControl, roleChoices } from "../organisation/assignment-field.js";
import { mayArrangeTeams, NO_TEAM, teamChoices } from "../organisation/team-field.js";
import { capacityField, holdingsAddress, queueChoices, skillFields } from "./form.js";
import { invite } from "./invitations.js";
import { mainRoleChoices } from "./roles.js";

/** @typedef {[label: TextKey, make: (ids: string[]) => Promise<unknown>]} Change */

/** The server's limit. */
const PEOPLE_PER_CALL = 50;

/**
 * @param {TextKey} title
 * @param {`people/${"join" | "leave" | "disable" | "enable" | "add-role" | "remove-role" | `set-${"role" | "team" | "skills" | "capacity"}`}`} name
 * @param {string[]} ids @param {object} [more] further fields of the request
 */
async function change(title, name, ids, more) {
  await changeAll(t(title), ids, PEOPLE_PER_CALL, async (people) => {
    const leftOut = await call(name, { people, ...more });
    return leftOut.map((one) => ({ name: one.name, cause: causeOf(one.refusal) }));
  });
  return true;
}

/** @param {string[]} ids @param {string[]} queues */
const join = (ids, queues) => change("join_queues", "people/join", ids, { queues });

/** @param {string[]} ids @param {string[]} queues */
export const leave = (ids, queues) => change("leave_queues", "people/leave", ids, { queues });

/** @param {string[]} ids */
const counted = (ids) => t("selected_count", { count: ids.length });

/** @param {TextKey} title @param {TextKey} verb @param {string[]} ids @param {typeof join} apply */
async function withQueues(title, verb, ids, apply) {
  const given = await askWithSearch(t(title), {
    text: counted(ids),
    fields: [field("queues", { type: "several", choices: queueChoices() })],
    verb: t(verb),
    action({ queues }) {
      if (!queues.length) throw new Error(t("choose_queue"));
    },
  });
  return given && apply(ids, given.queues);
}

/** @param {string[]} ids */
async function setRole(ids) {
  const role = field("role", { type: "select", choices: mainRoleChoices() });
  const given = await ask(t("set_role"), { text: counted(ids), fields: [role], action() {} });
  return given && change("set_role", "people/set-role", ids, given);
}

/** @param {Api.RoleList} roles @param {string[]} ids */
async function addRole(roles, ids) {
  const given = await ask(t("add_role"), {
    text: counted(ids),
    fields: [field("role", { name: "assignment", control: assignmentControl(roles) })],
    verb: t("add"),
    action({ assignment }) {
      if (assignment.scope !== "account" && !assignment.ids.length) throw new Error(t("choose_scope"));
    },
  });
  return given && change("add_role", "people/add-role", ids, given);
}

/** @param {Api.RoleList} roles @param {string[]} ids */
async function removeRole(roles, ids) {
  /** @type {Choice[]} */
  const choices = [["", t("choose_role")], ...roleChoices(roles)];
  const given = await ask(t("remove_role"), {
    text: counted(ids),
    fields: [field("role", { type: "select", choices, required: true, hint: t("remove_role_hint") })],
    verb: t("remove"),
    action() {},
  });
  return given && change("remove_role", "people/remove-role", ids, { assignment: given });
}

/** @param {string[]} ids @param {string} team */
const moveToTeam = (ids, team) => change("set_team", "people/set-team", ids, { team });

/** @param {string[]} ids */
async function setTeam(ids) {
  /** @type {Choice[]} */
  const choices = [["", t("choose_team")], [NO_TEAM, t("no_team")], ...teamChoices()];
  const team = field("team", { type: "select", choices, required: true });
  const given = await askWithSearch(t("set_team"), { text: counted(ids), fields: [team], action() {} });
  return given && moveToTeam(ids, given.team === NO_TEAM ? "" : given.team);
}

/** @param {string[]} ids */
async function setSkills(ids) {
  const given = await ask(t("set_skills"), {
    text: `${t("set_skills_text")} ${counted(ids)}`,
    fields: [
      field("skills_to_set", { name: "set", type: "rows", fields: skillFields() }),
      field("skills_to_remove", { name: "remove", type: "lines" }),
    ],
    values: { set: [] },
    action({ set, remove }) {
      if (!set.length && !remove.length) throw new Error(t("choose_skill"));
    },
  });
  return given && change("set_skills", "people/set-skills", ids, given);
}

/** @param {string[]} ids */
async function setCapacity(ids) {
  const given = await ask(t("set_capacity"), { text: counted(ids), fields: [capacityField()], action() {} });
  return given && change("set_capacity", "people/set-capacity", ids, given);
}

/** @param {string[]} ids */
async function disable(ids) {
  const text = `${t("disable_text")} ${counted(ids)}`;
  const isSure = await ask(t("disable"), { text, verb: t("disable"), danger: true, action() {} });
  if (!isSure) return false;
  await change("disable", "people/disable", ids);
  await offerHoldings(ids);
  return true;
}

/** A report of those who were left out is read first. @param {string[]} ids */
async function offerHoldings(ids) {
  const report = document.querySelector("dialog[open]");
  if (report) await new Promise((resolve) => report.addEventListener("close", resolve));
  const chosen = new Set(ids);
  const disabled = (await call("people/names", { state: "disabled" })).filter(({ id }) => chosen.has(id));
  if (!disabled.length) return;
  /** @param {Api.PersonName} person */
  const item = ({ id, name }) => h("li", {}, h("a", { href: holdingsAddress(id), onclick: () => box.close() }, name));
  const content = h("div", "stack", h("p", {}, t("holdings_after_disabling")), h("ul", {}, disabled.map(item)));
  const box = dialog(t("holdings"), content);
}

/** The changes that the user may make: the usual ones, and those behind "More". @param {Api.RoleList} roles @returns {Record<"usual" | "more", Change[]>} */
export function allowedChanges(roles) {
  /** @type {Change[]} */
  const ofTeams = directory.teams.length && mayArrangeTeams(roles) ? [["set_team", setTeam]] : [];
  if (!has("people.manage")) return { usual: ofTeams, more: [] };
  return {
    usual: [
      ["join_queues", (ids) => withQueues("join_queues", "add", ids, join)],
      ["leave_queues", (ids) => withQueues("leave_queues", "remove", ids, leave)],
      ...ofTeams,
      ["invite", (ids) => invite(ids).then(() => true)],
    ],
    more: [
      ["set_skills", setSkills],
      ["set_capacity", setCapacity],
      ["set_role", setRole],
      ["add_role", (ids) => addRole(roles, ids)],
      ["remove_role", (ids) => removeRole(roles, ids)],
      ["disable", disable],
      ["enable", (ids) => change("enable", "people/enable", ids)],
    ],
  };
}

/** Lets the user choose one of the changes, and makes it. @param {Change[]} changes @param {string[]} ids */
export async function chooseChange(changes, ids) {
  /** @type {Change[1] | undefined} */
  const make = await new Promise((resolve) => {
    /** @param {Change} change */
    function item([label, make]) {
      function onclick() {
        resolve(make);
        box.close();
      }
      return h("button", { type: "button", "data-item": true, onclick }, t(label));
    }
    const box = dialog(counted(ids), h("div", { class: "picks", onkeydown: arrows }, changes.map(item)), "bulk-menu");
    box.addEventListener("close", () => resolve(undefined));
    focus(box.querySelector("[data-item]"));
  });
  return make?.(ids);
}

/** @param {Api.PersonName[]} people @returns {Choice[]} */
export const personChoices = (people) => people.map(({ id, name, email }) => [id, email ? `${name} · ${email}` : name]);

/** The ids of the people whom the user chooses. @param {string} title @param {Api.PersonName[]} offered @param {string} [text] */
async function choosePeople(title, offered, text) {
  const given = await ask(title, {
    text,
    fields: [field("people", { control: chooser, choices: personChoices(offered) })],
    verb: t("add"),
    action({ people }) {
      if (!people.length) throw new Error(t("choose_person"));
    },
  });
  return given?.people;
}

/** @param {{id: string, name: string}} queue */
export async function addMembers(queue) {
  const chosen = await choosePeople(t("add_members_to", queue), await call("people/names", { outside: queue.id }));
  return chosen && join(chosen, [queue.id]);
}

/** @param {{id: string, name: string}} team */
export async function addTeamMembers(team) {
  const [all, members] = await Promise.all([call("people/names"), call("people/names", { team: team.id })]);
  const inside = new Set(members.map(({ id }) => id));
  const others = all.filter(({ id, email }) => email && !inside.has(id));
  const chosen = await choosePeople(t("add_members_to", team), others, t("one_team_each"));
  return chosen && moveToTeam(chosen, team.id);
}
