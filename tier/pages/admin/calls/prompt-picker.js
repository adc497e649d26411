// A field that chooses a prompt by its name, plays it, or adds a new one.

import { h } from "../../lib/dom.js";
import { fields } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { attempt, iconButton } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { compare } from "../components/searchable-choices.js";
import { playButton, stopPlaying, storedAudio } from "./player.js";
import { editPrompt } from "./prompt-form.js";

/** The pickers of one form share a request. @type {Promise<Api.PromptLibrary> | undefined} */
let request;

function loadLibrary() {
  request ??= call("prompts/list").finally(() => {
    request = undefined;
  });
  return request;
}

/** The field's `placeholder` labels the choice of no prompt. @type {NonNullable<Field["control"]>} */
export function promptControl({ label, hint, placeholder = t("prompt_none") }, value) {
  /** @type {Api.VoicePrompt[]} */
  let prompts = [];
  /** @returns {Choice[]} */
  function current() {
    const names = [...new Set(prompts.map(({ name }) => name))].sort(compare);
    return ["", ...names].map((name) => [name, name || placeholder]);
  }
  const form = fields([{ name: "prompt", label, hint, type: "select", current }], { prompt: value });
  const element = /** @type {HTMLElement} */ (form.element.firstElementChild);
  const select = /** @type {HTMLSelectElement} */ (element.querySelector("select"));
  const chosen = () => prompts.find(({ name }) => name.toLowerCase() === select.value.toLowerCase());
  const listen = playButton(() => storedAudio(chosen()?.id ?? ""));

  function show() {
    form.refresh();
    listen.hidden = !chosen();
  }

  /** @param {Api.VoicePrompt} prompt */
  function chooseNew(prompt) {
    prompts = [...prompts, prompt];
    show();
    select.value = prompt.name;
    select.dispatchEvent(new Event("change", { bubbles: true }));
  }

  const add = iconButton("plus", t("prompt_new"), () => editPrompt({}, chooseNew));
  const row = h("div", "prompt-picker");
  select.replaceWith(row);
  row.append(select, listen, add);
  select.addEventListener("change", () => {
    stopPlaying();
    show();
  });
  show();
  attempt(async () => {
    prompts = (await loadLibrary()).prompts;
    show();
  });
  return { element, read: () => select.value };
}

/**
 * The same field outside a form.
 * @param {{name?: string, label: string, hint?: string, value?: string, empty?: string, onChange?: (name: string) => unknown}} options
 */
export function promptPicker({ name = "prompt", label, hint, value, empty, onChange }) {
  const { element, read } = promptControl({ name, label, hint, placeholder: empty }, value);
  element.addEventListener("change", () => onChange?.(read()));
  return element;
}
