// The dialog that adds or changes a prompt.

import { toBase64 } from "../../lib/base64.js";
import { ask } from "../../lib/dialog.js";
import { field, fields } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { call } from "../../shell/session.js";
import { audioField } from "./audio-field.js";
import { fileOf } from "./audio-file.js";
import { languageField } from "./language-field.js";
import { patientCall } from "./requests.js";

const NAME_MAX = 100;

/**
 * Resolves when the dialog closes. A new prompt for a given text is named after it.
 * @param {Partial<Api.VoicePrompt>} prompt @param {(saved: Api.VoicePrompt) => unknown} [onSaved]
 */
export async function editPrompt(prompt, onSaved) {
  const library = await call("prompts/list");
  const { id, text = "", language = "", name = [...text].slice(0, NAME_MAX).join("") } = prompt;
  const details = fields(
    [
      field("name", { required: true }),
      languageField({}, t("prompt_any_language")),
      field("prompt_words", { name: "text", type: "textarea", hint: t("prompt_words_hint") }),
    ],
    { name, language, text },
  );
  details.element.classList.add("prompt-details");
  const audio = audioField(id, library, speak);
  /** What the speech server was last asked for. */
  let spoken = { text, language };

  async function speak() {
    const { text, language } = details.read();
    const file = fileOf(await patientCall("prompts/speak", { text, language }));
    spoken = { text, language };
    return file;
  }

  /** Audio that was made from a text follows that text. @returns {Promise<import("./audio-field.js").NewAudio | undefined>} */
  async function newAudio() {
    const chosen = await audio.finish();
    const typed = details.read();
    const source = chosen?.source ?? prompt.source;
    const isOutdated = source === "text" && (typed.text !== spoken.text || typed.language !== spoken.language);
    const isLeftToServer = !source && typed.text && library.has_speech_server;
    if (!isOutdated && !isLeftToServer) return chosen;
    return {
      source: "text",
      file: fileOf(await patientCall("prompts/speak", { text: typed.text, language: typed.language })),
    };
  }

  async function action() {
    const { source, file } = (await newAudio()) ?? {};
    const content = file && (await toBase64(file));
    const original = id ? { name, language, text } : undefined;
    const saved = await patientCall("prompts/save", { ...details.read(), id, source, content, original });
    await onSaved?.(saved);
  }

  await ask(t(id ? "prompt_edit" : "prompt_new"), {
    fields: [field("name", { control: () => details }), field("prompt_audio", { control: () => audio })],
    action,
  });
}
