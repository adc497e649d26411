// Work that arrives while the user looks elsewhere: replies, the inbox and mentions. Each gives a tone and a count.

import { coalesce } from "../lib/net.js";
import { inBrowser } from "../lib/storage.js";
import { attempt } from "../lib/ui.js";
import { inboxFeed } from "./inbox-feed.js";
import { call, desk, directory, emit, mentions, on, unlessTemporary } from "./session.js";
import { play } from "./sounds.js";

/** The inbox's conversations with news that the agent has not looked at. @type {Set<string>} */
export const arrivals = new Set();

/** While the desk lists the whole inbox, it passes that on, and the inbox is not read twice. */
export const inboxList = { isWhole: false };

/** @type {Map<string, Summary> | undefined} */
let work;
/** The inbox's newest page. Rows that started before `since` may have been on its next one. @type {{rows: Map<string, Summary>, since: number} | undefined} */
let listed;
/** @type {number | undefined} */
let unseenMentions;

/** @param {Page} page the whole inbox, or its newest rows */
export function noteInbox({ rows, next }) {
  const known = listed;
  listed = { rows: new Map(rows.map((one) => [one.id, one])), since: next?.[0] ?? 0 };
  for (const id of arrivals) if (!listed.rows.has(id)) arrivals.delete(id);
  const news = rows.filter((one) => {
    const former = known?.rows.get(one.id);
    if (former) return one.last_text > former.last_text;
    return known && one.started_at >= known.since && one.agent !== directory.agent;
  });
  for (const { id } of news) arrivals.add(id);
  if (news.length && desk.status === "here" && desk.presence === "available") {
    play("answer");
    emit("alert", { kind: "inbox", about: news[0] });
  }
  emit("arrivals");
}

const readInbox = coalesce(async () =>
  noteInbox(inboxFeed.latest?.newest ?? (await call("conversations/inbox", { filter: { newest_first: true } }))),
);

function noteWork() {
  if (!desk.at) return;
  for (const one of desk.work) {
    if (work && !work.has(one.id)) emit("alert", { kind: "assigned", about: one });
    const { unread, last_text } = work?.get(one.id) ?? one;
    if (one.unread > unread) play("answer");
    if (one.last_text > last_text && one.waits_since) emit("alert", { kind: "reply", about: one });
  }
  work = new Map(desk.work.map((one) => [one.id, one]));
}

function noteMentions() {
  if (mentions.unseen > (unseenMentions ?? mentions.unseen)) {
    play("answer");
    emit("alert", { kind: "mention" });
  }
  unseenMentions = mentions.unseen;
}

on(["desk"], noteWork);
on(["mentions"], noteMentions);
on(["inbox"], () => directory.agent && !inboxList.isWhole && attempt(() => readInbox().catch(unlessTemporary)));
if (inBrowser.get("notifies")) attempt(() => import("./notifications.js"));
