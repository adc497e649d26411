import { h } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { choices, t, word } from "../lib/text.js";
import { toast } from "../lib/ui.js";
import { named } from "../shell/labels.js";
import { call, directory } from "../shell/session.js";
import { collection, listAll, optional } from "./collection.js";

/** @param {HTMLElement} element */
export async function users(element) {
  const agents = named(await listAll("Agents"));
  const names = new Map(agents);
  await collection(element, {
    add: "new_user",
    load: () => call("users"),
    columns: [
      [t("email"), (user) => user.email],
      [t("role"), (user) => (user.disabled ? h("span", "tag warm", t("disabled")) : word("role", user.role))],
      [t("works_as"), (user) => names.get(user.agent) ?? user.agent],
    ],
    edit: (known) => ({
      fields: [
        field("name", { required: true }),
        field("email", { type: "email", required: true }),
        field(known ? "new_password" : "password", {
          name: "password",
          type: "password",
          required: !known,
          autocomplete: "new-password",
          hint: t("password_hint"),
        }),
        field("role", { type: "select", choices: choices("role", ["agent", "supervisor", "administrator"]) }),
        field("works_as", { name: "agent", ...optional(agents, t("no_desk")) }),
        field("domains", {
          type: "several",
          choices: directory.domains.map(({ id, name }) => [id, name]),
          when: ({ role }) => role === "supervisor" && directory.domains.length > 1,
        }),
        field("queues", {
          type: "several",
          choices: named(directory.queues),
          hint: t("bound_queues"),
          when: ({ role }) => role === "supervisor",
        }),
        field("reset_sso", { type: "checkbox", hint: t("reset_sso_hint"), when: () => Boolean(known?.sso) }),
        field("disabled", { type: "checkbox", when: () => Boolean(known) }),
      ],
      values: known ?? { domains: [directory.domain.id] },
      action: ({ password, reset_sso, ...user }) => call("users/save", { user, password, reset_sso }),
    }),
    actions: ({ id }) => [
      ["end_sessions", () => call("users/sign-out", { id }).then(() => toast(t("sessions_ended")))],
    ],
  });
}
