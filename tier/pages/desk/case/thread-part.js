// The messages of one of a case's other conversations.

import "./load-assets.js";
import { h, patch } from "../../lib/dom.js";
import { coalesce, Problem } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { button, explain } from "../../lib/ui.js";
import { call, watch } from "../../shell/session.js";
import { staffThread } from "../conversation/staff-thread.js";

/**
 * @param {Summary} summary
 * @param {boolean} isWatched whether the part follows its conversation through the socket
 * @param {import("../conversation/reader.js").Reader} reader its editor answers the e-mails
 * @param {AbortSignal} signal
 */
export function threadPart(summary, isWatched, reader, signal) {
  const conversation = summary.id;
  /** @type {Details | undefined} */
  let details;
  /** @type {number | undefined} */
  let change;
  /** @type {Message[]} */
  const mails = [];
  let readUpTo = -1;
  const thread = staffThread(conversation, {
    summary: () => summary,
    details: () => details,
    answer: (mail, way) => reader.onanswer(mail, way),
    editAgain: (message) => reader.oneditagain(message),
  });
  const status = h("div", {}, h("p", "event", t("case_part_loading")));
  // Screen readers would announce these messages as new ones.
  thread.log.removeAttribute("role");
  thread.log.removeAttribute("aria-label");

  /** @param {Message[]} messages */
  function add(messages) {
    mails.push(...messages.filter(({ envelope, number }) => envelope && number > thread.last));
    thread.add(messages);
    // A number means a message of the open conversation to those who look for it.
    for (const element of thread.log.querySelectorAll("[data-number]")) element.removeAttribute("data-number");
    patch(status);
    reader.onchange([]);
  }

  const read = coalesce(async () => {
    try {
      for (let hasMore = true; hasMore && !signal.aborted; ) {
        const page = await call("cases/messages", { conversation, after: thread.last });
        details = page.details;
        add(page.messages);
        hasMore = page.has_more;
      }
    } catch (error) {
      patch(status, h("p", "notice", explain(error), button(t("retry"), read)));
    }
  });

  /** @param {ThreadNews} news */
  function take(news) {
    if (news.problem) patch(status, h("p", "notice", explain(new Problem(news.problem, 400))));
    else {
      ({ details, change } = news);
      thread.revise(news.changed);
      add(news.messages);
    }
  }

  if (isWatched) watch(conversation, () => ({ after: thread.last, change }), take, signal);

  return {
    element: h("div", {}, thread.log, status),
    isWatched,
    mails,
    lastMail: () => mails.findLast(({ marks }) => !marks?.includes("bounce")),
    /** @param {Summary} current */
    update({ last_text }) {
      if (!isWatched && last_text !== readUpTo) read();
      readUpTo = last_text;
    },
  };
}
