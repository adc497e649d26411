// Work that arrives while the user looks elsewhere: replies, the inbox and mentions. Each gives a tone and a count.

import { inBrowser } from "../lib/storage.js";
import { attempt } from "../lib/ui.js";
import { inboxFeed } from "./inbox-feed.js";
import { desk, directory, emit, mentions, now, on } from "./session.js";
import { play } from "./sounds.js";

/** The inbox's conversations with news that the agent has not looked at. @type {Set<string>} */
export const arrivals = new Set();

/** @type {Map<string, Summary> | undefined} */
let work;
/** The inbox's first page. Rows that started before `since` may have been on its next one. @type {{rows: Map<string, Summary>, since: number} | undefined} */
let listed;
/** @type {number | undefined} */
let unseenMentions;

function noteInbox() {
  if (!inboxFeed.latest) return;
  const { rows, next } = inboxFeed.latest;
  const known = listed;
  listed = { rows: new Map(rows.map((one) => [one.id, one])), since: next ? now() : 0 };
  for (const id of arrivals) if (!listed.rows.has(id)) arrivals.delete(id);
  const news = rows.filter((one) => {
    const former = known?.rows.get(one.id);
    if (former) return one.last_text > former.last_text;
    const isAssigned = one.case?.owner === directory.agent && one.case.reservation === "assigned";
    return known && (isAssigned || (one.started_at >= known.since && one.agent !== directory.agent));
  });
  for (const { id } of news) arrivals.add(id);
  if (news.length && desk.status === "here" && desk.presence === "available") {
    play("answer");
    emit("alert", { kind: "inbox", about: news[0] });
  }
  emit("arrivals");
}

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
on(["inbox"], noteInbox);
if (inBrowser.get("notifies")) attempt(() => import("./notifications.js"));
