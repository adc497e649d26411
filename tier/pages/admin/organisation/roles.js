// The built-in roles, and the account's own.

import { localListing } from "../../components/editable-table.js";
import { itemLink, listAddress, NEW, showHeading, showMissing } from "../../components/item-page.js";
import { leaveForm } from "../../components/leave-guard.js";
import { showForm } from "../../components/page-form.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { addTexts, t } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";
import { askToDelete } from "../../references/deletion.js";
import { has } from "../../shell/rights.js";
import { call, navigate, url } from "../../shell/session.js";
import { mayOpen } from "../navigation.js";
import { roleDescription, roleName } from "./assignment-field.js";
import { rightsControl, rightsList } from "./rights-field.js";

/** @param {Api.ListedRole} role */
const mayChange = (role) => !role.is_built_in && role.rights.every(has);

/** @param {string} id @param {Fields} [query] */
const openRole = (id, query) => navigate(url(`/admin/roles/${id}`, query));

/** @param {HTMLElement} element @param {Api.RoleList} list @param {Partial<Api.ListedRole>} role a new one has no id */
function editRole(element, list, role) {
  /** @param {Json} values */
  async function action({ id, name, description, rights }) {
    await call("roles/save", { role: { id, name, description, rights }, original: role.id ? role : undefined });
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
  const back = listAddress("roles");
  showForm(element, question, { onSaved: () => element.isConnected && leaveForm(back), cancelAddress: back });
}

/** A new role may start as the copy that the address names. @param {Api.RoleList} list @returns {Partial<Api.ListedRole>} */
function newRole(list) {
  const wanted = new URLSearchParams(location.search).get("copy");
  const original = list.roles.find(({ id }) => id === wanted);
  if (!original) return {};
  return { name: t("role_copy_name", { name: roleName(list, original.id) }), rights: original.rights.filter(has) };
}

/** @param {HTMLElement} element @param {string} id */
async function rolePage(element, id) {
  const list = await call("roles");
  const role = list.roles.find((one) => one.id === id);
  if (!role && id !== NEW) return showMissing(element, "roles");
  element.classList.add("role-page");
  showHeading(element, role ? roleName(list, id) : t("new_role"), listAddress("roles"));
  if (!role || mayChange(role)) return editRole(element, list, role ?? newRole(list));
  element.append(h("div", "card padded stack", h("p", {}, roleDescription(role)), rightsList(list, role.rights)));
}

/** @param {Api.ListedRole} role */
const deleteRole = ({ id, name }) =>
  askToDelete([{ kind: "role", id }], {
    text: t("delete_text", { name }),
    action: () => call("roles/delete", { id }),
  });

/** @param {Api.ListedRole} role */
const nameCell = (role) => [
  h(
    "div",
    {},
    itemLink(url(`/admin/roles/${role.id}`), role.name),
    " ",
    role.is_built_in && h("span", "tag", t("built_in_role")),
  ),
  h("small", {}, roleDescription(role)),
];

/** @param {Api.ListedRole} role */
const holdersLink = ({ id }) => h("a", { href: url("/admin/people", { role: id }) }, t("show_role_holders"));

/** @param {HTMLElement} element @param {string} [id] */
export async function rolesPage(element, id) {
  await addTexts("organisation/administration");
  if (id) return rolePage(element, id);

  async function load() {
    const known = await call("roles");
    return known.roles.map((role) => ({ ...role, name: roleName(known, role.id) }));
  }

  /** @param {Api.ListedRole} role @returns {Child} */
  function controls(role) {
    const copy = button(t("copy"), () => openRole(NEW, { copy: role.id }));
    if (!mayChange(role)) return [copy, button(t("open"), () => openRole(role.id))];
    return [
      iconButton(
        "bin",
        t("delete"),
        list.changing(() => deleteRole(role)),
      ),
      copy,
      button(t("edit"), () => openRole(role.id)),
    ];
  }

  /** @type {import("../../components/editable-table.js").Column[]} */
  const columns = [
    [t("name"), nameCell],
    [t("rights"), (role) => role.rights.length, "figure", (role) => role.rights.length],
  ];
  if (mayOpen("people")) columns.push([t("role_holders"), holdersLink, "unbroken"]);
  const list = localListing({ title: t("section.roles"), load, columns, controls });
  const add = () => openRole(NEW);
  const addButton = button(t("new_role"), add, { icon: "plus", look: "primary", keys: "Alt+N" });
  await list.reload();
  element.append(h("div", "bar toolbar", list.search, addButton), list.element);
}
