// Sanitises HTML. The input is parsed outside the page, and only the elements listed here are kept.

/** @type {Fields} */
const INLINE = { b: "b", strong: "b", i: "i", em: "i", u: "u" };
const KEPT_BLOCKS = ["p", "div", "ul", "ol", "li"];
const OTHER_BLOCKS = /^(h[1-6]|tr|pre|blockquote|dt|dd|section|article|header|footer|address|figure|caption|hr)$/;
const UNSEEN = /^(script|style|title|template|noscript|iframe|object|svg|math|select|textarea)$/;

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
    .replace(/<style\b.*?<\/style>/gis, "")
    .replace(/<[a-z][^<>]*>/gi, (tag) => tag.replace(/\s(style|on\w+)=/gi, " data-$1="));
  return new DOMParser().parseFromString(quiet, "text/html").body;
}

/** Word processors format with styles, and one wraps everything in a `b` that is not bold. @param {Element} element */
function emphases(element) {
  const style = element.getAttribute("data-style") ?? element.getAttribute("style") ?? "";
  const tags = new Set([INLINE[element.localName]]);
  if (/^(h[1-6]|th)$/.test(element.localName) || /font-weight:\s*(bold|[6-9]00)/.test(style)) tags.add("b");
  if (/font-weight:\s*(normal|[1-4]00)/.test(style)) tags.delete("b");
  if (/font-style:\s*italic/.test(style)) tags.add("i");
  if (/text-decoration[^;]*underline/.test(style) && !element.closest("a")) tags.add("u");
  return ["b", "i", "u"].filter((tag) => tags.has(tag));
}

/**
 * The HTML of a node's content: bold, italic, underline, links, lists, lines and images.
 * @param {Node} parent @param {(source: string) => string | undefined} picture the source to give it; none drops it
 * @returns {string}
 */
export function reduce(parent, picture = () => undefined) {
  /** @param {Node} node */
  function one(node) {
    if (node instanceof Text) return (node.parentElement?.closest("pre") ? fromPlain : escaped)(node.data);
    if (!(node instanceof Element) || UNSEEN.test(node.localName)) return "";
    const name = node.localName;
    if (name === "br") return "<br>";
    if (name === "img") {
      const source = picture(node.getAttribute("src") ?? "");
      return source ? `<img src="${escaped(source)}" alt="">` : "";
    }
    const inner = emphases(node).reduce((html, tag) => html && `<${tag}>${html}</${tag}>`, reduce(node, picture));
    const address = node.getAttribute("href")?.trim() ?? "";
    if (name === "a" && inner && isLink(address)) return `<a href="${escaped(address)}">${inner}</a>`;
    if (KEPT_BLOCKS.includes(name)) return `<${name}>${inner}</${name}>`;
    if (OTHER_BLOCKS.test(name)) return `<div>${inner}</div>`;
    return name === "td" || name === "th" ? `${inner} ` : inner;
  }
  return [...parent.childNodes].map(one).join("");
}

/** The plain-text version of sanitised HTML. @param {string} html */
export function toPlain(html) {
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
    if (name === "br") text += "\n";
    if (KEPT_BLOCKS.includes(name)) endLine();
    if (name === "li") text += list?.localName === "ol" ? `${[...list.children].indexOf(node) + 1}. ` : "- ";
    node.childNodes.forEach(add);
    const address = node.getAttribute("href");
    if (address && !address.endsWith(node.textContent.trim())) text += ` (${address})`;
    if (KEPT_BLOCKS.includes(name)) endLine();
    if (name === "p" && !node.closest("li")) text += "\n";
  }
  add(parse(html));
  return text.replaceAll("\u00a0", " ").replace(/ +\n/g, "\n").trim();
}
