// Signing in by password, link or single sign-on, and the setup of an account.

import { form } from "../lib/dialog.js";
import { focus, h, pageData } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { post } from "../lib/net.js";
import { inTab } from "../lib/storage.js";
import { t, word } from "../lib/text.js";
import { button, explain } from "../lib/ui.js";

const link = location.hash.slice(1);
/** The outcome of single sign-on, on the way back from the provider. */
const sso = new URLSearchParams(location.search).get("sso");
const wanted = sso ? (inTab.get("wanted") ?? "") : location.search.slice(1);
const email = field("email", { type: "email", required: true, autocomplete: "username" });

function enter() {
  location.replace(/^\/[a-z]/.test(wanted) ? wanted : pageData.home);
}

function leaveForProvider() {
  inTab.set("wanted", wanted);
  location.assign("/sign-in/sso");
}

/** @param {string} title @param {import("../lib/dialog.js").Question} question @param {Child} [more] */
function show(title, question, more) {
  document.title = `${title} · Centralita`;
  document.body.prepend(
    h(
      "main",
      "door",
      h("div", "brand", "Centralita"),
      h("div", "card stack", h("h1", {}, title), form(question), more),
    ),
  );
  focus(document.querySelector("input"));
}

const askPassword = (text = "") =>
  show(
    t("sign_in"),
    {
      text,
      fields: [email, field("password", { type: "password", required: true, autocomplete: "current-password" })],
      verb: t("sign_in"),
      action: (values) => post("/sign-in/password", values).then(enter),
    },
    pageData.sso && button(t("sso"), leaveForProvider),
  );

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
else if (sso === "done") enter();
else askPassword(word("sso", sso ?? "", ""));
