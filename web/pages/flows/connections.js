// The connections of look-ups: the beginning of an address, and a secret that no flow's file holds.

import { ask } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { button, iconButton, table } from "../lib/ui.js";
import { call } from "../shell/session.js";
import { field, t } from "./words.js";

/** @typedef {Api.Calls["connections"]["answer"][number]} Connection */

/** @param {Connection} [connection] */
const edit = (connection) =>
  ask(connection?.name ?? t("new_connection"), {
    fields: [
      field("name", { required: true, hint: t("connection_name_hint") }),
      field("address", { required: true, hint: t("connection_address_hint") }),
      field("header", { hint: t("header_hint") }),
      field("secret", {
        type: "password",
        autocomplete: "new-password",
        hint: t("secret_hint"),
        placeholder: connection?.has_secret ? t("secret_kept") : undefined,
      }),
    ],
    values: connection ?? { header: "Authorization" },
    action: ({ id = "", name, address, header, secret }) =>
      call("connections/save", { id, name, address, header, secret }),
  });

/** @param {Connection} connection */
const remove = ({ id, name }) =>
  ask(t("delete"), {
    text: t("delete_text", { name }),
    verb: t("delete"),
    danger: true,
    action: () => call("connections/delete", { id }),
  });

export async function connections() {
  const element = h("section", { class: "stack", tabindex: -1 });
  /** @param {Connection} row */
  const controls = (row) => [
    button(t("edit"), () => edit(row).then(load)),
    iconButton("bin", t("delete"), () => remove(row).then(load)),
  ];
  async function load() {
    const rows = await call("connections");
    patch(
      element,
      h(
        "div",
        "bar heading",
        h("div", "grow", h("h2", {}, t("connections")), h("p", "muted", t("about_connections"))),
        button(t("new_connection"), () => edit().then(load), { icon: "plus" }),
      ),
      table(t("connections"), rows, [
        [t("name"), (row) => row.name],
        [t("address"), (row) => h("span", "clip", row.address)],
        [t("secret"), (row) => (row.has_secret ? t("secret_in", row) : "–")],
        [t("actions"), controls, "controls"],
      ]),
    );
  }
  await load();
  return element;
}
