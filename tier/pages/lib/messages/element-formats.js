// The formats of an element, whether its name or its style gives them. Word processors format with styles.

/** @type {Fields} */
const BY_NAME = { b: "b", strong: "b", i: "i", em: "i", u: "u", s: "s", strike: "s", del: "s", sup: "sup", sub: "sub" };
/** A smaller margin is spacing. */
const INDENT_MIN_PX = 20;
/** Half an inch, the usual step of word processors. */
const INDENT_STEP_PX = 48;
const INDENTS_MAX = 8;
/** @type {Record<string, number>} */
const PX_PER_UNIT = { px: 1, pt: 96 / 72, in: 96, cm: 96 / 2.54, mm: 96 / 25.4, em: 16, rem: 16 };

/** It lets the browser parse a style. It is never shown. */
const probe = document.createElement("span");

/** `parse` moves styles to `data-style`. The result lasts until the next call. @param {Element} element */
function styleOf(element) {
  probe.style.cssText = element.getAttribute("data-style") ?? element.getAttribute("style") ?? "";
  return probe.style;
}

/** @param {Element} element */
export const isHidden = (element) => element.hasAttribute("hidden") || styleOf(element).display === "none";

/** The names of the inline elements that format text as this one does. @param {Element} element */
export function emphasesOf(element) {
  const name = element.localName;
  const { fontWeight, fontStyle, textDecorationLine, verticalAlign } = styleOf(element);
  const tags = new Set([BY_NAME[name]]);
  if (/^h[1-6]$/.test(name) || /bold|[6-9]00/.test(fontWeight)) tags.add("b");
  // One word processor wraps everything in a `b` that is not bold.
  if (/normal|[1-4]00/.test(fontWeight)) tags.delete("b");
  if (fontStyle === "italic") tags.add("i");
  if (textDecorationLine.includes("underline") && !element.closest("a")) tags.add("u");
  if (textDecorationLine.includes("line-through")) tags.add("s");
  if (verticalAlign === "super" && !element.matches("td, th, tr")) tags.add("sup");
  if (verticalAlign === "sub" && !element.matches("td, th, tr")) tags.add("sub");
  return ["b", "i", "u", "s", "sup", "sub"].filter((tag) => tags.has(tag));
}

/** By how many levels a block is indented. Browsers indent with a `blockquote` that has no border. @param {Element} element */
export function indentsOf(element) {
  const { marginLeft, borderLeftStyle } = styleOf(element);
  const [, length = "0", unit = "px"] = marginLeft.match(/^([\d.]+)([a-z]+)$/) ?? [];
  const px = Number(length) * (PX_PER_UNIT[unit] ?? 0);
  if (element.matches("blockquote"))
    return Number(element.matches(".indent") || (borderLeftStyle === "none" && px >= INDENT_MIN_PX));
  if (!element.matches("p, div") || px < INDENT_MIN_PX) return 0;
  return Math.min(Math.max(Math.round(px / INDENT_STEP_PX), 1), INDENTS_MAX);
}

/** @param {Element} cell */
export function alignmentOf(cell) {
  const alignment = styleOf(cell).textAlign || cell.getAttribute("align")?.toLowerCase();
  if (alignment === "right" || alignment === "center") return alignment;
  // Mail programs centre a header cell unless it says otherwise.
  return cell.localName === "th" ? "left" : undefined;
}
