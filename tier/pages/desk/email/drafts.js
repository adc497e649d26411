// The drafts of e-mails. The first of a conversation is shown; a refused mail goes before it, and is never mixed with it.

import { dropFiles, keepFiles, keptFiles } from "../../lib/file-store.js";
import { parse, reduce, toPlain } from "../../lib/messages/html-sanitizer.js";
import { randomId } from "../../lib/net.js";
import { draftsOf, keepDrafts, splitAddresses } from "./reply-headers.js";

/**
 * @typedef {object} Draft
 * @property {string} id
 * @property {import("./reply-headers.js").Heading} heading
 * @property {string} html
 * @property {string[]} names of its files and images, in case the browser loses them
 * @property {boolean} isWritten more than a choice of Reply or Forward
 * @property {boolean} [isChosen] false if its heading is the usual one, which follows new e-mails
 */

/** By draft: its files, and all that it has with its images. @type {Map<string, {files: File[], uploads: File[], isSaved?: boolean}>} */
const attached = new Map();
/** By the address under which the editor shows them. @type {Map<string, File>} */
const pictures = new Map();
/** The new addresses of the images from before a reload. @type {Map<string, string>} */
const renewed = new Map();

for (const kept of await keptFiles()) {
  for (const [source, file] of kept.pictures) renewed.set(source, showImage(file));
  attached.set(kept.id, { files: kept.files, uploads: [...kept.files, ...kept.pictures.map(([, file]) => file)] });
}

/** Returns the names of a draft's files and images. @param {string} id @param {string} html @param {File[]} files */
function attach(id, html, files) {
  const [{ uploads }, former] = [withImages(html, files), attached.get(id)?.uploads ?? []];
  if (
    uploads.length !== former.length ||
    uploads.some((file, at) => file !== former[at]) ||
    !attached.get(id)?.isSaved
  ) {
    const shown = [...pictures].filter(([, file]) => uploads.includes(file));
    if (uploads.length) keepFiles({ id, files, pictures: shown });
    else dropFiles(id);
  }
  attached.set(id, { files, uploads, isSaved: true });
  return uploads.map(({ name }) => name);
}

/** @param {File} file */
export function showImage(file) {
  const source = URL.createObjectURL(file);
  pictures.set(source, file);
  return source;
}

/** @param {string} source */
export const knownImage = (source) => (pictures.has(source) ? source : renewed.get(source));

/** The HTML as it is sent, and its uploads: the files, then the images. @param {string} shown @param {File[]} files */
export function withImages(shown, files) {
  const uploads = [...files];
  const html = reduce(parse(shown), (source) => {
    const file = pictures.get(source);
    if (file && !uploads.includes(file)) uploads.push(file);
    return file && `cid:${uploads.indexOf(file)}`;
  });
  return { html, uploads };
}

/** @param {string} conversation */
export function loadEmailDraft(conversation) {
  const draft = draftsOf(conversation).at(0);
  if (!draft) return;
  const { files = [], uploads = [] } = attached.get(draft.id) ?? {};
  return { ...draft, files, lost: draft.names.filter((name) => !uploads.some((file) => file.name === name)) };
}

/** @param {string} conversation @param {Omit<Draft, "id" | "names">} draft @param {File[]} files */
export function saveEmailDraft(conversation, draft, files) {
  const [{ id } = { id: randomId() }, ...others] = draftsOf(conversation);
  keepDrafts(conversation, [{ ...draft, id, names: attach(id, draft.html, files) }, ...others]);
}

/** @param {string} conversation */
export function deleteEmailDraft(conversation) {
  const [first, ...others] = draftsOf(conversation);
  if (attached.delete(first?.id)) dropFiles(first.id);
  keepDrafts(conversation, others);
}

/** @param {Omit<Draft, "id" | "names" | "isWritten">} draft @param {File[]} files */
export function toMessage({ heading, html: shown }, files) {
  const { html, uploads } = withImages(shown, files);
  const [to, cc, bcc] = [heading.to, heading.cc, heading.bcc].map(splitAddresses);
  return { text: toPlain(html), files: uploads, letter: { ...heading, to, cc, bcc, html } };
}

/** Makes a refused or failed mail a draft again, unless it is being edited. @param {Outgoing} message @param {NonNullable<Outgoing["letter"]>} letter */
export function restoreEmailDraft({ id, conversation, files = [] }, { html: sent, ...letter }) {
  if (draftsOf(conversation).at(0)?.id === id) return;
  const rest = new Set(files);
  const html = reduce(parse(sent), (source) => {
    const file = files[Number(source.replace("cid:", ""))];
    rest.delete(file);
    return file && showImage(file);
  });
  const [to, cc, bcc] = [letter.to, letter.cc, letter.bcc].map((all) => all.join(", "));
  const draft = {
    id,
    heading: { ...letter, to, cc, bcc },
    html,
    names: files.map(({ name }) => name),
    isWritten: true,
  };
  attach(id, html, [...rest]);
  keepDrafts(conversation, [draft, ...draftsOf(conversation).filter((other) => other.isWritten && other.id !== id)]);
}
