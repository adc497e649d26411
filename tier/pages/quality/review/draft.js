// Saves a review's draft shortly after each change, one request at a time.

import { Problem } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { explain, toast } from "../../lib/ui.js";
import { call } from "../../shell/session.js";

const SAVE_AFTER_MS = 1500;

/** @typedef {Omit<Api.ReviewForm, "id" | "revision">} Content */

export class Draft {
  #id;
  #revision;
  #read;
  #status;
  /** The content that the server has, as JSON. */
  #saved;
  /** The contents that were sent since the last answer. The server may have one. @type {Set<string>} */
  #unanswered = new Set();
  #timer = 0;
  /** Settles when the last request has ended. @type {Promise<unknown>} */
  #lastRequest = Promise.resolve();

  /**
   * @param {Api.ReviewRow} review @param {() => Content} read @param {HTMLElement} status says whether it is saved
   * @param {AbortSignal} signal the draft is saved when the user leaves the screen
   */
  constructor({ id, revision }, read, status, signal) {
    this.#id = id;
    this.#revision = revision;
    this.#read = read;
    this.#status = status;
    this.#saved = JSON.stringify(read());
    signal.addEventListener("abort", () => this.#save().catch((error) => toast(failureText(error))));
    addEventListener("beforeunload", (event) => this.#hasChanges() && event.preventDefault(), { signal });
  }

  noteChange() {
    clearTimeout(this.#timer);
    this.#showStatus("");
    const save = () => this.#save().catch((error) => this.#showStatus(failureText(error), "bad"));
    this.#timer = setTimeout(save, SAVE_AFTER_MS);
  }

  submit() {
    return this.#inTurn(() => this.#send("quality/reviews/submit"));
  }

  /** Forgets the unsaved changes of a review that was deleted. */
  abandon() {
    this.#saved = JSON.stringify(this.#read());
  }

  #hasChanges() {
    return JSON.stringify(this.#read()) !== this.#saved;
  }

  #save() {
    return this.#inTurn(async () => {
      if (this.#hasChanges()) await this.#send("quality/reviews/save");
      if (!this.#hasChanges()) this.#showStatus(t("review_draft_saved"));
    });
  }

  /** Each request needs the revision from the one before it. @template Answer @param {() => Promise<Answer>} request */
  #inTurn(request) {
    clearTimeout(this.#timer);
    const answer = this.#lastRequest.then(request);
    this.#lastRequest = answer.catch(() => {});
    return answer;
  }

  /** @param {"quality/reviews/save" | "quality/reviews/submit"} name */
  async #send(name) {
    const content = this.#read();
    const send = () => call(name, { id: this.#id, revision: this.#revision, ...content });
    this.#unanswered.add(asStored(content));
    const detail = await send().catch(async (error) => {
      if (Problem.of(error).code === "review_changed" && (await this.#takeOwnRevision())) return send();
      throw error;
    });
    this.#revision = detail.review.revision;
    this.#saved = JSON.stringify(content);
    this.#unanswered.clear();
    return detail;
  }

  /** Goes on from the stored revision if that is an own save whose answer was lost. */
  async #takeOwnRevision() {
    const { review, answers, texts } = await call("quality/reviews/get", { id: this.#id });
    const isOwn = this.#unanswered.has(asStored({ answers, ...texts }));
    if (isOwn) this.#revision = review.revision;
    return isOwn;
  }

  /** @param {string} text */
  #showStatus(text, look = "") {
    this.#status.className = look;
    this.#status.textContent = text;
  }
}

/** A text that is equal for a content and for what the server makes of it. @param {Content} content */
function asStored({ answers, notes, summary, comments }) {
  const written = comments.filter(({ text }) => text.trim()).sort((one, other) => one.message - other.message);
  return JSON.stringify([
    answers.map(({ points, is_not_applicable }) => (is_not_applicable ? "" : points)),
    notes.map((note) => note.trim()),
    summary.trim(),
    written.map(({ message, text }) => [message, text.trim()]),
  ]);
}

/** @param {unknown} error */
const failureText = (error) => `${t("review_draft_not_saved")} ${explain(error)}`;
