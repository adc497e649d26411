// The open conversation at a desk, with the actions of its stage.

import { focus, h, patch } from "../../lib/dom.js";
import { Problem } from "../../lib/net.js";
import { inBrowser } from "../../lib/storage.js";
import { t } from "../../lib/text.js";
import { attempt, button, explain } from "../../lib/ui.js";
import { inboxFeed } from "../../shell/inbox-feed.js";
import { command, desk, directory, on, socket } from "../../shell/session.js";
import { play } from "../../shell/sounds.js";
import { canWait } from "../case/can-wait.js";
import { editor } from "../editor/editor.js";
import { isHalfFree } from "../lists/desk-load.js";
import { inbox } from "../lists/lists.js";
import { Reader } from "./reader.js";

/** @type {typeof import("../actions/index.js") | undefined} */
let acts;

/** A browser caches a failed module load, so the page reloads when the connection is back. */
async function loadActions() {
  try {
    acts ??= await import("../actions/index.js");
    return acts;
  } catch {
    on(["ping"], () => location.reload());
    throw new Problem({ reason: "OFFLINE" });
  }
}

/** A user without a desk owns nothing, not even a conversation without an owner. @param {Summary | undefined} one */
const isMine = (one) => Boolean(directory.agent) && one?.owner === directory.agent;

/** The conversations whose end can still be undone. @type {Map<string, import("../actions/end-with-undo.js").Ending>} */
const endings = new Map();

/** @typedef {import("./stage.js").Host & {follow(id: string): Promise<{writing: ReturnType<typeof editor>} | undefined>}} Navigation */

