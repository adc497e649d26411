// Whether a channel takes an answer now: its reply window, and the customer's opt-out.

import { span, t } from "../lib/text.js";
import { directory, now } from "../shell/session.js";

/** @param {ThreadNews | undefined} news @returns {{isClosed: boolean, text: string}} */
export function replyWindow(news) {
  if (news?.is_opted_out) return { isClosed: true, text: t("problem.OPTED_OUT") };
  const length = directory.carriage[news?.summary.touchpoint ?? ""]?.reply_window_ms;
  if (!length) return { isClosed: false, text: "" };
  const left = (news?.customer_at ?? 0) + length - now();
  if (left <= 0) return { isClosed: true, text: t("problem.WINDOW_CLOSED") };
  return { isClosed: false, text: t("window_left", { time: span(left, left > 3_600_000) }) };
}
