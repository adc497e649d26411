// Makes links, lists and quotes from what is typed. Each is an edit of its own, so Ctrl+Z takes it back.

import { escaped, fromPlain } from "./html-sanitizer.js";
import { splitLinks } from "./links.js";

/** What a line starts with before a space, and the command that it stands for. */
const LINE_STARTS = new Map([
  ["-", "insertUnorderedList"],
  ["*", "insertUnorderedList"],
  ["1.", "insertOrderedList"],
  ["1)", "insertOrderedList"],
  [">", "quote"],
]);
const LINE_ENDS = "br, div, p, ul, ol, blockquote, table";

/** A plain text as HTML with its addresses as links, if it has any. @param {string} text */
export function withLinks(text) {
  // HTML would show several spaces as one.
  const parts = splitLinks(text.replace(/^ | (?= )/gm, "\u00a0"));
  if (!parts.some(({ href }) => href)) return undefined;
  return parts
    .map((part) => (part.href ? `<a href="${escaped(part.href)}">${escaped(part.text)}</a>` : fromPlain(part.text)))
    .join("");
}

/** @param {Text} node @param {number} start @param {number} end */
const select = (node, start, end) => getSelection()?.setBaseAndExtent(node, start, node, end);

/**
 * @param {HTMLElement} field
 * @param {object} editor
 * @param {() => Range | undefined} editor.selected
 * @param {(selector: string) => Element | undefined} editor.around
 * @param {(command: string) => void} editor.apply as a button of the toolbar does
 * @param {(command: string, value?: string) => void} editor.run
 */
export function formatWhileTyping(field, { selected, around, apply, run }) {
  /** What to do once the browser has inserted the space or the line. @type {(() => void) | undefined} */
  let planned;

  /** @param {Text} node @param {string} before the node's text up to the caret */
  function planList(node, before) {
    const command = LINE_STARTS.get(before);
    const previous = node.previousSibling;
    const followsBreak = !previous || (previous instanceof Element && previous.matches(LINE_ENDS));
    const startsLine = followsBreak && node.parentElement?.matches("div, p, blockquote");
    if (!command || !startsLine || around("li, table, blockquote:not(.indent)")) return undefined;
    return () => {
      select(node, 0, before.length + 1);
      run("delete");
      apply(command);
    };
  }

  /** @param {Text} node @param {string} before */
  function planLink(node, before) {
    const word = before.split(/\s/).at(-1) ?? "";
    const { text = "", href } = splitLinks(word).findLast((part) => part.href) ?? {};
    if (!href || around("a")) return undefined;
    const start = before.lastIndexOf(text);
    return () => {
      if (!node.data.startsWith(text, start)) return;
      select(node, start, start + text.length);
      run("createLink", href);
      // Firefox moves a saved range into the link, so the caret goes back over what follows the address.
      getSelection()?.collapseToEnd();
      for (const _ of `${before.slice(start + text.length)} `) getSelection()?.modify("move", "forward", "character");
    };
  }

  field.addEventListener("beforeinput", ({ inputType, data }) => {
    planned = undefined;
    const isSpace = inputType === "insertText" && data === " ";
    const caret = selected();
    const node = caret?.startContainer;
    if (!caret?.collapsed || !(node instanceof Text)) return;
    const before = node.data.slice(0, caret.startOffset);
    if (isSpace) planned = planList(node, before) ?? planLink(node, before);
    else if (inputType === "insertParagraph" || inputType === "insertLineBreak") planned = planLink(node, before);
  });
  field.addEventListener("input", () => {
    const format = planned;
    planned = undefined;
    format?.();
  });
}
