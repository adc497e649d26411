// The reason of a Close. Its part after a mark is a text for the customer; the rest stays among staff.

const MARK = "[to customer]";

/** @param {string} reason @param {string} [told] the customer's text */
export const joinReason = (reason, told) => (told ? `${reason} ${MARK} ${told}`.trim() : reason);

/** @param {string} whole */
export function splitReason(whole) {
  const [reason, ...told] = whole.split(MARK);
  return { reason: reason.trim(), told: told.join(MARK).trim() };
}
