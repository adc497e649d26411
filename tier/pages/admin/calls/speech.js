// The speech servers: one makes prompts from texts, and one makes transcripts of recordings.

import { showHeading } from "../../components/item-page.js";
import { returnAfterSave, showForm } from "../../components/page-form.js";
import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { addStyles } from "../../lib/styles.js";
import { t, word } from "../../lib/text.js";
import { button, explain, facts } from "../../lib/ui.js";
import { call, navigate, url } from "../../shell/session.js";
import { botField } from "../bots/settings.js";
import { fileOf } from "./audio-file.js";
import { languageField } from "./language-field.js";
import { play } from "./player.js";
import { patientCall } from "./requests.js";

await addStyles("knowledge/settings");

/** @type {Api.SpeechUse[]} */
const PURPOSES = ["synthesis", "transcription"];

/** A key of `null` keeps the stored one. @typedef {{server: Api.SpeechServer, key: string | null}} Connection */

/** @param {Api.SpeechOverview} overview @param {Api.SpeechUse} purpose @param {Connection | null} connection */
function save({ revision, settings }, purpose, connection) {
  const { server = null, key = null } = connection ?? {};
  const keys = key === null ? {} : { [purpose]: key };
  return call("speech/save", { revision, settings: { ...settings, [purpose]: server }, keys });
}

/** @param {Api.SpeechUse} purpose @param {Connection} connection @param {HTMLElement} result */
async function test(purpose, connection, result) {
  result.replaceChildren();
  try {
    const { audio } = await patientCall("speech/test", { purpose, ...connection, text: t("speech_sample") });
    result.replaceChildren(word("speech_works", purpose));
    if (audio) await play(fileOf(audio), result);
  } catch (error) {
    result.replaceChildren(h("span", "model-failure", explain(error)));
  }
}

/** @param {Api.SpeechUse} purpose @param {boolean} hasKey @returns {Field[]} */
function serverFields(purpose, hasKey) {
  const when = () => purpose === "synthesis";
  const voice = field("speech_voice", { name: "voice", required: true });
  const language = languageField({ required: true });
  return [
    botField("address", { required: true, placeholder: "https://", hint: t("speech_address_hint") }),
    botField("model", { required: true, hint: word("speech_model_hint", purpose) }),
    botField("key", {
      type: "password",
      autocomplete: "new-password",
      hint: t(hasKey ? "bot_key_kept" : "bot_key_none"),
    }),
    { ...voice, hint: t("speech_voice_hint"), when },
    botField("drops_key", { type: "checkbox", when: () => hasKey }),
    field("speech_voices", { name: "voices", type: "rows", fields: [language, voice], when }),
  ];
}

/** @param {Json} values @returns {Connection} */
function readConnection({ address, model, voice, voices, key, drops_key }) {
  const byLanguage = Object.fromEntries(voices.map((/** @type {Fields} */ row) => [row.language, row.voice]));
  return { server: { address, model, voice, voices: byLanguage }, key: drops_key ? "" : key.trim() || null };
}

/** @param {HTMLElement} element @param {Api.SpeechUse} purpose @param {Api.SpeechOverview} overview */
function showServerForm(element, purpose, overview) {
  const stored = overview.settings[purpose];
  const voices = Object.entries(stored?.voices ?? {}).map(([language, voice]) => ({ language, voice }));
  const back = url("/admin/speech");
  const result = h("p", { class: "model-test-result", role: "status" });

  async function testForm() {
    if (form.element.reportValidity()) await test(purpose, readConnection(form.read()), result);
  }

  /** @type {import("../../lib/dialog.js").Question} */
  const question = {
    text: word("speech_receives", purpose),
    fields: serverFields(purpose, overview.servers_with_key.includes(purpose)),
    values: { ...stored, voices },
    more: [result, button(t("test"), testForm)],
    action: (values) => save(overview, purpose, readConnection(values)),
  };
  showHeading(element, word("speech_server", purpose), back);
  const form = showForm(element, question, { onSaved: () => returnAfterSave(element, back), cancelAddress: back });
}

/** @param {Api.SpeechUse} purpose @param {Api.SpeechOverview} overview @param {(saved: Api.SpeechOverview) => void} onSaved */
function serverCard(purpose, overview, onSaved) {
  const server = overview.settings[purpose];
  const title = word("speech_server", purpose);
  const result = h("p", { role: "status" });
  const remove = () =>
    ask(title, {
      text: word("speech_removal", purpose),
      verb: t("remove"),
      action: async () => onSaved(await save(overview, purpose, null)),
    });
  return h(
    "section",
    { class: "card", "aria-label": title, key: `${purpose} ${overview.revision}` },
    h("h2", {}, title),
    h("p", "muted", word("speech_about", purpose)),
    server &&
      facts([
        [t("bot_field.address"), server.address],
        [t("bot_field.model"), server.model],
        [t("speech_voice"), server.voice],
      ]),
    result,
    h(
      "div",
      "model-actions",
      button(t(server ? "edit" : "speech_set_up"), () => navigate(url(`/admin/speech/${purpose}`))),
      server && [button(t("test"), () => test(purpose, { server, key: null }, result)), button(t("remove"), remove)],
    ),
  );
}

/** @param {HTMLElement} element @param {string} id */
export async function speechPage(element, id) {
  const overview = await call("speech/get");
  const edited = PURPOSES.find((purpose) => purpose === id);
  if (edited) return showServerForm(element, edited, overview);
  const cards = h("div", { class: "model-cards", tabindex: -1 });
  /** @param {Api.SpeechOverview} current */
  function show(current) {
    patch(
      cards,
      PURPOSES.map((purpose) => serverCard(purpose, current, show)),
    );
  }
  show(overview);
  element.append(cards);
}
