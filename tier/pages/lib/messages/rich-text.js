// A field for formatted text, with its toolbar. It edits by `execCommand`, since only that can be undone.

import { ask } from "../dialog.js";
import { focus, h } from "../dom.js";
import { isEmail } from "../email-input.js";
import { field as formField } from "../form.js";
import { icon } from "../icons.js";
import { t } from "../text.js";
import { escaped, isLink, parse, reduce, toPlain } from "./html-sanitizer.js";

/** Each with its command, and its key beside Ctrl. @type {[TextKey & import("../icons.js").Icon, string, string][]} */
const TOOLS = [
  ["bold", "bold", "B"],
  ["italic", "italic", "I"],
  ["underline", "underline", "U"],
  ["link", "", "K"],
  ["bullets", "insertUnorderedList", "Shift+8"],
  ["numbers", "insertOrderedList", "Shift+7"],
];
const CONTROL = /Mac|iPhone|iPad/.test(navigator.platform) ? "⌘" : "Ctrl";

/** @param {string} keys */
export const withControl = (keys) => `${CONTROL}+${keys}`;

/** @param {KeyboardEvent} event */
function keysOf({ key, code, shiftKey }) {
  const name = /^[a-z]$/i.test(key) ? key.toUpperCase() : code.replace(/Key|Digit/, "");
  return shiftKey ? `Shift+${name}` : name;
}

/** @param {string} typed */
const toLink = (typed) => (!typed || isLink(typed) ? typed : isEmail(typed) ? `mailto:${typed}` : `https://${typed}`);

/**
 * @param {object} options
 * @param {string} options.label
 * @param {(source: string) => string | undefined} [options.picture] keeps an image, as in `reduce`
 * @param {(files: File[]) => void} [options.onfiles] gets pasted files
 */
export function richText({ label, picture, onfiles }) {
  /** The selection, while the focus is elsewhere. @type {Range | undefined} */
  let left;
  let isDragging = false;
  const field = h("div", {
    class: "rich",
    contenteditable: "true",
    role: "textbox",
    tabindex: 0,
    dir: "auto",
    "aria-multiline": true,
    "aria-label": label,
  });
  const buttons = TOOLS.map(([name, command, keys], at) =>
    h(
      "button",
      {
        type: "button",
        class: "icon",
        tabindex: at ? -1 : 0,
        title: `${t(name)} (${withControl(keys)})`,
        "aria-label": t(name),
        "aria-pressed": command ? false : null,
        onmousedown: (event) => event.preventDefault(),
        onclick: () => (command ? run(command) : link()),
      },
      icon(name),
    ),
  );
  const toolbar = h("div", { class: "formats", role: "toolbar", "aria-label": t("formatting") }, buttons);

  function selected() {
    const selection = getSelection();
    const range = selection?.rangeCount ? selection.getRangeAt(0) : undefined;
    return range && field.contains(range.commonAncestorContainer) ? range : undefined;
  }

  /** That of the text before the caret. */
  function lengthBefore() {
    const range = selected()?.cloneRange();
    range?.setStart(field, 0);
    return `${range ?? ""}`.replace(/\n/g, "").length;
  }

  function enter() {
    // A dialog that closes gives the focus back, but not the selection.
    if (document.activeElement === field && selected()) return;
    const range = left;
    field.focus();
    if (range)
      getSelection()?.setBaseAndExtent(range.startContainer, range.startOffset, range.endContainer, range.endOffset);
  }

  function showState() {
    for (const [at, [, command]] of TOOLS.entries())
      if (command) buttons[at].ariaPressed = String(document.queryCommandState(command));
  }

  /** @param {string} command @param {string} [value] */
  function run(command, value) {
    enter();
    const before = selected()?.collapsed && command.endsWith("List") ? lengthBefore() : 0;
    document.execCommand(command, false, value);
    // Chromium puts the caret at the beginning of a line that becomes a list.
    for (let steps = before; steps > 0 && lengthBefore() < before; steps--)
      getSelection()?.modify("move", "forward", "character");
    showState();
  }

  /** @param {string} html */
  function insert(html) {
    const reduced = reduce(parse(html), picture);
    if (reduced) run("insertHTML", reduced);
    else enter();
  }

  async function link() {
    enter();
    const start = selected()?.startContainer;
    const former = (start instanceof Element ? start : start?.parentElement)?.closest("a");
    if (former) getSelection()?.selectAllChildren(former);
    const hasLabel = selected()?.collapsed === false;
    const values = await ask(t("link"), {
      fields: [formField("address", { hint: former ? t("unlink_hint") : undefined, required: !former })],
      values: { address: former?.getAttribute("href") },
      verb: t("insert"),
      action() {},
    });
    const address = toLink(values?.address ?? "");
    if (!values) enter();
    else if (!address) run("unlink");
    else if (hasLabel) run("createLink", address);
    else insert(`<a href="${escaped(address)}">${escaped(values.address)}</a>`);
  }

  /** @param {DataTransfer | null} data */
  function take(data) {
    const [html, text] = ["text/html", "text/plain"].map((type) => data?.getData(type) ?? "");
    // Office programs put an image of copied text on the clipboard too.
    if (data?.files.length && !text) onfiles?.([...data.files]);
    else if (html) insert(html);
    else if (text) run("insertText", text);
  }

  field.onblur = () => {
    left = selected()?.cloneRange() ?? left;
  };
  field.onkeyup = field.onpointerup = showState;
  field.onkeydown = (event) => {
    if (!(event.ctrlKey || event.metaKey) || event.altKey) return;
    const tool = buttons[TOOLS.findIndex(([, , keys]) => keys === keysOf(event))];
    if (!tool) return;
    event.preventDefault();
    tool.click();
  };
  field.onpaste = (event) => {
    event.preventDefault();
    take(event.clipboardData);
  };
  field.ondragstart = field.ondragend = ({ type }) => {
    isDragging = type === "dragstart";
  };
  field.ondrop = (event) => {
    if (isDragging) return event.stopPropagation();
    event.preventDefault();
    if (!event.dataTransfer?.files.length) take(event.dataTransfer);
  };
  toolbar.onkeydown = (event) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    const at = buttons.findIndex((one) => one.matches(":focus"));
    if (step) focus(buttons.at((at + step) % buttons.length));
  };

  return {
    field,
    toolbar,
    enter,
    insert,
    read: () => reduce(field, picture),
    /** @param {string} html */
    write(html) {
      field.replaceChildren(...parse(reduce(parse(html), picture)).childNodes);
      left = new Range();
      left.setStart(field.firstChild ?? field, 0);
      if (document.activeElement === field) getSelection()?.collapse(left.startContainer);
    },
  };
}

let lastId = 0;

/** For a form's field. Its value is HTML without images. @type {NonNullable<Field["control"]>} */
export function richControl({ label, hint }, value) {
  const { field, toolbar, enter, read, write } = richText({ label });
  const id = `rich-${++lastId}-hint`;
  if (hint) field.setAttribute("aria-describedby", id);
  write(value ?? "");
  return {
    element: h(
      "fieldset",
      { class: "field is-textarea", role: "none" },
      h("label", { onclick: enter }, label),
      h("div", "rich-box", field, toolbar),
      hint && h("small", { id }, hint),
    ),
    read: () => (toPlain(read()) ? read() : ""),
  };
}
