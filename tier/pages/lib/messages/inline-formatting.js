// *Bold*, _italic_ and `code` within a chat's line. No lookbehind here: Safari has it only from 16.4.

import { splitLinks } from "./links.js";

/** @typedef {{text: string, tag?: "strong" | "em" | "code"}} Span */

/** @type {Record<string, Span["tag"]>} */
const TAGS = { "*": "strong", _: "em", "`": "code" };
/** A pair of marks around whole words. */
const MARKED = /(^|[\s\p{P}\p{S}])([*_`])(?=\S)((?:(?!\2).)+)\2(?![\p{L}\p{N}]|\2)/gu;

/** Splits a text into formatted spans, without their marks, and the rest. @param {string} text @returns {Span[]} */
export function splitFormats(text) {
  // A mark within an address belongs to the address.
  const masked = splitLinks(text).map((part) => (part.href ? "x".repeat(part.text.length) : part.text));
  /** @type {Span[]} */
  const spans = [];
  let done = 0;
  for (const { 1: before, 2: mark, 3: inner, index } of masked.join("").matchAll(MARKED)) {
    if (before === mark || /\s$/.test(inner)) continue;
    const start = index + before.length + 1;
    const end = start + inner.length;
    spans.push({ text: text.slice(done, start - 1) }, { text: text.slice(start, end), tag: TAGS[mark] });
    done = end + 1;
  }
  spans.push({ text: text.slice(done) });
  return spans.filter((span) => span.text);
}
