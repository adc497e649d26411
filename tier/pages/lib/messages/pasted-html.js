// Prepares HTML from the clipboard for the sanitiser, which knows neither style sheets nor tables that only lay out a page.

import { parse, STYLE_SHEETS } from "./html-sanitizer.js";

/** The properties that can change what a text means. */
const MEANINGFUL = [
  "display",
  "font-style",
  "font-weight",
  "margin-left",
  "text-align",
  "text-decoration-line",
  "vertical-align",
];

/** Ids outweigh classes, and classes outweigh names. @param {CSSStyleRule} rule */
const weightOf = ({ selectorText }) => (selectorText.includes("#") ? 2 : Number(selectorText.includes(".")));

/** The rules of a document's style sheets, strongest first. @param {string} html */
function rulesOf(html) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync([...html.matchAll(STYLE_SHEETS)].map(([, rules]) => rules).join("\n"));
  const rules = [...sheet.cssRules].filter((rule) => rule instanceof CSSStyleRule);
  return rules.sort((one, other) => weightOf(one) - weightOf(other)).reverse();
}

/** A selector with a namespace, which office programs write, matches nothing. @param {Element} body @param {string} selector */
function matching(body, selector) {
  try {
    return body.querySelectorAll(selector);
  } catch {
    return [];
  }
}

/** Puts each rule before an element's own style, in which the last declaration wins. @param {Element} body @param {CSSStyleRule[]} rules */
function applyRules(body, rules) {
  for (const { selectorText, style } of rules) {
    const given = MEANINGFUL.filter((name) => style.getPropertyValue(name));
    const declarations = given.map((name) => `${name}:${style.getPropertyValue(name)};`).join("");
    if (!declarations) continue;
    for (const element of matching(body, selectorText))
      element.setAttribute("data-style", declarations + (element.getAttribute("data-style") ?? ""));
  }
}

/** Without a second column there is nothing to line up. One row with an image is a banner or a signature. @param {HTMLTableElement} table */
const isLayout = (table) =>
  table.matches("[role=presentation], [role=none]") ||
  [...table.rows].every(({ cells }) => cells.length < 2) ||
  (table.rows.length === 1 && Boolean(table.querySelector("img")));

/** @param {Element} element @param {string} name */
function rename(element, name) {
  const other = element.ownerDocument.createElement(name);
  for (const attribute of ["data-style", "hidden"]) {
    const value = element.getAttribute(attribute);
    if (value !== null) other.setAttribute(attribute, value);
  }
  other.append(...element.childNodes);
  element.replaceWith(other);
}

/** Makes each row a line. A single cell becomes words within the current line. @param {HTMLTableElement} table */
function flatten(table) {
  const rows = [...table.rows];
  for (const row of rows) {
    for (const cell of [...row.cells]) {
      if (cell.nextElementSibling) cell.append(" ");
      rename(cell, "span");
    }
    rename(row, rows.length > 1 ? "div" : "span");
  }
  for (const part of [...table.children, table]) {
    for (const node of [...part.childNodes]) if (node instanceof Text) node.remove();
    rename(part, "span");
  }
}

/** @param {string} html */
export function parsePasted(html) {
  const body = parse(html);
  applyRules(body, rulesOf(html));
  for (const table of [...body.querySelectorAll("table")].filter(isLayout)) flatten(table);
  // The source's own line breaks would become spaces around the pasted words.
  for (const node of [...body.childNodes])
    if (node instanceof Text && /^\s*\n\s*$/.test(node.data)) {
      if (!node.previousElementSibling || !node.nextElementSibling) node.remove();
    }
  return body;
}
