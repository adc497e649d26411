// A field for formatted text, with its toolbar. It edits by `execCommand`, since only that can be undone.

import { ask } from "../dialog.js";
import { h } from "../dom.js";
import { isEmail } from "../email-input.js";
import { field as formField } from "../form.js";
import { t } from "../text.js";
import { toast } from "../ui.js";
import { formatWhileTyping, withLinks } from "./auto-format.js";
import { formatToolbar } from "./format-toolbar.js";
import { escaped, isLink, parse, reduce, toPlain } from "./html-sanitizer.js";
import { parsePasted } from "./pasted-html.js";
import { pictureSizes } from "./picture-sizes.js";

export const EMPTY_LINE = "<div><br></div>";

/**
 * Sanitised HTML as the field holds it. Browsers can only outdent a `blockquote`, and only put the caret beside a table
 * if a line is there.
 * @param {string} reduced
 */
function toEditable(reduced) {
  const body = parse(reduced);
  for (const indented of body.querySelectorAll("div[data-style]"))
    indented.replaceWith(h("blockquote", "indent", [...indented.childNodes]));
  if (/<\/table>(\s|<\/\w+>)*$/.test(reduced)) body.append(...parse(EMPTY_LINE).childNodes);
  return body;
}

/** @param {string} typed */
const toLink = (typed) => (!typed || isLink(typed) ? typed : isEmail(typed) ? `mailto:${typed}` : `https://${typed}`);

/**
 * @param {object} options
 * @param {string} options.label
 * @param {(source: string) => string | undefined} [options.picture] keeps an image, as in `reduce`
 * @param {(files: File[]) => void} [options.onfiles] gets pasted files
 * @param {() => void} [options.onlostimages] is called when pasted HTML had images, which cannot be kept
 */
export function richText({ label, picture, onfiles, onlostimages }) {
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
  const tools = formatToolbar(apply);
  const sizes = pictureSizes(field, announceChange);

  /** For the changes that the browser does not report itself. */
  function announceChange() {
    field.dispatchEvent(new Event("input"));
  }

  function selected() {
    const selection = getSelection();
    const range = selection?.rangeCount ? selection.getRangeAt(0) : undefined;
    return range && field.contains(range.commonAncestorContainer) ? range : undefined;
  }

  /** The innermost element of a kind around the start of the selection. @param {string} selector */
  function around(selector) {
    const start = selected()?.startContainer;
    const found = (start instanceof Element ? start : start?.parentElement)?.closest(selector);
    return found && found !== field && field.contains(found) ? found : undefined;
  }

  const isInQuote = () => Boolean(around("blockquote:not(.indent)"));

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
    tools.show((command) => (command === "quote" ? isInQuote() : document.queryCommandState(command)));
    sizes.show(selected());
  }

  /** @param {string} command one of the browser's, or "link" or "quote" */
  function apply(command) {
    enter();
    if (command === "link") link();
    else if (command === "quote" && isInQuote()) run("outdent");
    else if (command === "quote" || command === "indent") indent(command);
    else run(command);
  }

  /** The browser makes the same element for both, so a class tells them apart. @param {"quote" | "indent"} kind */
  function indent(kind) {
    // Within a list the browser would only nest the item.
    if (kind === "quote" && around("li"))
      run(around("ul, ol")?.matches("ol") ? "insertOrderedList" : "insertUnorderedList");
    const former = new Set(field.querySelectorAll("blockquote"));
    run("indent");
    for (const added of [...field.querySelectorAll("blockquote")].filter((one) => !former.has(one))) {
      added.removeAttribute("style");
      if (kind === "indent") added.classList.add("indent");
    }
    showState();
    announceChange();
  }

  /** Enter on an empty line ends a quote or an indent, as it ends a list. @param {InputEvent} event */
  function leaveQuote(event) {
    const line = around("div, p, li, td, th, blockquote");
    const isEmpty = line && !line.matches("li, td, th") && !line.textContent && !line.querySelector("img");
    if (event.inputType !== "insertParagraph" || !isEmpty || !around("blockquote")) return;
    event.preventDefault();
    run("outdent");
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

  /** @param {Node} parsed */
  function insertParsed(parsed) {
    enter();
    const reduced = reduce(parsed, picture);
    if (!reduced) return;
    // A table within a cell would have no plain-text form, so it goes below.
    const table = reduced.includes("<table>") && around("table");
    if (table) {
      getSelection()?.collapse(table, table.childNodes.length);
      getSelection()?.modify("move", "forward", "character");
    }
    run("insertHTML", toEditable(reduced).innerHTML);
  }

  /** @param {string} html */
  const insert = (html) => insertParsed(parse(html));

  /** @param {string} html */
  function insertPasted(html) {
    const pasted = parsePasted(html);
    insertParsed(pasted);
    if ([...pasted.querySelectorAll("img")].some((image) => !picture?.(image.getAttribute("src") ?? "")))
      onlostimages?.();
  }

  /** @param {string} text */
  function insertPlain(text) {
    const linked = withLinks(text);
    if (linked) insert(linked);
    else run("insertText", text);
  }

  async function link() {
    enter();
    const former = around("a");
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
    else if (html) insertPasted(html);
    else if (text) insertPlain(text);
  }

  field.onblur = () => {
    left = selected()?.cloneRange() ?? left;
  };
  field.onkeyup = field.onpointerup = showState;
  field.onclick = ({ target }) => {
    if (target instanceof HTMLImageElement) selected()?.selectNode(target);
    showState();
  };
  field.onkeydown = tools.onshortcut;
  field.onbeforeinput = leaveQuote;
  formatWhileTyping(field, { selected, around, apply, run });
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

  return {
    field,
    toolbar: tools.element,
    /** The choice of sizes, which shows while an image is selected. */
    sizes: sizes.element,
    enter,
    insert,
    read: () => reduce(field, picture),
    /** @param {string} html */
    write(html) {
      field.replaceChildren(...toEditable(reduce(parse(html), picture)).childNodes);
      sizes.show(undefined);
      left = new Range();
      left.setStart(field.firstChild ?? field, 0);
      if (document.activeElement === field) getSelection()?.collapse(left.startContainer);
    },
  };
}

let lastId = 0;

/** For a form's field. Its value is HTML without images. @type {NonNullable<Field["control"]>} */
export function richControl({ label, hint }, value) {
  const refuseImages = () => toast(t("images_not_kept"));
  const { field, toolbar, enter, read, write } = richText({ label, onfiles: refuseImages, onlostimages: refuseImages });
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