/** @param {string} id @param {Navigation} go @param {AbortSignal} signal */
export function conversationPanel(id, go, signal) {
  const reader = new Reader(id, signal);
  const writing = editor(id, reader, { take, mayFinish, finish }, signal);
  /** @type {(value?: unknown) => void} */
  let markReady;
  const ready = new Promise((resolve) => {
    markReady = resolve;
  });
  /** @type {ReturnType<typeof import("../case/at-desk.js").caseAtDesk> | undefined} */
  let ownCase;
  /** Whether the agent has finished the case with a reply, and so wants the next one. */
  let wantsNextCase = false;
  let isCompleting = false;
  let wasMine = false;
  /** @type {HTMLElement | undefined} */
  let wrapping;
  /** The command by which the agent has just given the conversation up. */
  let leftBy = "";
  let seen = 0;
  let shown = "";

  /**
   * @template {MethodOf<"AgentDesk">} Method
   * @param {Method} method @param {Json} input
   */
  async function leave(method, input = {}) {
    await writing.flushed();
    const receipt = await command(method, { conversation: reader.news?.summary.routing, ...input });
    leftBy = input.target?.agent ? "" : method;
    if (!signal.aborted) show();
    return receipt;
  }

  /** The conversation ends, and its case waits. @param {"pending" | "on_hold"} state @param {number | null} [until] */
  async function pause(state, until, seen = reader.thread.seen) {
    const one = reader.news?.summary;
    const hadDraft = writing.hasReply();
    await writing.flushed();
    // A refused reply has come back as a draft, with its reason.
    if (!one || (writing.hasReply() && !hadDraft)) return;
    await (await loadActions()).pauseCase(one, { state, until, last_text: seen, failure: one.case?.failure });
    leftBy = isMine(one) ? state : "";
    if (!signal.aborted) show();
  }

  /** Returns the editor in which the agent can then send. */
  async function take() {
    const taken = await (await loadActions()).takeHere(
      reader.news?.summary.case_id ?? inbox.rows.find((row) => row.id === id)?.case_id ?? "",
    );
    if (!taken || signal.aborted) return;
    if (taken !== id) return (await go.follow(taken))?.writing;
    // Without the preview, it could not be read until now.
    if (reader.problem) return (await go.follow(id))?.writing;
    return writing;
  }

  /** A case is solved only with its required fields. @param {string} state */
  async function mayFinish(state) {
    return state !== "solved" || (await ownCase?.completeFields()) !== false;
  }

  /** A reply has arrived at the server, which has changed the case's state with it. @param {Api.CaseState} state */
  function finish(state) {
    const one = reader.news?.summary;
    [leftBy, wantsNextCase] = [state, inBrowser.get("stays_after_reply") !== true];
    acts?.announceState(one?.case?.number ?? 0, state);
    if (signal.aborted) return;
    // With room for both, the next case need not wait until the cluster has ended this one.
    const mayGoOn = wantsNextCase && !go.showsFacts && !writing.isUnsent() && isHalfFree();
    if (!mayGoOn || !one || !acts?.isWrapUpEmpty(one)) return show();
    acts.completeUnseen(one);
    go.next(true);
  }

  /** The case's own page stays, so that it can be restored there. */
  function onremove() {
    if (!go.showsFacts && !signal.aborted) go.next(wasMine && inBrowser.get("stays_after_reply") !== true);
  }

  /** A case that can wait needs no wrap-up unless there is something to fill in. @param {Summary} one */
  function skipWrapUp(one) {
    if (isCompleting || !leftBy || !canWait(one) || !acts?.isWrapUpEmpty(one)) return isCompleting;
    isCompleting = true;
    attempt(() =>
      leave("Complete").catch((error) => {
        [isCompleting, leftBy] = [false, ""];
        throw error;
      }),
    );
    return true;
  }

  async function hold() {
    const { seen } = reader.thread;
    const until = await (await loadActions()).askHold();
    if (until !== undefined) await pause("on_hold", until, seen);
  }

  /** An e-mail cannot be sent once its conversation has ended. @param {Summary} one @param {() => Promise<unknown>} act */
  const unlessUnsent = (one, act) => async () => {
    const isUnsent = canWait(one) && writing.hasUnsentEmail();
    if (!isUnsent || (await (await loadActions()).askToLeaveUnsent())) await act();
  };

  /** Of several inboxes, to one of the agent's own. @param {Summary} one */
  async function sendBack(one) {
    const own = one.queues.find((queue) => inboxFeed.latest?.queues.includes(queue)) ?? one.queue;
    await leave("Transfer", { target: { inbox: own } });
  }

  /** @param {Summary} one */
  function more(one) {
    const anchor = () => reader.actions.firstElementChild ?? reader.actions;
    const open = async () =>
      (await loadActions()).showMore(anchor(), one, reader, () => go.next(), ownCase?.menuItems(one));
    const element = button(t("more_actions"), open, { icon: "more", look: "icon more", keys: "Alt+X" });
    element.ariaHasPopup = "menu";
    return element;
  }

  /** @param {Summary} one */
  async function transfer(one) {
    const actions = await loadActions();
    const anchor = document.querySelector(".opens-transfer");
    await actions.transfer(one, (target) => leave("Transfer", { target }), anchor);
  }

  /** @param {Summary} one */
  async function end(one) {
    if (await mayFinish("solved")) (await loadActions()).endWithUndo(one, () => leave("EndContact"), endings);
  }

  /** @param {Summary} one */
  const dial = async (one) => (await loadActions()).callFrom(one, reader);

  /** A call's actions are in its bar. @param {Summary} one */
  const actions = (one) =>
    !one.call && [
      directory.lines.length > 0 &&
        one.channel !== "voice" &&
        button(t("call"), () => dial(one), { icon: "phone", look: "shrinks", keys: "Alt+C" }),
      one.queue &&
        directory.inbox_channels.includes(one.channel) &&
        button(t("send_back"), () => sendBack(one), { icon: "inbox", look: "shrinks" }),
      button(t("transfer"), () => transfer(one), { icon: "transfer", look: "shrinks opens-transfer", keys: "Alt+T" }),
      canWait(one) && [
        button(t("set_on_hold"), unlessUnsent(one, hold), { icon: "pause", look: "shrinks", keys: "Alt+L" }),
        button(
          t("set_pending"),
          unlessUnsent(one, () => pause("pending")),
          { icon: "pending", look: "shrinks-last", keys: "Alt+S" },
        ),
      ],
      button(
        t(canWait(one) ? "solve" : "end"),
        unlessUnsent(one, () => end(one)),
        { icon: "check", keys: "Alt+W" },
      ),
    ];

  /** The stage of a conversation that is not the agent's. @param {Summary | undefined} one */
  function standing(one) {
    const takeButton = button(t("assign"), take, { look: "primary" });
    if (one && reader.problem && !one.owner) return h("p", "notice calm", t("assign_to_read"), takeButton);
    const ofCase = !reader.problem && one && ownCase?.standing(one, takeButton);
    if (ofCase !== undefined && ofCase !== false) return ofCase;
    const problem =
      reader.problem ??
      new Problem({ reason: one?.stage === "ended" ? "ENDED" : "NOT_OWNER", about: one?.owner && one.agent_name });
    const cause = problem.reason === "UNKNOWN" ? t("conversation_gone") : explain(problem);
    return h(
      "p",
      "notice",
      cause,
      writing.isUnsent() && ` ${t("draft_kept")}`,
      !go.showsFacts && button(t("next"), () => go.next()),
    );
  }

  function show() {
    if (!acts || (!reader.news && !reader.problem)) return;
    const listed = reader.problem?.about ? undefined : inbox.rows.find((row) => row.id === id);
    const one = reader.problem ? listed : reader.news?.summary;
    const mine = isMine(one) ? one : undefined;
    // The next one opens only at the agent's own action. Later, when a colleague accepts or the wrap-up's time runs out,
    // keys meant for this customer would reach another.
    const leaving = wrapping ? leftBy === "Complete" : leftBy;
    if (!mine && leaving && !writing.isUnsent()) {
      leftBy = "";
      go.next(wantsNextCase);
      if (signal.aborted) return;
    }
    const hadFocus = reader.element.parentElement?.contains(document.activeElement);
    const here = desk.status === "here" || desk.status === "connecting";
    if (one && reader.problem) reader.showTitle(one);
    const ending = mine?.stage === "assigned" ? endings.get(id) : undefined;
    const isLive = here && mine?.stage === "assigned" && !ending;
    const readable = reader.problem ? undefined : one;
    if (readable) ownCase?.show(readable, here && Boolean(mine));
    const ofOthers = readable && !mine && ownCase?.actions(readable, hold);
    patch(reader.actions, here && mine && !ending && [more(mine), isLive && actions(mine)], ofOthers);
    patch(reader.notice, mine ? ending?.notice() : standing(one));
    const mayTake = Boolean(here && readable && !mine && ownCase?.mayTake(readable));
    writing.show(isLive, mayTake);
    if (readable || reader.problem) markReady();
    if (mine?.stage === "wrapping" && here && !skipWrapUp(mine))
      wrapping ??= reader.foot.appendChild(
        acts.wrapUp(
          mine,
          () => reader.news?.summary.wrap_up_until,
          (input) => leave("Complete", input),
          signal,
        ),
      );
    if (wrapping) wrapping.hidden = !mine || !here;
    const stage = `${one?.stage} ${Boolean(mine)} ${Boolean(ending)} ${mayTake && !go.showsFacts}`;
    const typing =
      document.activeElement?.matches("textarea, .email-editor :is(input, .rich)") &&
      document.activeElement.checkVisibility();
    if (hadFocus && stage !== shown && !typing) {
      // No button except Take gets the focus, because typing a space would press it.
      const controls = reader.middle.querySelectorAll(".notice .primary, .foot select, .foot textarea, .foot .rich");
      // Keys that were meant for work that has just gone must not take it back.
      const first = wasMine && !mine ? undefined : [...controls].find((control) => control.checkVisibility());
      focus(first ?? reader.element.parentElement);
    }
    shown = stage;
    wasMine ||= Boolean(mine);
    if (mine && here && !document.hidden && reader.thread.seen > seen) {
      seen = reader.thread.seen;
      socket.send({ type: "seen", conversation: id, number: seen });
    }
  }

  reader.flushed = writing.flushed;
  reader.thread.onseen = show;
  reader.onchange = (fresh) => {
    if (desk.status === "here" && fresh.some(({ author }) => author === "customer")) play("answer");
    show();
  };
  on(
    ["desk"],
    () => {
      const one = desk.work.find((other) => other.id === id);
      if (one) reader.showSummary(one);
    },
    signal,
  );
  on(["desk", "refused", "second", "ending"], show, signal);
  attempt(async () => {
    const parts = await loadActions();
    writing.equip(parts);
    const fillEditor = writing.fillFromMacro;
    ownCase = parts.caseAtDesk(reader, { ...go, pause, onchange: show, onremove, fillEditor }, signal);
    if (!signal.aborted) show();
  });
  on(
    ["directory"],
    () => {
      seen = 0;
    },
    signal,
  );
  reader.before.append(button(t("back"), go.back, { icon: "back", look: "icon" }));
  reader.foot.append(writing.element);
  return {
    element: reader.element,
    writing,
    /** Resolves when it can be shown. */
    ready,
    /** Its stage has just got the focus. */
    enter() {
      shown = "";
      show();
    },
    /** It has just replaced another panel. @param {import("../editor/editor.js").HandOver} [handOver] */
    appear(handOver) {
      if (reader.news) reader.showSummary(reader.news.summary);
      reader.thread.add([]);
      show();
      if (handOver) writing.takeOver(handOver);
    },
  };
}
