// One review: the conversation's messages beside the scorecard.

import { ask } from "../../lib/dialog.js";
import { focus, h, patch } from "../../lib/dom.js";
import { dateTime, t } from "../../lib/text.js";
import { iconButton } from "../../lib/ui.js";
import { avatar, channel } from "../../shell/labels.js";
import { has } from "../../shell/rights.js";
import { call, navigate, url } from "../../shell/session.js";
import { refreshCountsQuietly } from "../counts.js";
import { stateTag } from "../labels.js";
import { filtersInAddress } from "../review-list.js";
import { resultPanel } from "./result.js";
import { scoringForm } from "./scoring-form.js";
import { showComments, transcriptOf } from "./transcript.js";

/** @param {Api.ReviewRow} review */
const titleOf = (review) => [
  avatar({ name: review.agent_name }),
  h(
    "div",
    "about",
    h("h1", "clip", t("review_of", { name: review.agent_name })),
    h(
      "div",
      "tags",
      review.calibration ? h("span", "tag", t("calibration")) : stateTag(review),
      channel(review.channel),
      review.queue_name && h("span", "tag", review.queue_name),
      h("span", "clip muted", dateTime(review.ended_at)),
    ),
  ),
];

/** @param {Api.ReviewRow} review */
function deletionOf({ state, reviewer_name }) {
  const label = t(has("quality.manage") ? "review_delete_others" : "review_delete_requested", { name: reviewer_name });
  /** @type {Field[]} */
  const fields = state === "to_do" ? [{ name: "with_others", type: "checkbox", label }] : [];
  return { text: t("review_delete_text"), fields, verb: t("delete"), danger: true };
}

/** @param {HTMLElement} element @param {string} tab the list that it was opened from @param {string} id @param {AbortSignal} signal */
export async function showReview(element, tab, id, signal) {
  const detail = await call("quality/reviews/get", { id });
  const { review, texts, may } = detail;
  const transcript = await transcriptOf(review);
  if (signal.aborted) return;
  refreshCountsQuietly();
  const back = url(`/quality/${tab}`, filtersInAddress());
  const title = h("div", "title", titleOf(review));

  /** @param {Api.ReviewDetail} changed */
  function show(changed) {
    patch(title, titleOf(changed.review));
    const panel = resultPanel(changed, show);
    element.querySelector(".review-panel")?.replaceWith(panel);
    focus(panel.querySelector(".review-body"));
    refreshCountsQuietly();
  }

  const form = may.edit ? scoringForm(detail, transcript, tab, signal) : undefined;
  if (!form) showComments(transcript, texts.comments, review.reviewer_name);

  /** @param {Json} values */
  async function remove({ with_others }) {
    if (with_others) await call("quality/reviews/delete-unfinished", { reviewer: review.reviewer });
    else await call("quality/reviews/delete", { id });
    form?.draft.abandon();
    navigate(back);
  }
  const askToDelete = () => ask(t("review_delete"), { ...deletionOf(review), action: remove });
  const openInHistory = () => navigate(url(`/history/${review.conversation}`));
  const head = h(
    "div",
    "head",
    iconButton("back", t("back"), () => navigate(back)),
    title,
    review.has_conversation &&
      has("conversations.view") &&
      iconButton("history", t("review_in_history"), openInHistory),
    may.delete && iconButton("bin", t("review_delete"), askToDelete),
  );
  element.className = "stage review";
  element.append(h("div", "middle", head, transcript), form?.element ?? resultPanel(detail, show));
  // On a narrow screen the focus would scroll the messages out of view.
  if (element.scrollHeight <= element.clientHeight) form?.focus();
}
