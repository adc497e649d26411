// The recipients and subject of a reply, and whether a draft exists. The desk needs these before the editor loads.

import { inTab } from "../../lib/storage.js";
import { directory } from "../../shell/session.js";

/** @typedef {"reply" | "reply_all" | "forward"} Way */
/** The fields above an e-mail, as they are typed. @typedef {{about: number, is_forward: boolean, subject: string, to: string, cc: string, bcc: string}} Heading */

/** @type {Heading} */
const EMPTY = { about: 0, is_forward: false, subject: "", to: "", cc: "", bcc: "" };

/** @param {string | undefined} touchpoint */
export const usesEmailEditor = (touchpoint) => Boolean(directory.carriage[touchpoint ?? ""]?.has_letters);

/** @param {string | undefined} conversation */
const keyOf = (conversation) => `letters.${directory.user.id}.${conversation}`;

/** @param {string | undefined} conversation @returns {import("./drafts.js").Draft[]} */
export const draftsOf = (conversation) => inTab.get(keyOf(conversation)) ?? [];

/** @param {string | undefined} conversation */
export const hasEmailDraft = (conversation) => draftsOf(conversation).some(({ isWritten }) => isWritten);

/** @param {string | undefined} conversation @param {import("./drafts.js").Draft[]} drafts */
export const keepDrafts = (conversation, drafts) => inTab.set(keyOf(conversation), drafts.length && drafts);

/** A comma inside a quoted name is not a separator. @param {string} typed */
export const splitAddresses = (typed) =>
  (typed.match(/("(\\.|[^"\\])*"|[^,;\n])+/g) ?? []).map((one) => one.trim()).filter(Boolean);

/** @param {string} address */
export const bare = (address) => (address.match(/<([^<>]*)>\s*$/)?.[1] ?? address).trim().toLowerCase();

/** @param {string} address */
const mailbox = (address) => bare(address).replace(/\+[^@]*@/, "@");

/** @param {string} address */
export const isOurs = (address) =>
  Object.values(directory.carriage)
    .flatMap((one) => [one.address, ...one.aliases])
    .some((own) => mailbox(own) === mailbox(address));

/** Whether an e-mail names the conversation's customer as its writer. @param {Message} message @param {Details} details */
export const isFromCustomer = ({ envelope }, { reply_to }) =>
  [envelope?.from ?? "", ...(envelope?.reply_to ?? [])].some((one) => bare(one) === reply_to);

/** @param {Message} message @param {Api.Mark[]} some */
const isMarked = ({ marks = [] }, ...some) => some.some((mark) => marks.includes(mark));

/** @param {Message} message */
export const isWithThirdParty = (message) => isMarked(message, "third_party", "forward");

/** @param {Message} message @returns {Way[]} */
export function replyModesOf(message) {
  if (message.author === "system" || isMarked(message, "bounce")) return ["forward"];
  return replyHeaders(message, "reply_all").cc ? ["reply", "reply_all", "forward"] : ["reply", "forward"];
}

/** @param {string} subject */
const replySubject = (subject) => `Re: ${subject.replace(/^(\s*(re|aw|sv)\s*:)+/i, "").trim()}`.trim();

/** @param {string} subject */
const forwardSubject = (subject) => `Fwd: ${subject.replace(/^(\s*(fwd?|rv|wg)\s*:)+/i, "").trim()}`.trim();

/** A reply to our own mail goes to its recipients. @param {Message} message @param {Way} way @returns {Heading} */
export function replyHeaders({ number: about, author, envelope }, way) {
  const { subject = "", from = "", reply_to = [], to = [], cc = [] } = envelope ?? {};
  if (way === "forward") return { ...EMPTY, about, is_forward: true, subject: forwardSubject(subject) };
  const first = author !== "customer" ? to : reply_to.length ? reply_to : [from];
  const others = [...to, ...cc].filter(
    (one, at, all) => !isOurs(one) && ![...first, ...all.slice(0, at)].some((other) => bare(other) === bare(one)),
  );
  const copies = way === "reply_all" ? others : [];
  return { ...EMPTY, about, subject: replySubject(subject), to: first.join(", "), cc: copies.join(", ") };
}

/** By default a reply goes to the customer, even if a third party wrote last. @param {Message[]} mails @param {Details | undefined} details @returns {Heading} */
export function defaultHeaders(mails, details) {
  // An unverified mail shows a contact's name, so it must not be able to send the reply to another address.
  const isFixed = details?.sender_check !== undefined;
  const candidates = isFixed ? mails.filter((one) => isFromCustomer(one, details)) : mails;
  const last = candidates.findLast(
    (one) => one.author === "customer" && !isMarked(one, "third_party", "automatic", "bounce"),
  );
  const heading = last ? replyHeaders(last, "reply") : { ...EMPTY, subject: details?.subject ?? "" };
  return { ...heading, to: (!isFixed && heading.to) || (details?.reply_to ?? "") };
}
