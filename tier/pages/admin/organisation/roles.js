// The built-in roles, and the account's own.

import { ask, dialog, form } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { addTexts, t } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";
import { has } from "../../shell/rights.js";
import { call, url } from "../../shell/session.js";
import { localListing } from "../components/editable-table.js";
import { mayOpen } from "../navigation.js";
import { roleDescription, roleName } from "./assignment-field.js";
import { rightsControl, rightsList } from "./rights-field.js";

/** Resolves when the dialog closes. @param {Api.RoleList} list @param {Partial<Api.ListedRole>} role a new one has no id */
function editRole(list, role) {
  /** @param {Json} values */
  async function action({ id, name, description, rights }) {
    await call("roles/save", { role: { id, name, description, rights } });
    box.close();
  }
  const question = {
    text: role.id && t("role_change_text"),
    fields: [
      field("name", { required: true }),
      field("description"),
      field("rights", { control: rightsControl(list) }),
    ],
    values: role,
    action,
  };
  const cancel = button(t("cancel"), () => box.close());
  const box = dialog(role.id ? (role.name ?? "") : t("new_role"), form(question, cancel), "wide role-dialog");
  return new Promise((resolve) => box.addEventListener("close", resolve));
}

/** @param {Api.RoleList} list @param {Api.ListedRole} role */
const copyRole = (list, role) =>
  editRole(list, { name: t("role_copy_name", { name: role.name }), rights: role.rights.filter(has) });

/** @param {Api.RoleList} list @param {Api.ListedRole} role */
function showRole(list, role) {
  const content = h("div", "stack", h("p", {}, roleDescription(role)), rightsList(list, role.rights));
  dialog(role.name, content, "wide role-dialog");
}

/** @param {Api.ListedRole} role */
const deleteRole = ({ id, name }) =>
  ask(t("delete"), {
    text: t("delete_text", { name }),
    verb: t("delete"),
    danger: true,
    action: () => call("roles/delete", { id }),
  });

/** @param {Api.ListedRole} role */
const nameCell = (role) => [
  h("div", {}, role.name, " ", role.is_built_in && h("span", "tag", t("built_in_role"))),
  h("small", {}, roleDescription(role)),
];

/** @param {Api.ListedRole} role */
const holdersLink = ({ id }) => h("a", { href: url("/admin/people", { role: id }) }, t("show_role_holders"));

/** @param {HTMLElement} element */
export async function rolesPage(element) {
  await addTexts("organisation/administration");
  /** @type {Api.RoleList} */
  let known = { roles: [], rights: [] };

  async function load() {
    known = await call("roles");
    return known.roles.map((role) => ({ ...role, name: roleName(known, role.id) }));
  }

  /** @param {Api.ListedRole} role @returns {Child} */
  function controls(role) {
    const copy = button(
      t("copy"),
      list.changing(() => copyRole(known, role)),
    );
    const mayChange = !role.is_built_in && role.rights.every(has);
    if (!mayChange) return [copy, button(t("open"), () => showRole(known, role))];
    return [
      iconButton(
        "bin",
        t("delete"),
        list.changing(() => deleteRole(role)),
      ),
      copy,
      button(
        t("edit"),
        list.changing(() => editRole(known, role)),
      ),
    ];
  }

  /** @type {import("../components/editable-table.js").Column[]} */
  const columns = [
    [t("name"), nameCell],
    [t("rights"), (role) => role.rights.length, "figure", (role) => role.rights.length],
  ];
  if (mayOpen("people")) columns.push([t("role_holders"), holdersLink, "unbroken"]);
  const list = localListing({ title: t("section.roles"), load, columns, controls });
  const add = list.changing(() => editRole(known, {}));
  const addButton = button(t("new_role"), add, { icon: "plus", look: "primary", keys: "Alt+N" });
  await list.reload();
  element.append(h("div", "bar toolbar", list.search, addButton), list.element);
}
