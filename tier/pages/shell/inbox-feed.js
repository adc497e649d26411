// The agent's inbox as the server sends it. An update has only those rows that the one before it lacked.

/** A page of waiting cases, each as its latest conversation. @typedef {{rows: Summary[], next: number | null, count: number}} InboxPage */

/** @type {Map<string, Summary>} */
let rows = new Map();

/** The first page, with the inbox's length. It is absent while the socket has sent none. */
export const inboxFeed = {
  /** @type {(InboxPage & {queues: string[]}) | undefined} */
  latest: undefined,
};

/** @param {Api.InboxUpdate | undefined} update */
export function applyInboxUpdate(update) {
  if (!update) return;
  const { oldest: page, count, queues } = update;
  for (const one of update.rows) rows.set(one.id, one);
  inboxFeed.latest = { rows: page.ids.flatMap((id) => rows.get(id) ?? []), next: page.next, count, queues };
  rows = new Map(inboxFeed.latest.rows.map((one) => [one.id, one]));
}
