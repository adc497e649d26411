// The recipients and subject of a reply, and whether a draft exists. The desk needs these before the editor loads.

import { inTab } from "../../lib/storage.js";
import { directory } from "../../shell/session.js";

/** @typedef {"reply" | "reply_all" | "forward"} Way */
/** The fields above an e-mail, as they are typed. @typedef {{about: number, about_conversation: string, is_forward: boolean, subject: string, to: string, cc: string, bcc: string}} Heading */

/** @type {Heading} */
const EMPTY = { about: 0, about_conversation: "", is_forward: false, subject: "", to: "", cc: "", bcc: "" };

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

/** @param {Message} message @param {Details} [details] @returns {Way[]} */
export function replyModesOf(message, details) {
  if (message.author === "system" || isMarked(message, "bounce")) return ["forward"];
  const count = (/** @type {Way} */ way) => splitAddresses(replyHeaders(message, way, details).cc).length;
  return count("reply_all") > count("reply") ? ["reply", "reply_all", "forward"] : ["reply", "forward"];
}

/** @param {string} subject */
const replySubject = (subject) => `Re: ${subject.replace(/^(\s*(re|aw|sv)\s*:)+/i, "").trim()}`.trim();

/** @param {string} subject */
const forwardSubject = (subject) => `Fwd: ${subject.replace(/^(\s*(fwd?|rv|wg)\s*:)+/i, "").trim()}`.trim();

/** @param {string[]} addresses @param {string[]} left those that are left out */
const without = (addresses, left) =>
  addresses.filter((one, at) => ![...left, ...addresses.slice(0, at)].some((other) => bare(other) === bare(one)));

/** The customer and the people in copy. @param {Details | undefined} details */
const participantsOf = (details) => (details?.reply_to ? [details.reply_to, ...(details.copies ?? [])] : []);

/**
 * A reply to our own mail goes to its recipients. One to a participant of the case goes to the others too.
 * @param {Message} message @param {Way} way @param {Details} [details] @returns {Heading}
 */
export function replyHeaders(message, way, details) {
  const { number: about, conversation: about_conversation, author, envelope } = message;
  const { subject = "", from = "", reply_to = [], to = [], cc = [] } = envelope ?? {};
  const quoting = { ...EMPTY, about, about_conversation };
  if (way === "forward") return { ...quoting, is_forward: true, subject: forwardSubject(subject) };
  const first = author !== "customer" ? to : reply_to.length ? reply_to : [from];
  const participants = isWithThirdParty(message) ? [] : participantsOf(details);
  const isAmongThem = first.some((one) => participants.includes(bare(one)));
  const named = way === "reply_all" ? [...to, ...cc].filter((one) => !isOurs(one)) : [];
  const copies = without([...named, ...(isAmongThem ? participants : [])], first);
  return { ...quoting, subject: replySubject(subject), to: first.join(", "), cc: copies.join(", ") };
}

/** By default a reply goes to the participants, even if someone else wrote last. @param {Message[]} mails @param {Details | undefined} details @returns {Heading} */
export function defaultHeaders(mails, details) {
  // An unverified mail shows a contact's name, so it must not be able to send the reply to another address.
  const isFixed = details?.sender_check !== undefined;
  const candidates = isFixed ? mails.filter((one) => isFromCustomer(one, details)) : mails;
  const last = candidates.findLast(
    (one) => one.author === "customer" && !isMarked(one, "third_party", "automatic", "bounce"),
  );
  const heading = last ? replyHeaders(last, "reply") : { ...EMPTY, subject: details?.subject ?? "" };
  const participants = participantsOf(details);
  const asked = splitAddresses(heading.to);
  const isOwn = last && details && isFromCustomer(last, details);
  const keepsAsked =
    !isFixed && (isOwn || !participants.length || asked.some((one) => participants.includes(bare(one))));
  const to = keepsAsked ? asked : participants.slice(0, 1);
  const others = isOwn && keepsAsked ? participants.slice(1) : participants;
  return { ...heading, to: to.join(", "), cc: without(others, to).join(", ") };
}
