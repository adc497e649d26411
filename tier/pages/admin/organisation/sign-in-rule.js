// What the account requires of a sign-in.

import { guardLeaving } from "../../components/leave-guard.js";
import { form } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { addStyles } from "../../lib/styles.js";
import { addTexts, number, t, word } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { limitsForm } from "./sign-in-limits.js";

/** @type {Api.SignInRule[]} */
const RULES = ["any", "second_factor", "single_sign_on"];

/** Whom a rule affects. @param {Api.SignInRule} rule @param {Api.SignInSettings} settings */
function effectOf(rule, { counts, has_single_sign_on }) {
  const total = number(counts.users);
  if (rule === "any") return "";
  if (rule === "second_factor")
    return t("people_without_second_factor", { count: counts.users - counts.with_second_factor, total });
  if (!has_single_sign_on) return t("single_sign_on_missing");
  return t("people_without_single_sign_on", { count: counts.users - counts.with_single_sign_on, total });
}

/** @param {Api.SignInRule} rule @param {Api.SignInSettings} settings @param {() => void} onchange */
function option(rule, settings, onchange) {
  const input = h("input", {
    type: "radio",
    name: "rule",
    id: `rule-${rule}`,
    onchange,
    checked: rule === settings.rule,
    disabled: rule === "single_sign_on" && !settings.has_single_sign_on,
    "aria-describedby": `about-rule-${rule}`,
  });
  const effect = effectOf(rule, settings);
  const about = h(
    "div",
    { id: `about-rule-${rule}` },
    h("p", "muted", word("about_sign_in_rule", rule)),
    effect && h("p", {}, effect),
  );
  return h("div", "option", input, h("div", {}, h("label", { for: input.id }, word("sign_in_rule", rule)), about));
}

/** @param {HTMLElement} element */
export async function signInPage(element) {
  const [settings, limits] = await Promise.all([
    call("sign-in-rule"),
    addTexts("organisation/administration").then(limitsForm),
    addStyles("screens"),
    addStyles("admin/organisation"),
  ]);
  let [saved, chosen] = [settings.rule, settings.rule];

  async function action() {
    const rule = chosen;
    await call("sign-in-rule/save", { rule, original: { rule: saved } });
    saved = rule;
    toast(t("saved"));
  }

  const options = RULES.map((rule) =>
    option(rule, settings, () => {
      chosen = rule;
    }),
  );
  const page = form({ action });
  page.classList.add("settings");
  page.prepend(
    h("fieldset", "card sign-in-rules", h("legend", "unseen", t("section.sign-in")), options),
    h("p", "muted", t("sign_in_rule_hint")),
  );
  element.append(page, limits.element);
  guardLeaving(page, () => chosen !== saved || limits.hasChanges());
}
