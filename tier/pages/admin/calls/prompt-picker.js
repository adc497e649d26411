// A field that chooses a prompt by its name, plays it, or adds a new one.

import { compare, matcher } from "../../components/searchable-choices.js";
import { pick } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { fold } from "../../lib/folding.js";
import { fields } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { attempt, button, iconButton } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { playButton, stopPlaying, storedAudio } from "./player.js";
import { editPrompt } from "./prompt-form.js";

/** A library with more prompts than this gets a search. */
const PLAIN_MAX = 30;
const MATCHES_MAX = 30;

/** The pickers of one form share a request. @type {Promise<Api.PromptLibrary> | undefined} */
let request;

function loadLibrary() {
  request ??= call("prompts/list").finally(() => {
    request = undefined;
  });
  return request;
}

/** Lets the user find a prompt by its name or its words. @param {string} title @param {Api.VoicePrompt[]} prompts */
function findName(title, prompts) {
  let hint = "";
  /** @param {string} query */
  async function search(query) {
    const fits = matcher(query);
    const matches = prompts.filter(({ name, text }) => fits(fold(`${name} ${text}`)));
    const words = new Map(matches.map(({ name, text }) => [name, text === name ? "" : text]));
    const names = [...words.keys()].sort(compare).slice(0, MATCHES_MAX);
    hint = words.size > names.length ? t("prompt_more", { count: words.size - names.length }) : "";
    return names.map((name) => ({ label: name, detail: words.get(name) ?? "", value: name }));
  }
  return pick(title, search, () => hint);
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
  const find = button(t("search"), () => findName(label, prompts).then(choose));

  function show() {
    form.refresh();
    listen.hidden = !chosen();
    find.hidden = prompts.length <= PLAIN_MAX;
  }

  /** @param {string | undefined} name */
  function choose(name) {
    if (!name) return;
    select.value = name;
    select.dispatchEvent(new Event("change", { bubbles: true }));
  }

  /** @param {Api.VoicePrompt} prompt */
  function chooseNew(prompt) {
    prompts = [...prompts, prompt];
    show();
    choose(prompt.name);
  }

  const add = iconButton("plus", t("prompt_new"), () => editPrompt({}, chooseNew));
  const row = h("div", "prompt-picker");
  select.replaceWith(row);
  row.append(select, find, listen, add);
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
