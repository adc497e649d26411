// Whether a channel takes a reply now: its reply window, the customer's opt-out, and the customer's country.

import { span, t, word } from "../../lib/text.js";
import { directory, now } from "../../shell/session.js";

/** @param {ThreadNews | undefined} news @returns {{isClosed: boolean, text: string, takesTemplates?: boolean}} */
export function replyWindow(news) {
  if (news?.is_opted_out) return { isClosed: true, text: t("problem.OPTED_OUT") };
  if (news?.refusal) return { isClosed: true, text: word("problem", news.refusal.toUpperCase()) };
  const { reply_window_ms: length, has_templates: takesTemplates } =
    directory.carriage[news?.summary.touchpoint ?? ""] ?? {};
  if (!length) return { isClosed: false, text: "" };
  const left = (news?.customer_at ?? 0) + length - now();
  if (left > 0)
    return { isClosed: false, text: t("window_left", { time: span(left, left > 3_600_000) }), takesTemplates };
  const reasons = [
    (news?.customer_at || !takesTemplates) && t("problem.WINDOW_CLOSED"),
    takesTemplates && t("window_needs_template"),
  ];
  return { isClosed: true, text: reasons.filter(Boolean).join(" "), takesTemplates };
}
