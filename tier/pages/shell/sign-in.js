// Signing in by password, link or single sign-on; the second factor; choosing a password; and the setup of an account.

import { form } from "../lib/dialog.js";
import { focus, h, pageData } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { Problem, post } from "../lib/net.js";
import { inBrowser, inTab } from "../lib/storage.js";
import { addTexts, language, t, word } from "../lib/text.js";
import { button, explain } from "../lib/ui.js";
import { codeField, recoveryCodesQuestion, setupQuestion } from "./second-factor/questions.js";

await addTexts("organisation/sign-in");

const link = location.hash.slice(1);
const passwordLink = new URLSearchParams(link).get("password");
/** The outcome of single sign-on, on the way back from the provider. */
const sso = new URLSearchParams(location.search).get("sso");
const wanted = sso ? (inTab.get("wanted") ?? "") : location.search.slice(1);
const email = field("email", { type: "email", required: true, autocomplete: "username" });

function enter() {
  // Other windows may be waiting for it.
  inBrowser.set("signed_in_at", Date.now());
  if (wanted === "again") {
    document.querySelector("main")?.remove();
    document.body.prepend(h("main", "sign-in-page", h("h1", "card", t("signed_in_again"))));
    return close();
  }
  location.replace(/^\/[a-z]/.test(wanted) ? wanted : pageData.home);
}

function leaveForProvider() {
  inTab.set("wanted", wanted);
  location.assign("/sign-in/sso");
}

/** @param {string} title @param {import("../lib/dialog.js").Question} question @param {Child} [more] */
function show(title, question, more) {
  document.title = `${title} · Centralita`;
  document.querySelector("main")?.remove();
  document.body.prepend(
    h(
      "main",
      "sign-in-page",
      h("div", "brand", "Centralita"),
      h("div", "card stack", h("h1", {}, title), form(question), more),
    ),
  );
  focus(document.querySelector("input"));
}

const typedEmail = () => document.querySelector("input")?.value ?? "";
const ssoButton = () => pageData.sso && button(t("sso"), leaveForProvider);

/** @param {string} label */
const newPassword = (label) =>
  field("password", {
    label,
    type: "password",
    required: true,
    autocomplete: "new-password",
    hint: t("password_hint"),
  });

/** @typedef {{email: string, password: string}} Credentials */

/** @param {Credentials} credentials */
const backButton = ({ email }) => button(t("back"), () => askPassword("", email), { look: "quiet" });

/** The server keeps nothing between the steps, so the password goes with the code. @param {Credentials} credentials */
const askCode = (credentials) =>
  show(
    t("second_factor_enter"),
    {
      fields: [codeField()],
      verb: t("sign_in"),
      action: ({ code }) => post("/sign-in/password", { ...credentials, code }).then(enter),
    },
    [h("small", {}, t("second_factor_lost")), backButton(credentials)],
  );

/** @param {Credentials} credentials */
async function setUpSecondFactor(credentials) {
  /** @param {string} code */
  async function confirm(code) {
    const { recovery_codes } = await post("/sign-in/password", { ...credentials, code });
    if (!recovery_codes) return enter();
    show(t("recovery_codes"), recoveryCodesQuestion(recovery_codes, credentials.email, enter));
    focus(document.querySelector("main button"));
  }
  const question = setupQuestion(await post("/sign-in/second-factor", credentials), confirm);
  const text = `${t("second_factor_required")} ${question.text}`;
  show(t("second_factor_set_up"), { ...question, text }, backButton(credentials));
}

/** Goes on with the step that a refusal of a right password asks for. @param {unknown} error @param {Credentials} credentials */
function askSecondFactor(error, credentials) {
  const { reason } = Problem.of(error);
  if (reason === "CODE_NEEDED") return askCode(credentials);
  if (reason === "SECOND_FACTOR_NEEDED") return setUpSecondFactor(credentials);
  throw error;
}

function askPassword(text = "", known = "") {
  show(
    t("sign_in"),
    {
      text,
      fields: [email, field("password", { type: "password", required: true, autocomplete: "current-password" })],
      values: { email: known },
      verb: t("sign_in"),
      action: (values) => post("/sign-in/password", values).then(enter, (error) => askSecondFactor(error, values)),
    },
    [ssoButton(), button(t("sign_in_forgot"), () => askAddress(typedEmail()), { look: "quiet" })],
  );
}

/** @param {string} known the address that was typed */
function askAddress(known) {
  if (!pageData.mails) return askPassword(t("sign_in_ask_administrator"), known);
  show(
    t("sign_in_reset"),
    {
      text: t("sign_in_reset_text"),
      fields: [email],
      values: { email: known },
      verb: t("sign_in_send_link"),
      action: (values) =>
        post("/sign-in/forgot", values).then(() => askPassword(t("sign_in_link_sent", values), values.email)),
    },
    button(t("back"), () => askPassword("", known), { look: "quiet" }),
  );
}

/** @param {{name: string, email: string, is_invited: boolean}} holder */
function askNewPassword({ name, email: address, is_invited }) {
  show(
    is_invited ? t("sign_in_welcome", { name }) : t("sign_in_reset"),
    {
      text: t(is_invited ? "sign_in_welcome_text" : "sign_in_choose_text"),
      // The address is there for password managers.
      fields: [email, newPassword(t("new_password"))],
      values: { email: address },
      verb: t("sign_in_choose"),
      async action({ password }) {
        // biome-ignore lint/suspicious/noDocumentCookie: the pages go on in the language of the mail
        document.cookie = `centralita_language=${language}; path=/; max-age=31536000; samesite=lax`;
        await post("/sign-in/new-password", { link: passwordLink, password }).then(enter, (error) =>
          askSecondFactor(error, { email: address, password }),
        );
      },
    },
    ssoButton(),
  );
  const [user, password] = document.querySelectorAll("input");
  user.readOnly = true;
  password.focus();
}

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
      newPassword(t("password")),
      field("setup_search", { name: "searches_messages", type: "checkbox", hint: t("setup_search_hint") }),
    ],
    values: { searches_messages: true },
    verb: t("create"),
    action: (values) => post("/sign-in/setup", { ...values, link }).then(enter),
  });

addEventListener("hashchange", () => location.reload());
if (passwordLink)
  post("/sign-in/password-link", { link: passwordLink }).then(askNewPassword, (error) => askPassword(explain(error)));
else if (link)
  post("/sign-in/link", { link }).then(
    ({ accounts }) => (accounts ? askSetup(accounts) : enter()),
    (error) => askPassword(explain(error)),
  );
else if (sso === "done") enter();
else if (sso === "network") askPassword(t("sso_network", { address: pageData.address }));
else askPassword(word("sso", sso ?? "", ""));
