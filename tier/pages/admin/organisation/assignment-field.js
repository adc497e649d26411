// A role with its scope: as a form control, and in words. Each function takes the answer of the call `roles`.

import { searchable } from "../../components/searchable-choices.js";
import { h, patch } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { addStyles } from "../../lib/styles.js";
import { addTexts, t, word } from "../../lib/text.js";
import { named } from "../../shell/labels.js";
import { directory } from "../../shell/session.js";

await Promise.all([addTexts("organisation/rights"), addStyles("admin/organisation")]);

/** The names that a scope's text lists before it counts the rest. */
const NAMES_SHOWN = 3;
/** The server's limit. */
const IDS_MAX = 200;

/** The levels of the rights that have no effect in each scope. @type {Record<Api.RoleScope, Api.RightLevel[]>} */
const LEVELS_BEYOND = {
  account: [],
  domains: ["account"],
  queues: ["domain", "account"],
  teams: ["domain", "account"],
};

/** @param {Api.RoleList} list @param {string} id */
export const roleName = ({ roles }, id) =>
  roles.find((role) => role.id === id)?.name || word("role", id, t("role_gone"));

/** @param {Api.ListedRole} role */
export const roleDescription = (role) => (role.is_built_in ? word("about_role", role.id, "") : role.description);

/** @param {Api.RoleList} list @returns {Choice[]} */
export const roleChoices = (list) => list.roles.map(({ id }) => [id, roleName(list, id)]);

/** @param {Api.RoleScope} scope @returns {{id: string, name: string, deleted?: boolean}[]} */
const placesOf = (scope) => (scope === "account" ? [] : directory[scope]);

/** The directory lacks the queues and teams of other workspaces, and deleted teams. @param {Api.RoleScope} scope @param {string} id */
const placeName = (scope, id) => placesOf(scope).find((place) => place.id === id)?.name ?? t("scope_elsewhere");

/** For example "Teams: North, South". @param {Api.RoleAssignment} assignment */
export function scopeText({ scope, ids }) {
  if (scope === "account") return word("role_scope", scope);
  const names = ids.slice(0, NAMES_SHOWN).map((id) => placeName(scope, id));
  const rest = ids.length > NAMES_SHOWN ? ` ${t("and_more", { count: ids.length - NAMES_SHOWN })}` : "";
  return `${word("role_scope", scope)}: ${names.join(", ")}${rest}`;
}

/** For example "Reviewer (Teams: North, South)". @param {Api.RoleList} list @param {Api.RoleAssignment} assignment */
export const assignmentText = (list, assignment) => `${roleName(list, assignment.role)} (${scopeText(assignment)})`;

/** @param {Api.RoleList} list @param {Api.ListedRole} role @param {Api.RoleScope} scope */
function rightsWithoutEffect(list, role, scope) {
  const beyond = list.rights.filter(({ level }) => LEVELS_BEYOND[scope].includes(level));
  return beyond.map(({ id }) => id).filter((id) => role.rights.includes(id));
}

/** @param {Api.RoleList} list @param {Api.ListedRole} role @param {Api.RoleScope} scope */
function scopeWarning(list, role, scope) {
  const rights = rightsWithoutEffect(list, role, scope);
  if (!rights.length) return "";
  if (rights.length === role.rights.length) return t("role_without_effect");
  return t("rights_without_effect", { rights: rights.map((right) => word("right", right)).join("; ") });
}

/** @param {Api.RoleScope} scope @param {Api.RoleAssignment} first @returns {Field} */
function placesField(scope, first) {
  const offered = named(placesOf(scope));
  const held = first.scope === scope ? first.ids : [];
  const others = held.filter((id) => !offered.some(([one]) => one === id));
  return searchable({
    name: scope,
    label: word("role_scope", scope),
    type: "several",
    max: IDS_MAX,
    choices: [...offered, ...others.map((id) => /** @type {Choice} */ ([id, placeName(scope, id)]))],
    // With one workspace there is nothing to choose.
    when: (values) => values.scope === scope && (scope !== "domains" || offered.length + others.length > 1),
  });
}

/** @param {Api.RoleAssignment} first @returns {Choice[]} */
function scopeChoices(first) {
  /** @type {Api.RoleScope[]} */
  const scopes = ["domains", "queues", "teams", "account"];
  const isOffered = (/** @type {Api.RoleScope} */ scope) =>
    scope === "account" || scope === first.scope || placesOf(scope).length > 0;
  const isThisWorkspace = directory.domains.length === 1 && (first.scope !== "domains" || first.ids.length === 1);
  return scopes
    .filter(isOffered)
    .map((scope) => [scope, scope === "domains" && isThisWorkspace ? t("this_workspace") : word("role_scope", scope)]);
}

/**
 * A field's `control`, whose value is an `Api.RoleAssignment`. The field's `choices` may limit the roles.
 * @param {Api.RoleList} list @returns {NonNullable<Field["control"]>}
 */
export const assignmentControl = (list) => (own, value) => {
  const here = [directory.domain.id];
  /** @type {Api.RoleAssignment} */
  const first = { role: "", scope: "domains", ids: here, ...value };
  const roleOf = (/** @type {string} */ id) => list.roles.find((role) => role.id === id);

  /** A role such as Provisioning works only for the whole account. @param {string} id */
  function needsAccount(id) {
    const role = roleOf(id);
    return role && rightsWithoutEffect(list, role, "domains").length === role.rights.length;
  }

  /** The next role does not inherit the whole account from such a role. @param {Json} values @param {Json} former */
  function fills(values, former) {
    if (needsAccount(values.role)) return { scope: "account" };
    return needsAccount(former.role) ? { scope: "domains" } : {};
  }

  /** @type {Choice[]} */
  const roles = [["", t("choose_role")], ...(own.choices ?? roleChoices(list))];
  const form = fields(
    [
      field("role", { type: "select", choices: roles, required: true, fills }),
      field("role_scope", { name: "scope", type: "select", choices: scopeChoices(first) }),
      placesField("domains", first),
      placesField("queues", first),
      placesField("teams", first),
    ],
    { role: first.role, scope: first.scope, domains: here, [first.scope]: first.ids },
  );
  const notes = h("div", { class: "about-role", role: "status" });
  form.element.children[1].after(notes);

  /** @returns {Api.RoleAssignment} */
  function read() {
    const values = form.read();
    return { role: values.role, scope: values.scope, ids: values[values.scope] ?? [], is_from_group: false };
  }

  function showNotes() {
    const chosen = read();
    const role = roleOf(chosen.role);
    const warning = role && scopeWarning(list, role, chosen.scope);
    patch(notes, role && h("small", {}, roleDescription(role)), warning && h("p", "remark", warning));
  }

  showNotes();
  const attributes = { class: "field assignment", "aria-label": own.label, onchange: showNotes };
  return { element: h("fieldset", attributes, form.element), read };
};
