// The agent's inbox as the server sends it. An update has only those rows that the one before it lacked.

/** @type {Map<string, Summary>} */
let rows = new Map();

/** The first page in each order, and the inbox's length. It is absent while the socket has sent none. */
export const inboxFeed = {
  /** @type {{oldest: Page, newest: Page, count: number, voicemails: number, queues: string[]} | undefined} */
  latest: undefined,
};

/** @param {Api.InboxUpdate | undefined} update an older server sends only a hint */
export function applyInboxUpdate(update) {
  if (!update) return;
  for (const one of update.rows) rows.set(one.id, one);
  /** @param {Api.InboxPage} page @returns {Page} */
  const filled = ({ ids, next }) => ({ rows: ids.flatMap((id) => rows.get(id) ?? []), next });
  const oldest = filled(update.oldest);
  const newest = update.newest ? filled(update.newest) : { rows: [...oldest.rows].reverse(), next: null };
  rows = new Map([...oldest.rows, ...newest.rows].map((one) => [one.id, one]));
  inboxFeed.latest = { oldest, newest, count: update.count, voicemails: update.voicemails, queues: update.queues };
}
