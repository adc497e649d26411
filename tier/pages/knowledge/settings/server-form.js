// The form of a model server, which can be tested before it is saved.

import { botField, parseExtraFields, writeExtraFields } from "../../admin/bots/settings.js";
import { showHeading } from "../../components/item-page.js";
import { returnAfterSave, showForm } from "../../components/page-form.js";
import { h } from "../../lib/dom.js";
import { t, word } from "../../lib/text.js";
import { button } from "../../lib/ui.js";
import { url } from "../../shell/session.js";
import { saveSettings, testServer } from "./requests.js";

/** @param {Api.ModelServerKind} kind @param {boolean} hasKey @returns {Field[]} */
function serverFields(kind, hasKey) {
  const writesText = () => kind === "language_model";
  /** @type {Choice[]} */
  const lengthFields = ["max_completion_tokens", "max_tokens"].map((name) => [name, name]);
  return [
    botField("address", { required: true, placeholder: "https://", hint: t("model_address_hint") }),
    botField("model", { required: true, hint: word("model_name_hint", kind) }),
    botField("key", {
      type: "password",
      autocomplete: "new-password",
      hint: t(hasKey ? "bot_key_kept" : "bot_key_none"),
    }),
    botField("time_limit_s", { type: "number", required: true, min: 1, max: 120 }),
    botField("drops_key", { type: "checkbox", when: () => hasKey }),
    botField("tokens_max", { type: "number", required: true, min: 16, max: 32_000, when: writesText }),
    botField("length_field", { type: "select", choices: lengthFields, when: writesText }),
    botField("temperature", { when: writesText }),
    botField("extra_fields", { type: "textarea", when: writesText }),
  ];
}

/** A key of `null` keeps the stored one. @param {Json} values @returns {{server: Api.ModelServer, key: string | null}} */
function readServer({ key, drops_key, ...values }) {
  const temperature = values.temperature === "" ? null : Number(values.temperature.replace(",", "."));
  if (Number.isNaN(temperature)) throw new Error(t("model_bad_temperature"));
  const server = { ...values, temperature, extra_fields: parseExtraFields(values.extra_fields) };
  return { server, key: drops_key ? "" : key.trim() || null };
}

/** @param {HTMLElement} element @param {Api.ModelServerKind} kind @param {Api.ModelOverview} overview */
export function serverPage(element, kind, overview) {
  const stored = overview.settings[kind] ?? overview.new_server;
  const back = url("/knowledge/settings");
  const result = h("p", { class: "model-test-result", role: "status" });

  async function test() {
    result.replaceChildren();
    if (!form.element.reportValidity()) return;
    const { works, text } = await testServer({ kind, ...readServer(form.read()) });
    result.replaceChildren(h("span", works ? "" : "model-failure", text));
  }

  /** @type {import("../../lib/dialog.js").Question} */
  const question = {
    text: word("model_receives", kind),
    fields: serverFields(kind, overview.servers_with_key.includes(kind)),
    values: { ...stored, extra_fields: writeExtraFields(stored.extra_fields) },
    more: [result, button(t("model_test"), test)],
    action(values) {
      const { server, key } = readServer(values);
      return saveSettings(overview, { [kind]: server }, { keys: key === null ? {} : { [kind]: key } });
    },
  };
  showHeading(element, word("model_server", kind), back);
  const form = showForm(element, question, { onSaved: () => returnAfterSave(element, back), cancelAddress: back });
}
