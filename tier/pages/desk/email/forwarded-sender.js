// The writer of a forwarded mail. It is only a suggestion, which an agent checks.

/** @typedef {{name: string, email: string}} Writer */

const FROM_LINE = /^[> *]{0,8}(?:from|de|von|da|van)\s?:\*?(.{1,300})$/im;
const ADDRESS = /[^\s<>[\]():;,"]+@[^\s<>[\]():;,"]+/;
const REPLY_SUBJECT = /^\s*(re|aw|sv)\s*:/i;

/** @param {Message | undefined} mail @returns {Writer | undefined} */
export function forwardedSender(mail) {
  if (mail?.author !== "customer" || REPLY_SUBJECT.test(mail.envelope?.subject ?? "")) return undefined;
  const line = `${mail.text}\n${mail.quote ?? ""}`.match(FROM_LINE)?.[1] ?? "";
  const address = line.match(ADDRESS);
  if (!address) return undefined;
  const name = line.slice(0, address.index).replace(/mailto:|["<[(]/g, "");
  return { name: name.trim(), email: address[0].toLowerCase() };
}
