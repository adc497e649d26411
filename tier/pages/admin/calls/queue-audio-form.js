// The form for the music, the announcements and the callback offer of a queue.

import { formHeading, showItemForm } from "../../components/page-form.js";
import { dialog } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { language, t, word } from "../../lib/text.js";
import { button, table } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { languageField } from "./language-field.js";
import { editPrompt } from "./prompt-form.js";
import { promptControl } from "./prompt-picker.js";
import { patientCall } from "./requests.js";

/** @typedef {Api.QueueAudioOverview["built_in"]} BuiltIn */

/** @param {Json} values */
const offersCallback = (values) => values.callback_key !== "";
/** @param {Json} values */
const hasSentences = (values) => values.says_position || values.says_wait || offersCallback(values);

/** The fields of one language. @param {BuiltIn} builtIn @returns {Field[]} */
function languageFields(builtIn) {
  /** @type {NonNullable<Field["control"]>} */
  function control({ label }, phrases) {
    const list = Object.keys(builtIn.en ?? {}).map((name) => ({ name, label: word("queue_phrase", name) }));
    const { element, read } = fields(list, phrases);
    const hint = h("small", {}, t("queue_audio_wording_hint", { placeholder: "{number}" }));
    return { element: h("details", "queue-phrases", h("summary", {}, label), hint, element), read };
  }
  /** The built-in wording follows the language, and an administrator's own stays. @param {Json} values @param {Json} former */
  function fills({ code, phrases }, former) {
    /** @param {string} typed @returns {Partial<Fields>} */
    const wordingOf = (typed) => builtIn[typed.split("-")[0]] ?? {};
    const own = Object.entries(phrases).filter(([name, text]) => text && text !== wordingOf(former.code)[name]);
    return { phrases: { ...wordingOf(code), ...Object.fromEntries(own) } };
  }
  return [
    languageField({ name: "code", required: true, fills }),
    field("queue_audio_wording", { name: "phrases", control }),
  ];
}

/** @param {BuiltIn} builtIn @param {boolean} makesCallbacks @returns {Field[]} */
function formFields(builtIn, makesCallbacks) {
  /** @type {Choice[]} */
  const keys = ["", ..."1234567890"].map((key) => [key, key || t("queue_audio_no_callback")]);
  /** @param {Json} values */
  const remark = (values) => (offersCallback(values) && !makesCallbacks ? t("queue_audio_callbacks_off") : "");
  return [
    field("queue_audio_music", {
      name: "music",
      control: promptControl,
      placeholder: t("queue_audio_melody"),
      hint: t("queue_audio_music_hint"),
    }),
    formHeading("queue_audio_announcements"),
    field("queue_audio_message", { name: "message", control: promptControl }),
    field("queue_audio_interval", { name: "interval_s", type: "number", required: true, min: 10, max: 600 }),
    field("queue_audio_says_position", { name: "says_position", type: "checkbox" }),
    field("queue_audio_says_wait", { name: "says_wait", type: "checkbox" }),
    formHeading("callback"),
    field("queue_audio_key", { name: "callback_key", type: "select", choices: keys, hint: t("queue_audio_key_hint") }),
    field("queue_audio_after", {
      name: "callback_after_s",
      type: "number",
      min: 0,
      max: 3600,
      when: offersCallback,
      remark,
    }),
    formHeading("queue_audio_sentences", hasSentences),
    field("queue_audio_languages", {
      name: "languages",
      type: "rows",
      hint: t("queue_audio_languages_hint"),
      addLabel: t("prompt_add_language"),
      fields: languageFields(builtIn),
      when: hasSentences,
    }),
  ];
}

/** @param {Json} values @returns {Api.QueueAudioSettings} */
const readSettings = (values) => ({
  ...values,
  callback_key: offersCallback(values) ? Number(values.callback_key) : null,
  callback_after_s: values.callback_after_s ?? 0,
  languages: values.languages.filter((/** @type {Api.QueueLanguage} */ { code }) => code),
});

/** Lists the sentences without audio, and refuses the save unless all get recorded. @param {Api.QueueAudioSettings} settings */
async function recordMissing(settings) {
  const load = async () => (await call("queue-audio/missing", settings)).sentences;
  let missing = await load();
  if (!missing.length) return;
  const content = h("div", { class: "stack", tabindex: -1 });
  const element = dialog(t("queue_audio_missing"), content, "wide");

  /** @param {Api.SpokenSentence} sentence */
  async function record({ text, language }) {
    await editPrompt({ text, language });
    missing = await load();
    if (missing.length) show();
    else element.close();
  }

  function show() {
    const rows = missing.map((sentence) => ({ id: `${sentence.language} ${sentence.text}`, ...sentence }));
    const list = table(t("queue_audio_missing"), rows, [
      [t("prompt_words"), ({ text }) => text],
      [t("actions"), (row) => button(t("queue_audio_add_audio"), () => record(row)), "controls"],
    ]);
    patch(content, h("p", {}, t("queue_audio_missing_text", { count: missing.length })), list);
  }

  show();
  await new Promise((resolve) => element.addEventListener("close", resolve));
  if (missing.length) throw new Error(t("queue_audio_missing_text", { count: missing.length }));
}

/** @param {HTMLElement} element @param {string} title @param {Api.QueueAudioEntry} entry @param {BuiltIn} builtIn */
export async function showQueueAudioForm(element, title, { queue, revision, settings }, builtIn) {
  const domain = await call("Admin/GetDomain");
  const languages = settings.languages.length ? settings.languages : [{ code: language, phrases: builtIn[language] }];
  showItemForm(element, "queue-audio", title, {
    fields: formFields(builtIn, Boolean(domain.callback)),
    values: { ...settings, languages, callback_key: String(settings.callback_key ?? "") },
    async action(values) {
      const changed = readSettings(values);
      const speech = await call("speech/get");
      if (!speech.settings.synthesis) await recordMissing(changed);
      await patientCall("queue-audio/save", { queue, revision, settings: changed });
    },
  });
}
