// The agent's calls, from their start until she has seen their end. A call leaves her list before its outcome is known,
// so each is watched as a conversation.

import "./load-styles.js";
import { Problem } from "../lib/net.js";
import { isolated, t } from "../lib/text.js";
import { attempt, toast } from "../lib/ui.js";
import { nameOf } from "../shell/labels.js";
import { call, desk, directory, emit, now, on, watch } from "../shell/session.js";

/** Time for which a call that went well shows after its end. A failure stays until it is dismissed. */
const ENDED_MS = 8000;
/** The outcomes that need no second try. @type {Api.Call["outcome"][]} */
const UNFAILED = ["", "completed", "cancelled", "closed"];
const TRANSFER_EVENTS = ["transfer", "transfer_failed", "joined"];

export class TrackedCall {
  /** The latest update that the agent was allowed to read. @type {Summary | undefined} */
  summary;
  /** @type {Api.Call | null | undefined} */
  call;
  /** The event of a transfer that is under way or has failed. @type {Message | undefined} */
  transfer;
  /** Its stage while it is the agent's. @type {Summary["stage"] | undefined} */
  stage;
  /** Another agent has the call now, or this agent has dismissed it. */
  isGone = false;
  #wasMine = false;
  /** It outlasts `is_held` by the time that the PBX takes to resume. */
  #isHeldAtDesk = false;
  /** The time at which this page learnt of the end. */
  #endSeenAt = 0;
  #after = 0;
  #newsCount = 0;
  #watching = new AbortController();

  /** @param {string} id @param {string} name */
  constructor(id, name) {
    this.id = id;
    this.name = name;
    const take = (/** @type {ThreadNews} */ news) => attempt(() => this.#take(news));
    watch(id, () => ({ after: this.#after }), take, this.#watching.signal);
  }

  get hasFailed() {
    return !UNFAILED.includes(this.call?.outcome ?? "");
  }

  get isHeldAtPhone() {
    return this.call?.state === "held" && !this.#isHeldAtDesk;
  }

  /** Whether nothing of it is left to show. */
  get isDone() {
    return this.isGone || Boolean(this.#endSeenAt && !this.hasFailed && now() - this.#endSeenAt > ENDED_MS);
  }

  /** Contact changes arrive with the desk's list, not with the call's own updates. @param {Summary} one */
  notice(one) {
    // A name that a visitor has typed stays with the chat.
    this.name = nameOf(desk.work.find(({ id }) => id === one.continues) ?? one);
    if (!this.#newsCount) this.#read(one);
  }

  dismiss() {
    this.isGone = true;
    emit("calls");
  }

  stop() {
    this.#watching.abort();
  }

  /** @param {Summary} one */
  #read(one) {
    this.summary = one;
    this.call = one.call;
    this.stage = one.owner === directory.agent ? one.stage : undefined;
    if (this.stage === "assigned" && !one.call?.outcome) this.isGone = false;
    this.#isHeldAtDesk = Boolean(one.call?.is_held) || (this.#isHeldAtDesk && one.call?.state === "held");
    this.#wasMine ||= Boolean(this.stage);
  }

  /** @param {ThreadNews} news */
  async #take({ summary, messages, problem }) {
    const count = ++this.#newsCount;
    if (problem) {
      const latest = await call("calls/get", { conversation: this.id }).catch((error) => this.#lose(error));
      if (count !== this.#newsCount) return;
      this.call = latest ?? this.call;
      this.stage = undefined;
    } else {
      this.#read(summary);
      this.#after = messages.at(-1)?.number ?? this.#after;
      const last = messages.findLast(({ event = "" }) => TRANSFER_EVENTS.includes(event));
      if (last) this.transfer = last.event === "joined" ? undefined : last;
    }
    if (this.call?.ended_at) this.#endSeenAt ||= now();
    const isOver = problem ? problem.reason === "ENDED" : summary.stage === "ended";
    if (this.#wasMine && !this.stage && !isOver && !this.isGone && !this.call?.outcome) {
      this.isGone = true;
      toast(t("call_handed_over", { name: isolated(this.name) }));
    }
    emit("calls");
  }

  /** A call that is another agent's, or erased, cannot be read. @param {unknown} error @returns {undefined} */
  #lose(error) {
    const { passing, reason } = Problem.of(error);
    if (!passing && reason !== "NOT_OWNER") this.isGone = true;
  }
}

/** By their conversations. @type {Map<string, TrackedCall>} */
export const followed = new Map();

/** A new call takes the place of those that are over; a wrap-up stays in the list. @param {string} id @param {string} name */
export function follow(id, name) {
  let one = followed.get(id);
  if (!one) {
    for (const former of followed.values()) former.isGone ||= Boolean(former.call?.outcome);
    one = new TrackedCall(id, name);
    followed.set(id, one);
    queueMicrotask(() => emit("calls"));
  }
  return one;
}

function followWork() {
  for (const one of desk.work) if (one.call) follow(one.id, nameOf(one)).notice(one);
  for (const one of followed.values()) {
    if (!one.isDone || desk.work.some(({ id }) => id === one.id)) continue;
    one.stop();
    followed.delete(one.id);
  }
}

on(["desk", "second", "calls"], followWork);
followWork();
