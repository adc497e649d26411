// The library of prompts.

import { localListing } from "../../components/editable-table.js";
import { compare } from "../../components/searchable-choices.js";
import { truncatedTags } from "../../components/truncated-tags.js";
import { languageName } from "../../flows/languages/names.js";
import { h } from "../../lib/dom.js";
import { fill, number, span, t, word } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";
import { askToDelete } from "../../references/deletion.js";
import { call } from "../../shell/session.js";
import { SAMPLE_RATE } from "./audio-file.js";
import { playButton, storedAudio } from "./player.js";
import { editPrompt } from "./prompt-form.js";

/** @param {Api.PromptUser} user */
const userName = ({ kind, name }) => fill(word("prompt_user", kind), { name: name || t("prompt_user_default") });

/** @param {Api.VoicePrompt} prompt */
const nameAndWords = ({ name, text }) =>
  h("div", "prompt-name", h("strong", {}, name), text !== name && h("small", { title: text }, text));

/** @param {Api.VoicePrompt} prompt */
const lengthOf = ({ samples }) => span(1000 * Math.ceil(samples / SAMPLE_RATE), true);

/** @param {Api.VoicePrompt} prompt */
const remove = ({ id, name, language }) =>
  askToDelete([{ kind: "prompt", id }], {
    text: t("prompt_delete_text", { name: language ? `${name} (${languageName(language)})` : name }),
    action: () => call("prompts/delete", { id }),
  });

/** @param {HTMLElement} element */
export async function promptsPage(element) {
  const usage = h("p", "muted");

  async function load() {
    const { prompts, account_seconds, account_minutes_max } = await call("prompts/list");
    const minutes = { used: number(Math.ceil(account_seconds / 60)), max: number(account_minutes_max) };
    usage.textContent = account_seconds ? t("prompt_usage", minutes) : "";
    return prompts.sort((one, other) => compare(one.name, other.name));
  }

  /** @param {Api.VoicePrompt} prompt @returns {Child} */
  const controls = (prompt) => [
    playButton(() => storedAudio(prompt.id)),
    iconButton("edit", t("edit"), () => editPrompt(prompt, list.reload)),
    iconButton("plus", t("prompt_add_language"), () => editPrompt({ name: prompt.name }, list.reload)),
    iconButton("bin", t("delete"), () => remove(prompt).then(list.reload)),
  ];

  const list = localListing({
    title: t("section.prompts"),
    none: t("prompts_empty"),
    load,
    controls,
    columns: [
      [t("name"), nameAndWords],
      [t("prompt_language"), ({ language }) => (language ? languageName(language) : t("prompt_any_language"))],
      [t("prompt_audio"), ({ source }) => word("prompt_source", source)],
      [t("prompt_length"), lengthOf, "", ({ samples }) => samples],
      [t("prompt_used_by"), ({ users }) => truncatedTags(users.map(userName)), "audio-names"],
    ],
  });
  const add = button(t("prompt_new"), () => editPrompt({}, list.reload), {
    icon: "plus",
    look: "primary",
    keys: "Alt+N",
  });
  await list.reload();
  element.append(h("div", "bar toolbar", list.search, h("div", "buttons", add)), list.element, usage);
}
