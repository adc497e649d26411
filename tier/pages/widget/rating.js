// The rating after a chat: a score, then an optional comment.

import { h } from "../lib/dom.js";
import { text } from "./host.js";
import { noticeOf } from "./message-labels.js";

const SCORES = [1, 2, 3, 4, 5];
const COMMENT_MAX = 2000;

/** @param {(rating: {score: number, comment: string}) => Promise<unknown>} send */
export function ratingForm(send) {
  let score = 0;
  const comment = h("textarea", { rows: 2, dir: "auto", maxlength: COMMENT_MAX });
  const error = h("p", { class: "bad", role: "alert" });
  const rest = h(
    "div",
    { class: "rest", hidden: true },
    h("label", {}, h("span", {}, text("rating_comment"), " ", h("small", {}, text("optional"))), comment),
    error,
    h("button", "primary", text("rating_send")),
  );
  const stars = SCORES.map((value) =>
    h(
      "label",
      {},
      h("input", {
        type: "radio",
        name: "score",
        "aria-label": text("rating_score", { score: value }),
        onchange: () => choose(value),
      }),
      h("span", { "aria-hidden": true }),
    ),
  );
  const scale = h("div", { class: "stars", role: "radiogroup", "aria-label": text("ask_rating") }, stars);
  const question = h("p", { class: "event", hidden: true });
  const form = h("form", { hidden: true, onsubmit: submit }, question, scale, rest);
  const thanks = h("p", { class: "event", tabindex: -1, hidden: true }, text("rating_thanks"));

  /** @param {number} value 0 for none */
  function choose(value) {
    score = value;
    for (const [at, star] of stars.entries()) star.classList.toggle("lit", at < score);
    rest.hidden = !score;
  }

  /** @param {Event} event */
  async function submit(event) {
    event.preventDefault();
    if (!score) return;
    try {
      await send({ score, comment: comment.value });
    } catch {
      error.textContent = text("failed");
      return;
    }
    form.hidden = true;
    thanks.hidden = false;
    thanks.focus();
  }

  return {
    element: h("div", "rating", form, thanks),
    /** @param {boolean} asks */
    show(asks) {
      form.hidden = !asks || !thanks.hidden;
    },
    /** The question is a line of the chat. It is repeated above the stars once a message follows it. @param {Message[]} messages */
    hear(messages) {
      for (const message of messages) {
        const isQuestion = message.event === "ask_rating";
        if (isQuestion) question.textContent = noticeOf(message);
        question.hidden = isQuestion;
      }
    },
    /** Makes it ready for the next conversation. */
    reset() {
      form.reset();
      choose(0);
      error.textContent = "";
      form.hidden = thanks.hidden = true;
    },
  };
}
