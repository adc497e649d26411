// The part of the account's dialog in which users set up and remove their second factor.

import { ask, dialog, form } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { button } from "../../lib/ui.js";
import { call, directory } from "../session.js";
import { codeField, recoveryCodesQuestion, setupQuestion } from "./questions.js";

/** With so few recovery codes left, their number is highlighted. */
const FEW_CODES = 2;

/** @param {Api.RecoveryCodes} answer */
function showRecoveryCodes({ recovery_codes = [] }) {
  const question = recoveryCodesQuestion(recovery_codes, directory.user.email, () => element.close());
  const element = dialog(t("recovery_codes"), form(question));
}

async function setUp() {
  /** @type {Api.AuthenticatorSetup | undefined} */
  let setup;
  await ask(t("second_factor_set_up"), {
    text: t("second_factor_password_text"),
    fields: [
      field("current_password", {
        name: "password",
        type: "password",
        required: true,
        autocomplete: "current-password",
      }),
    ],
    verb: t("second_factor_continue"),
    async action({ password }) {
      setup = await call("me/second-factor/start", { password });
    },
  });
  if (!setup) return;
  const confirm = (/** @type {string} */ code) => call("me/second-factor/confirm", { code }).then(showRecoveryCodes);
  await ask(t("second_factor_set_up"), setupQuestion(setup, confirm));
}

const renewRecoveryCodes = () =>
  ask(t("recovery_codes_renew"), {
    text: t("recovery_codes_renew_text"),
    fields: [codeField()],
    verb: t("confirm"),
    action: ({ code }) => call("me/second-factor/renew-codes", { code }).then(showRecoveryCodes),
  });

/** @param {boolean} isRequired */
const remove = (isRequired) =>
  ask(t("second_factor_remove"), {
    text: t(isRequired ? "second_factor_remove_required" : "second_factor_remove_text"),
    fields: [codeField()],
    verb: t("remove"),
    danger: true,
    action: ({ code }) => call("me/second-factor/remove", { code }),
  });

/** @param {HTMLElement} element @param {() => Promise<unknown>} onchange setting it up ends the other sessions */
export async function showSecondFactor(element, onchange) {
  const { is_on, is_required, recovery_codes: count } = await call("me/second-factor");

  /** @param {TextKey} label @param {() => Promise<unknown>} change */
  const action = (label, change) =>
    button(t(label), async () => {
      await change();
      await Promise.all([showSecondFactor(element, onchange), onchange()]);
    });

  if (!is_on) {
    const text = t(is_required ? "second_factor_off_required" : "second_factor_off");
    return patch(element, h("p", "muted", text), h("div", "tags", action("second_factor_set_up", setUp)));
  }
  const codesLeft = h("span", count <= FEW_CODES ? "bad" : "", t("recovery_codes_left", { count }));
  const buttons = [
    action("recovery_codes_renew", renewRecoveryCodes),
    action("second_factor_remove", () => remove(is_required)),
  ];
  patch(element, h("p", "muted", t("second_factor_on"), " ", codesLeft), h("div", "tags", buttons));
}
