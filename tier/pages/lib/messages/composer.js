// The field in which a message is written, with its files and its draft.

import { h } from "../dom.js";
import { icon } from "../icons.js";
import { inTab } from "../storage.js";
import { number } from "../text.js";

/** @typedef {Pick<Api.TouchpointCapabilities, "text_max" | "files_max" | "sends_files_apart" | "files"> & {file_kinds?: Api.FileKind[]}} Rules */
/** @typedef {(key: "send" | "attach" | "too_long" | "too_many_files" | "too_large" | "empty_file" | "wrong_type", values?: Record<string, unknown>) => string} Texts */

/** The limits of a note. The widget uses them too, with its own file limits. @type {Rules} */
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

/** The file extensions that both the touchpoint and its provider allow. An empty list allows all. @param {Rules} rules */
function endingsOf({ files: { types }, file_kinds = [] }) {
  const sent = file_kinds.flatMap(({ endings }) => endings);
  const both = sent.filter((ending) => types.includes(ending));
  return both.length ? both : types.length ? types : sent;
}

/** Says why a file cannot be sent, if it cannot. @param {File} file @param {Rules} rules @param {Texts} text */
export function fileError({ name, size }, rules, text) {
  const has = (/** @type {string[]} */ endings) => endings.some((one) => name.trim().toLowerCase().endsWith(`.${one}`));
  const [types, kind] = [endingsOf(rules), rules.file_kinds?.find(({ endings }) => has(endings))];
  if (!size) return text("empty_file");
  if (kind && size > kind.bytes_max) return text("too_large", { size: number(kind.bytes_max / 1e6) });
  if (size > rules.files.bytes_max) return text("too_large", { size: `${rules.files.bytes_max >> 20}` });
  return !types.length || has(types) ? "" : text("wrong_type", { types: types.join(", ") });
}

/**
 * @param {object} options
 * @param {Texts} options.text
 * @param {() => Rules} options.rules
 * @param {(content: {text: string, files?: File[]}) => string | undefined} options.send may return a reason against it
 * @param {() => boolean} [options.maySend]
 * @param {Child} [options.tools]
 * @param {Child} [options.besideSend]
 * @param {(text: string) => void} [options.onchange]
 */
export function composer({ text, rules, send, maySend, tools, besideSend, onchange }) {
  let key = "";
  let fileRefusal = "";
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
  const clip = h("button", { type: "button", class: "icon", ...named("attach"), onclick: pick }, icon("file"));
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
      clip,
      besideSend,
      h("button", { class: "icon primary", ...named("send") }, icon("send")),
    ),
  );

  function changed() {
    inTab.set(key, field.value);
    error.textContent = "";
    sizer.dataset.text = field.value;
    onchange?.(field.value);
  }

  function pick() {
    error.textContent = fileRefusal;
    if (fileRefusal) return;
    picker.accept = endingsOf(rules())
      .map((ending) => `.${ending}`)
      .join();
    picker.click();
  }

  /** @param {File[]} all */
  function choose(all, takesFocus = true) {
    const against = all.map((file) => fileRefusal || fileError(file, rules(), text));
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

  /** Returns an error message if it cannot be sent. @param {string} written */
  function sendAll(written) {
    const { text_max, files_max, sends_files_apart } = rules();
    if ([...written].length > text_max) return text("too_long", { count: text_max });
    if (!sends_files_apart) {
      if (files.length > files_max) return text("too_many_files", { count: files_max });
      return written.trim() || files.length ? send({ text: written, files }) : "";
    }
    let against = written.trim() && send({ text: written });
    for (const file of files) against ||= send({ text: "", files: [file] });
    return against;
  }

  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    if (field.readOnly || maySend?.() === false) return;
    const against = sendAll(field.value);
    error.textContent = against ?? "";
    if (against) return;
    field.value = "";
    changed();
    choose([]);
  }

  // Chromium puts the caret at the start when a dialog gives the focus back.
  field.onblur = () => {
    const { selectionStart, selectionEnd, value } = field;
    const restore = () => field.value === value && field.setSelectionRange(selectionStart, selectionEnd);
    if (document.querySelector("dialog[open]")) field.addEventListener("focus", restore, { once: true });
  };
  field.onkeydown = (event) => {
    if (event.altKey && besideSend) return;
    // 229: Safari's Enter that confirms a composed character.
    if (event.key === "Enter" && !event.shiftKey && !event.isComposing && event.keyCode !== 229) submit(event);
  };
  // Office programs put an image of copied text on the clipboard too.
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
    /** Tells at the button which files can be sent, or why none can. @param {string} refusal */
    explainFiles(refusal) {
      fileRefusal = refusal;
      const limit = (/** @type {number} */ bytes) => number(Math.min(bytes / 1e6, rules().files.bytes_max >> 20));
      const kinds = (rules().file_kinds ?? []).map((kind) => `${kind.endings.join(", ")}: ${limit(kind.bytes_max)} MB`);
      clip.title = refusal || [text("attach"), ...kinds].join("\n");
      clip.classList.toggle("refusing", Boolean(refusal));
    },
    /** @param {string} more */
    insert(more) {
      if (more && !field.readOnly) field.setRangeText(more, field.selectionStart, field.selectionEnd, "end");
      changed();
      field.focus();
    },
  };
}
