// Signing in by password or link, and the setup of an account.

import { form } from "../lib/dialog.js";
import { focus, h, pageData } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { post } from "../lib/net.js";
import { t } from "../lib/text.js";
import { explain } from "../lib/ui.js";

const link = location.hash.slice(1);
const email = field("email", { type: "email", required: true, autocomplete: "username" });

function enter() {
  const wanted = location.search.slice(1);
  location.replace(/^\/[a-z]/.test(wanted) ? wanted : pageData.home);
}

/** @param {string} title @param {import("../lib/dialog.js").Question} question */
function show(title, question) {
  document.title = `${title} · Centralita`;
  document.body.prepend(
    h("main", "door", h("div", "brand", "Centralita"), h("div", "card stack", h("h1", {}, title), form(question))),
  );
  focus(document.querySelector("input"));
}

const askPassword = (text = "") =>
  show(t("sign_in"), {
    text,
    fields: [email, field("password", { type: "password", required: true, autocomplete: "current-password" })],
    verb: t("sign_in"),
    action: (values) => post("/sign-in/password", values).then(enter),
  });

/** @param {{id: string, name: string}[]} accounts those that the cluster has already */
const askSetup = (accounts) =>
  show(t("setup"), {
    text: t("setup_text"),
    fields: [
      field("company", { required: true, autocomplete: "organization" }),
      field("account", {
        type: "select",
        choices: [["", t("new_account")], ...accounts.map(({ id, name }) => /** @type {Choice} */ ([id, name]))],
        when: () => accounts.length > 0,
      }),
      field("your_name", { name: "name", required: true, autocomplete: "name" }),
      email,
      field("password", { type: "password", required: true, autocomplete: "new-password", hint: t("password_hint") }),
    ],
    verb: t("create"),
    action: (values) => post("/sign-in/setup", { ...values, link }).then(enter),
  });

addEventListener("hashchange", () => location.reload());
if (link)
  post("/sign-in/link", { link }).then(
    ({ accounts }) => (accounts ? askSetup(accounts) : enter()),
    (error) => askPassword(explain(error)),
  );
else askPassword();
