// The field in which a message is written, with its files and its draft.

import { h } from "./dom.js";
import { icon } from "./icons.js";
import { inTab } from "./storage.js";
import { number } from "./text.js";

/** @typedef {Pick<Api.Carriage, "text_max" | "files_max" | "sends_files_apart" | "files">} Rules */
/** @typedef {(key: "send" | "attach" | "too_long" | "too_many_files" | "too_large" | "empty_file" | "wrong_type", values?: Fields) => string} Texts */

/** Those of a note, and of the widget but for its files. @type {Rules} */
export const PLAIN_RULES = {
  text_max: 10_000,
  files_max: 10,
  sends_files_apart: true,
  files: { bytes_max: 10 << 20, types: [] },
};

/** The files of each draft, while the page lives: a note's must not leave with a reply. @type {Map<string, File[]>} */
const filesOf = new Map();

/** Puts a refused message back into its draft. @param {string} key @param {{text: string, files?: File[]}} message */
export function restoreDraft(key, { text, files }) {
  inTab.set(key, [inTab.get(key), text].filter(Boolean).join("\n"));
  if (files?.length) filesOf.set(key, [...(filesOf.get(key) ?? []), ...files]);
}

/** @param {string} key */
export const hasDraft = (key) => Boolean(inTab.get(key)?.trim()) || filesOf.has(key);

/** A reason against a file, if there is one. @param {File} file @param {Rules} rules @param {Texts} text */
export function objection({ name, size }, { files: { bytes_max, types } }, text) {
  if (!size) return text("empty_file");
  if (size > bytes_max) return text("too_large", { size: `${bytes_max >> 20}` });
  const isTaken = !types.length || types.some((ending) => name.trim().toLowerCase().endsWith(`.${ending}`));
  return isTaken ? "" : text("wrong_type", { types: types.join(", ") });
}

/**
 * @param {object} options
 * @param {Texts} options.text
 * @param {() => Rules} options.rules
 * @param {(content: {text: string, files?: File[]}) => string | undefined} options.send may return a reason against it
 * @param {Child} [options.tools]
 */
export function composer({ text, rules, send, tools }) {
  let key = "";
  /** @type {File[]} */
  let files = [];
  const field = h("textarea", { rows: 1, dir: "auto", oninput: changed });
  /** Holds an unseen copy of the text, which gives the field its height. */
  const sizer = h("div", "sizer", field);
  const chosen = h("div", "chosen");
  const error = h("p", { class: "bad", role: "alert" });
  const barrier = h("p", { class: "barrier", role: "status" });
  const picker = h("input", { type: "file", multiple: true, hidden: true });
  /** @param {"send" | "attach"} name */
  const named = (name) => ({ "aria-label": text(name), title: text(name) });
  const element = h(
    "form",
    { class: "composer", onsubmit: submit },
    barrier,
    chosen,
    error,
    sizer,
    h(
      "div",
      "tools",
      tools,
      picker,
      h("button", { type: "button", class: "icon", ...named("attach"), onclick: pick }, icon("file")),
      h("button", { class: "icon primary", ...named("send") }, icon("send")),
    ),
  );

  function changed() {
    inTab.set(key, field.value);
    error.textContent = "";
    sizer.dataset.text = field.value;
  }

  function pick() {
    picker.accept = rules()
      .files.types.map((ending) => `.${ending}`)
      .join();
    picker.click();
  }

  /** @param {File[]} all */
  function choose(all, takesFocus = true) {
    const against = all.map((file) => objection(file, rules(), text));
    files = all.filter((_, at) => !against[at]);
    error.textContent = all.flatMap(({ name }, at) => (against[at] ? `${name}: ${against[at]}` : [])).join(" ");
    chosen.replaceChildren(
      ...files.map((file) =>
        h(
          "button",
          { type: "button", onclick: () => choose(files.filter((other) => other !== file)) },
          file.name,
          icon("close"),
        ),
      ),
    );
    if (files.length) filesOf.set(key, files);
    else filesOf.delete(key);
    if (takesFocus) field.focus();
  }

  /** @param {Event} event @param {FileList | null | undefined} more */
  function attach(event, more) {
    if (!more?.length) return;
    event.preventDefault();
    choose([...files, ...more]);
    picker.value = "";
  }

  /** Returns a reason against it, if there is one. @param {string} written */
  function sendAll(written) {
    const { text_max, files_max, sends_files_apart } = rules();
    if ([...written].length > text_max) return text("too_long", { count: number(text_max) });
    if (!sends_files_apart) {
      if (files.length > files_max) return text("too_many_files", { count: number(files_max) });
      return written.trim() || files.length ? send({ text: written, files }) : "";
    }
    let against = written.trim() && send({ text: written });
    for (const file of files) against ||= send({ text: "", files: [file] });
    return against;
  }

  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    if (field.readOnly) return;
    const against = sendAll(field.value);
    error.textContent = against ?? "";
    if (against) return;
    field.value = "";
    changed();
    choose([]);
  }

  field.onkeydown = (event) => {
    // 229: Safari's Enter that confirms a composed character.
    if (event.key === "Enter" && !event.shiftKey && !event.isComposing && event.keyCode !== 229) submit(event);
  };
  // Office programs put a picture of copied text on the clipboard too.
  field.onpaste = (event) =>
    attach(event, event.clipboardData?.getData("text/plain") ? null : event.clipboardData?.files);
  picker.onchange = (event) => attach(event, picker.files);
  element.ondragover = (event) => event.preventDefault();
  element.ondrop = (event) => attach(event, event.dataTransfer?.files);

  return {
    element,
    field,
    /** Shows the draft of a key. @param {string} draft @param {string} label */
    load(draft, label, problem = "") {
      key = draft;
      choose(filesOf.get(key) ?? [], false);
      field.value = inTab.get(key) ?? "";
      field.placeholder = label;
      field.setAttribute("aria-label", label);
      changed();
      error.textContent = problem;
    },
    /** With a reason, nothing can be typed or sent. The draft stays. @param {string} reason */
    lock(reason) {
      if (barrier.textContent === reason) return;
      barrier.textContent = reason;
      field.readOnly = Boolean(reason);
      element.classList.toggle("locked", field.readOnly);
      for (const control of element.querySelectorAll(".tools > button"))
        control.toggleAttribute("disabled", field.readOnly);
    },
    /** @param {string} more */
    insert(more) {
      if (more && !field.readOnly) field.setRangeText(more, field.selectionStart, field.selectionEnd, "end");
      changed();
      field.focus();
    },
  };
}
