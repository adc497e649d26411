// The messages of one of a case's conversations, to be read only.

import "./load-assets.js";
import { h, patch } from "../../lib/dom.js";
import { coalesce, Problem } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { button, explain } from "../../lib/ui.js";
import { call, watch } from "../../shell/session.js";
import { staffThread } from "../conversation/staff-thread.js";

/**
 * @param {Summary} summary
 * @param {((news: ThreadNews) => void) | undefined} onnews with it, the part follows its conversation through the socket
 * @param {AbortSignal} signal
 */
export function threadPart(summary, onnews, signal) {
  const conversation = summary.id;
  /** @type {Details | undefined} */
  let details;
  /** @type {number | undefined} */
  let change;
  /** @type {Message | undefined} */
  let lastMail;
  let readUpTo = -1;
  const thread = staffThread(conversation, { summary: () => summary, details: () => details });
  const status = h("div", {}, h("p", "event", t("case_part_loading")));
  // Screen readers would announce these messages as new ones.
  thread.log.removeAttribute("role");
  thread.log.removeAttribute("aria-label");

  /** @param {Message[]} messages */
  function add(messages) {
    thread.add(messages);
    lastMail = messages.findLast(({ envelope, marks }) => envelope && !marks?.includes("bounce")) ?? lastMail;
    // A number means a message of the open conversation to those who look for it.
    for (const element of thread.log.querySelectorAll("[data-number]")) element.removeAttribute("data-number");
    patch(status);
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
    onnews?.(news);
  }

  if (onnews) watch(conversation, () => ({ after: thread.last, change }), take, signal);

  return {
    element: h("div", {}, thread.log, status),
    isWatched: Boolean(onnews),
    lastMail: () => lastMail,
    /** @param {Summary} current */
    update({ last_text }) {
      if (!onnews && last_text !== readUpTo) read();
      readUpTo = last_text;
    },
  };
}
