// Sanitises HTML. The input is parsed outside the page, and only the elements listed here are kept.

import { alignmentOf, emphasesOf, indentsOf, isHidden } from "./element-formats.js";

const KEPT_BLOCKS = ["p", "div", "ul", "ol", "li", "blockquote", "caption"];
/** The elements of a table that hold no text themselves. */
const TABLE_FRAME = ["table", "thead", "tbody", "tfoot", "tr"];
const OTHER_BLOCKS = /^(h[1-6]|pre|dt|dd|section|article|header|footer|address|figure|hr)$/;
/** One level of indentation. The server allows exactly this style. */
const INDENT = '<div style="margin-left:40px">';
export const STYLE_SHEETS = /<style\b[^<>]*>(.*?)<\/style>/gis;
const UNSEEN = /^(script|style|title|template|noscript|iframe|object|svg|math|select|textarea|colgroup)$/;

/** @param {string} text */
export const escaped = (text) =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

/** @param {string} text */
export const fromPlain = (text) => escaped(text).replace(/\r?\n/g, "<br>");

/** @param {string} address */
export const isLink = (address) => /^(https?:\/\/|mailto:|tel:)\S/i.test(address);

/** Styles and handlers are set aside first: the page's policy would report each one. @param {string} html */
export function parse(html) {
  const quiet = html
    .replace(STYLE_SHEETS, "")
    .replace(/<[a-z][^<>]*>/gi, (tag) => tag.replace(/\s(style|on\w+)=/gi, " data-$1="));
  return new DOMParser().parseFromString(quiet, "text/html").body;
}

/** @param {Element} element @param {string} name @param {RegExp} allowed */
function attribute(element, name, allowed = /^[1-9]\d{0,3}$/) {
  const value = element.getAttribute(name) ?? "";
  return allowed.test(value) ? ` ${name}="${value}"` : "";
}

/** @param {Text} node */
function reduceText({ data, parentElement }) {
  if (TABLE_FRAME.includes(parentElement?.localName ?? "")) return "";
  return parentElement?.closest("pre") ? fromPlain(data) : escaped(data.replace(/[ \t\r\n]+/g, " "));
}

/** Spaces at the edges of a block show nowhere, but a browser makes them visible when it inserts them. @param {string} html */
const trimmed = (html) => html.replace(/^((?:<\w+>)*) /, "$1").replace(/ $/, "");

/** An empty cell gets a line break, so that it has a height and takes the caret. @param {Element} cell @param {string} inner */
function reduceCell(cell, inner) {
  const spans = ["colspan", "rowspan"].map((name) => attribute(cell, name, /^([2-9]|[1-9]\d\d?)$/)).join("");
  const alignment = alignmentOf(cell);
  const attributes = alignment ? `${spans} align="${alignment}"` : spans;
  return `<${cell.localName}${attributes}>${trimmed(inner) || "<br>"}</${cell.localName}>`;
}

/** @param {Element} block @param {string} inner */
function reduceBlock(block, inner) {
  // A paragraph's margins would make its cell twice as high.
  const isLine = OTHER_BLOCKS.test(block.localName) || block.matches(":is(td, th) p");
  const name = isLine ? "div" : block.localName;
  const numbering = name === "ol" ? attribute(block, "start") + attribute(block, "type", /^[aAiI]$/) : "";
  const indents = indentsOf(block);
  const whole = indents && name !== "p" ? trimmed(inner) : `<${name}${numbering}>${trimmed(inner)}</${name}>`;
  return INDENT.repeat(indents) + whole + "</div>".repeat(indents);
}

/**
 * The HTML of a node's content, with what the server allows in a reply: emphasis, links, lists, lines, quotes, indents,
 * tables and images.
 * @param {Node} parent @param {(source: string) => string | undefined} picture the source to give it; none drops it
 * @returns {string}
 */
export function reduce(parent, picture = () => undefined) {
  /**
   * @param {Node} node @param {string[]} applied the emphases that are open around it
   * @param {string[]} passed those of its table or row, which only a cell can hold
   * @returns {string}
   */
  function one(node, applied, passed) {
    if (node instanceof Text) return reduceText(node);
    if (!(node instanceof Element) || UNSEEN.test(node.localName) || isHidden(node)) return "";
    const name = node.localName;
    if (name === "br") return "<br>";
    if (name === "img") {
      const source = picture(node.getAttribute("src") ?? "");
      return source ? `<img src="${escaped(source)}" alt=""${attribute(node, "width")}>` : "";
    }
    const own = [...new Set([...passed, ...emphasesOf(node)])];
    if (TABLE_FRAME.includes(name)) return `<${name}>${children(node, applied, own)}</${name}>`;
    const around = name === "th" ? [...applied, "b"] : applied;
    const added = own.filter((tag) => !around.includes(tag));
    const content = children(node, [...around, ...added], []);
    const inner = added.reduce((html, tag) => html && `<${tag}>${html}</${tag}>`, content);
    const address = node.getAttribute("href")?.trim() ?? "";
    if (name === "a" && inner && isLink(address)) return `<a href="${escaped(address)}">${inner}</a>`;
    if (name === "td" || name === "th") return reduceCell(node, inner);
    return KEPT_BLOCKS.includes(name) || OTHER_BLOCKS.test(name) ? reduceBlock(node, inner) : inner;
  }
  /** @param {Node} node @param {string[]} applied @param {string[]} passed */
  const children = (node, applied, passed) => [...node.childNodes].map((child) => one(child, applied, passed)).join("");
  return children(parent, [], []);
}

/** What stands before and after the words of a format that changes their meaning. @type {Record<string, string[]>} */
const PLAIN_MARKS = { s: ["~~", "~~"], sup: ["^(", ")"], sub: ["_(", ")"] };

/** The plain-text version of sanitised HTML. The server writes that of a sent e-mail itself. @param {string} html */
export const toPlain = (html) => plainText(parse(html));

/** @param {Node} parent @returns {string} */
function plainText(parent) {
  let text = "";
  const endLine = () => {
    if (/[^\n]$/.test(text) && !/(^|\n)(-|\d+\.) $/.test(text)) text += "\n";
  };
  /** @param {Node} node */
  function add(node) {
    if (node instanceof Text) {
      const words = node.data.replace(/[ \t\r\n]+/g, " ");
      text += /(^|[ \n])$/.test(text.slice(-1)) ? words.replace(/^ /, "") : words;
    }
    if (!(node instanceof Element)) return;
    const [name, list] = [node.localName, node.parentElement];
    if (name === "tr") {
      endLine();
      text += `${[...node.children].map((cell) => plainText(cell).replace(/\n+/g, "; ")).join(" | ")}\n`;
      return;
    }
    const [before = "", after = ""] = (node.textContent.trim() && PLAIN_MARKS[name]) || [];
    if (name === "br") text += "\n";
    if (KEPT_BLOCKS.includes(name)) endLine();
    if (name === "li") text += list?.localName === "ol" ? `${[...list.children].indexOf(node) + 1}. ` : "- ";
    text += before;
    node.childNodes.forEach(add);
    text += after;
    const address = node.getAttribute("href");
    if (address && !address.endsWith(node.textContent.trim())) text += ` (${address})`;
    if (KEPT_BLOCKS.includes(name)) endLine();
    if (name === "p" && !node.closest("li")) text += "\n";
  }
  parent.childNodes.forEach(add);
  return text.replaceAll("\u00a0", " ").replace(/ +\n/g, "\n").trim();
}
