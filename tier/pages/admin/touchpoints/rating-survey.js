// The fields of a touchpoint's question for a rating. Its settings have `rating` only while it asks.

import { formHeading } from "../../components/page-form.js";
import { field } from "../../lib/form.js";
import { t } from "../../lib/text.js";

const PAUSE_DAYS = 7;
const PAUSE_DAYS_MAX = 365;

/** @param {Api.Connector} connector @returns {Field[]} */
export function ratingFields({ transport }) {
  if (transport === "calls") return [];
  const when = (/** @type {Json} */ values) => values.asks_rating;
  const byReply = transport === "provider";
  return [
    formHeading("form_heading.ratings"),
    field("asks_rating", { type: "checkbox" }),
    field("rating_days", {
      type: "number",
      min: 0,
      max: PAUSE_DAYS_MAX,
      required: true,
      hint: t("rating_days_hint"),
      when,
    }),
    field("rating_question", { type: "textarea", hint: t(byReply ? "rating_reply_hint" : "default_hint"), when }),
    ...(byReply ? [field("rating_thanks", { type: "textarea", hint: t("rating_thanks_hint"), when })] : []),
  ];
}

/** @param {Api.Survey} [rating] */
export const ratingValues = (rating) => ({
  asks_rating: Boolean(rating),
  rating_days: rating?.pause_days ?? PAUSE_DAYS,
  rating_question: rating?.question,
  rating_thanks: rating?.thanks,
});

/** The values of a form, with those of these fields as the settings have them. @param {Json} values @returns {Json} */
export function withRating({ asks_rating, rating_days, rating_question, rating_thanks, ...others }) {
  const rating = { pause_days: rating_days, question: rating_question, thanks: rating_thanks };
  return { ...others, rating: asks_rating ? rating : undefined };
}
