// The field in which a message is written, with its files and its draft.

import { h } from "./dom.js";
import { icon } from "./icons.js";
import { inTab } from "./storage.js";

const TEXT_MAX = 10_000;
const FILE_BYTES_MAX = 10 << 20;

/** Puts a refused text back into its draft. @param {string} key @param {string} text */
export const restoreDraft = (key, text) => inTab.set(key, [inTab.get(key), text].filter(Boolean).join("\n"));

/**
 * @param {object} options
 * @param {(key: "send" | "attach" | "too_long" | "too_large") => string} options.text
 * @param {(content: {text: string, file?: File}) => string | undefined} options.send may return a reason against it
 * @param {Child} [options.tools]
 */
export function composer({ text, send, tools }) {
  let key = "";
  /** @type {File[]} */
  let files = [];
  /** The files of each draft: a note's must not leave with a reply. @type {Map<string, File[]>} */
  const filesOf = new Map();
  const field = h("textarea", { rows: 1, dir: "auto", oninput: changed });
  const chosen = h("div", "chosen");
  const error = h("p", { class: "bad", role: "alert" });
  const picker = h("input", { type: "file", multiple: true, hidden: true });
  /** @param {"send" | "attach"} name */
  const named = (name) => ({ "aria-label": text(name), title: text(name) });
  const element = h(
    "form",
    { class: "composer", onsubmit: submit },
    chosen,
    error,
    field,
    h(
      "div",
      "tools",
      tools,
      picker,
      h("button", { type: "button", class: "icon", ...named("attach"), onclick: () => picker.click() }, icon("file")),
      h("button", { class: "icon primary", ...named("send") }, icon("send")),
    ),
  );

  function changed() {
    inTab.set(key, field.value);
    error.textContent = "";
    field.rows = Math.min(field.value.split("\n").length + Math.floor(field.value.length / 60), 8);
  }

  /** @param {File[]} all */
  function choose(all, takesFocus = true) {
    files = all.filter((file) => file.size <= FILE_BYTES_MAX);
    error.textContent = files.length < all.length ? text("too_large") : "";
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
    filesOf.set(key, files);
    if (takesFocus) field.focus();
  }

  /** @param {Event} event @param {FileList | null | undefined} more */
  function attach(event, more) {
    if (!more?.length) return;
    event.preventDefault();
    choose([...files, ...more]);
    picker.value = "";
  }

  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    const written = field.value;
    let against = [...written].length > TEXT_MAX ? text("too_long") : written.trim() && send({ text: written });
    for (const file of files) against ||= send({ text: "", file });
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
      field.placeholder = field.ariaLabel = label;
      changed();
      error.textContent = problem;
    },
    /** @param {string} more */
    insert(more) {
      field.setRangeText(more, field.selectionStart, field.selectionEnd, "end");
      changed();
      field.focus();
    },
  };
}
