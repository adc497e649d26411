// The web and mail addresses within a text. No lookbehind here: Safari has it only from 16.4.

/** @typedef {{text: string, href?: string}} Part */

/** A scheme, or the place before "www.". */
const START = /https?:\/\/|(?=www\.[\p{L}\d-]+\.\p{L})/giu;
const MAIL = /[\w\p{sc=Latin}][\w\p{sc=Latin}.+'-]{0,63}@(?:[\d\p{sc=Latin}-]{1,63}\.){1,8}\p{sc=Latin}{2,}/gu;
const HOST = /^(?:\[[\da-f:.]+\])?[\p{L}\p{N}\p{M}._:@%-]*/iu;
/** Printable ASCII but for quotes and angles; letters of any script; and the joiners, dash and dots within words. */
const IN_PATH = /[!#-;=?-_a-~\p{L}\p{N}\p{M}–·・]|\u200c|\u200d/u;
/** These belong to the sentence if nothing of the address follows. */
const TRAILING = /[.,;:!?'*|–·・]|\u200c|\u200d/;
const NEXT_IN_LIST = /^[,;|]https?:\/\//i;
const [OPENING, CLOSING] = ["([{", ")]}"];

/**
 * The path, query and fragment at the start of a text. A bracket without its partner ends them.
 * @param {string} text @param {boolean} isQuoted an apostrophe stands before the address
 */
function leadingPath(text, isQuoted) {
  if (!/^[/?#]/.test(text)) return "";
  /** @type {{closing: string, at: number}[]} */
  const open = [];
  let end = 0;
  for (const character of text) {
    if (!IN_PATH.test(character) || (isQuoted && character === "'") || NEXT_IN_LIST.test(text.slice(end))) break;
    if (CLOSING.includes(character)) {
      if (open.at(-1)?.closing !== character) break;
      open.pop();
    }
    if (OPENING.includes(character)) open.push({ closing: CLOSING[OPENING.indexOf(character)], at: end });
    end += character.length;
  }
  return text.slice(0, open[0]?.at ?? end);
}

/** @param {string} address */
function withoutTrailing(address) {
  let end = address.length;
  while (TRAILING.test(address[end - 1])) end--;
  return address.slice(0, end);
}

/** @param {string} address */
function isValid(address) {
  try {
    return Boolean(new URL(address));
  } catch {
    return false;
  }
}

/** @param {string} text @returns {Part[]} */
function splitMails(text) {
  /** @type {Part[]} */
  const parts = [];
  let done = 0;
  for (const { 0: address, index: start } of text.matchAll(MAIL)) {
    parts.push({ text: text.slice(done, start) }, { text: address, href: `mailto:${address}` });
    done = start + address.length;
  }
  return [...parts, { text: text.slice(done) }];
}

/** Splits a text into links and the rest. The parts, joined, are the text. @param {string} text @returns {Part[]} */
export function splitLinks(text) {
  /** @type {Part[]} */
  const parts = [];
  let done = 0;
  for (const { 0: scheme, index: start } of text.matchAll(START)) {
    if (start < done || (!scheme && /[\w.@/-]/.test(text.charAt(start - 1)))) continue;
    const rest = text.slice(start + scheme.length);
    const host = rest.match(HOST)?.[0] ?? "";
    const address = withoutTrailing(scheme + host + leadingPath(rest.slice(host.length), text[start - 1] === "'"));
    const href = scheme ? address : `https://${address}`;
    if (!host || !isValid(href) || (!scheme && host.includes("@"))) continue;
    parts.push(...splitMails(text.slice(done, start)), { text: address, href });
    done = start + address.length;
  }
  parts.push(...splitMails(text.slice(done)));
  return parts.filter((part) => part.text);
}
