// Replies and notes. Each conversation keeps its mode and a draft of each kind; only the agent switches to Reply.

import { h, isApple, patch } from "../../lib/dom.js";
import { caretOf, placeCaret } from "../../lib/messages/caret.js";
import { composer, hasDraft, PLAIN_RULES, restoreDraft } from "../../lib/messages/composer.js";
import { outbox } from "../../lib/messages/outbox.js";
import { Problem, sleep } from "../../lib/net.js";
import { inTab } from "../../lib/storage.js";
import { t, word } from "../../lib/text.js";
import { attempt, button, explain, iconButton, toast } from "../../lib/ui.js";
import { call, desk, directory, emit, on, url } from "../../shell/session.js";
import { canWait } from "../case/can-wait.js";
import { draftsOf, hasEmailDraft, keepDrafts, usesEmailEditor } from "../email/reply-headers.js";
import { replyWindow } from "./reply-window.js";

const FLUSH_MS = 10_000;
const FLUSH_AT_ONCE_MS = 200;
const FLUSH_POLL_MS = 5;

/** Only a desk with mail loads its editor. @type {typeof import("../email/editor.js") | undefined} */
let mailModule;
const loadMail = async () => (mailModule ??= await import("../email/editor.js"));
if (Object.keys(directory.carriage).some(usesEmailEditor)) attempt(loadMail);

/** @param {{conversation?: string, note?: boolean}} message */
export const draftKey = ({ conversation, note }) => `${note ? "note" : "draft"}.${directory.user.id}.${conversation}`;

/** @param {string | undefined} conversation */
const modeKey = (conversation) => `mode.${directory.user.id}.${conversation}`;

/** Holds the macro that wrote the draft of a reply. @param {string} conversation */
export const macroKey = (conversation) => `macro.${directory.user.id}.${conversation}`;

/** @param {string | undefined} conversation */
const hasReply = (conversation) => hasDraft(draftKey({ conversation })) || hasEmailDraft(conversation);

/** Passes the drafts of a case's conversation to its next one. @param {string} from @param {string} to */
export function moveDrafts(from, to) {
  if (from === to) return;
  const [former, next] = [from, to].map((conversation) => [
    draftKey({ conversation }),
    draftKey({ conversation, note: true }),
    macroKey(conversation),
  ]);
  for (const [at, key] of former.entries()) {
    const value = inTab.get(key);
    if (value) inTab.set(next[at], value);
    inTab.set(key, "");
  }
  if (draftsOf(from).length) keepDrafts(to, draftsOf(from));
  keepDrafts(from, []);
}

/** Without a stored mode, the draft of a note decides. @param {string} conversation */
function isInNoteMode(conversation) {
  const mode = inTab.get(modeKey(conversation));
  return mode ? mode === "note" : hasDraft(draftKey({ conversation, note: true }));
}

/** @param {Outgoing} message @param {Problem} problem */
const refusal = ({ note }, problem) => `${t(note ? "note_not_saved" : "not_sent")} ${explain(problem)}`;

/** Makes a message a draft again, and keeps what is already written. @param {Outgoing} message */
async function restore(message) {
  if (message.letter) (await loadMail()).restoreEmailDraft(message, message.letter);
  else if (!message.template) restoreDraft(draftKey(message), message);
}

export const sending = outbox(`outbox.${directory.user.id}.${directory.domain.id}`, {
  upload: (upload, file, { conversation = "" }) =>
    upload.send(url("/api/uploads", { conversation, name: file.name }), file),
  send: (message) => call("conversations/send", message),
  async refused(message, problem) {
    const { conversation, note } = message;
    if (problem.code === "redacted_meanwhile") return toast(explain(problem));
    await restore(message);
    if (note && !hasReply(conversation)) inTab.set(modeKey(conversation), "note");
    emit("refused", { message, problem });
    const path = `/desk/${conversation}`;
    // Right after a reload no editor listens yet.
    if (location.pathname !== path || message.former)
      toast(`${refusal(message, problem)} `, h("a", { href: url(path) }, t("open")));
  },
});

/** @typedef {import("../actions/run-rule.js").Macro} Macro */
/** What passes to the editor of a case's next conversation. @typedef {{conversation: string, note: boolean, caret?: number}} HandOver */

/**
 * @typedef {object} Panel
 * @property {() => Promise<{submit(state?: Api.CaseState): unknown} | undefined>} take takes the case, and returns the editor that can send
 * @property {(state: string) => Promise<boolean>} mayFinish
 * @property {(state: Api.CaseState) => void} finish
 */

/**
 * @param {string} conversation @param {import("../conversation/reader.js").Reader} reader
 * @param {Panel} panel @param {AbortSignal} signal
 */
export function editor(conversation, reader, panel, signal) {
  let note = false;
  /** Whether the first key takes the case. */
  let isTakeable = false;
  /** @type {ReturnType<Panel["take"]> | undefined} */
  let taking;
  /** The macro that wrote the draft. Its other actions follow the reply. @type {Macro | undefined} */
  let macro;
  /** While a reply is being submitted with a change of its case: one for each of its messages. @type {Sparse<Api.AfterReply>[] | undefined} */
  let afterwards;
  /** @type {ReturnType<NonNullable<typeof aids>["storedDraft"]> | undefined} */
  let stored;
  let isEmail = false;
  /** @type {typeof import("../actions/index.js") | undefined} */
  let aids;
  /** @type {ReturnType<typeof import("./length-counter.js").lengthCounter> | undefined} */
  let length;
  /** @type {import("../../knowledge/assistance/reply.js").Editor["hooks"]} */
  const hooks = {};
  /** A draft shows even if the conversation can no longer be read. */
  const wantsEmailEditor = () =>
    !note && (usesEmailEditor(reader.news?.summary.touchpoint) || hasEmailDraft(conversation));
  const holdsDraft = (/** @type {boolean} */ isNote) =>
    isNote ? hasDraft(draftKey({ conversation, note: true })) : hasReply(conversation);
  const hasDrafts = () => holdsDraft(false) || holdsDraft(true);
  const waiting = () =>
    sending.waiting.filter((message) => message.conversation === conversation && !message.upload?.isCancelled);
  const modes = [false, true].map((isNote) =>
    button(
      t(isNote ? "note" : "reply"),
      () => {
        switchTo(isNote);
        focus();
      },
      { keys: isNote ? "Alt+O" : "Alt+M" },
    ),
  );

  function focus() {
    if (isEmail) letter?.enter();
    else box.field.focus();
  }

  /** @param {Api.TemplateText} [suggested] */
  async function insertTemplate(suggested) {
    const one = desk.work.find(({ id }) => id === conversation) ?? (isTakeable && reader.news?.summary);
    if (!one || !reader.news) return;
    const template = await aids?.chooseTemplate(one, reader.news.details, suggested);
    if (isEmail) letter?.insert(template);
    else box.insert(template?.text ?? "");
    takeByTyping();
  }

  async function sendApproved() {
    const content = await (await import("./approved-templates.js")).fillApproved(reader.news?.summary.touchpoint ?? "");
    if (content) send(content);
  }

  const capabilities = () => directory.carriage[reader.news?.summary.touchpoint ?? ""];

  /** A note is bound by its touchpoint's rules for files alone. */
  function rules() {
    const own = capabilities() ?? PLAIN_RULES;
    return note ? { ...PLAIN_RULES, files: own.files } : own;
  }

  const timeLeft = h("small", "time-left");
  const showLength = (/** @type {string} */ text) => length?.show(text, note ? undefined : capabilities());
  // Within an element of its own, so that a locked editor keeps it.
  const approved = h("span", { class: "approved", hidden: true }, button(t("approved"), sendApproved));
  const insertEmoji = async () => box.insert((await (await import("./emoji-picker.js")).pickEmoji()) ?? "");
  const emoji = button(t("emoji"), insertEmoji, { icon: "emoji", look: "icon add-emoji", keys: "Alt+Y" });
  const segments = h("div", "segments", modes);
  /** @param {Omit<Outgoing, "id">} content */
  function enqueue(content) {
    // Messages leave in order, so an e-mail that can still be undone would hold this one up.
    letter?.sendNow();
    const mentions = note ? aids?.mentionedIn(content.text) : [];
    const assisted = note || content.template || !content.text ? {} : hooks.sending?.();
    afterwards?.push({ last_text: reader.thread.seen });
    const message = sending.add({
      ...content,
      ...assisted,
      conversation,
      note,
      mentions,
      afterwards: afterwards?.at(-1),
    });
    reader.thread.expect(message);
    return message;
  }
  /** @param {Omit<Outgoing, "id">} content */
  const send = (content) => void enqueue(content);

  /** A refusal says who has the case, and leaves the draft. */
  function take() {
    taking ??= panel.take().catch((error) => {
      toast(explain(error));
      return undefined;
    });
    return taking;
  }

  function takeByTyping() {
    if (isTakeable && !note && hasReply(conversation)) take();
    if (macro && !afterwards && !hasReply(conversation)) setMacro(undefined);
  }

  /** False if the reply leaves another way: after the case is taken, or with what its macro does. */
  function maySend() {
    if (note || afterwards || !(isTakeable || macro)) return true;
    attempt(() => submit());
    return false;
  }

  /** Sends the reply, and changes the case with it. An editor that cannot send says why. @param {Api.CaseState} [state] */
  async function submit(state) {
    if (isTakeable) {
      const own = await take();
      [taking, isTakeable] = [undefined, !own];
      return void (await own?.submit(state));
    }
    const last = state ?? /** @type {Api.CaseState | undefined} */ (macro?.state || undefined);
    if (!(await panel.mayFinish(last ?? ""))) return;
    const [rule, sent] = [macro?.id, /** @type {Sparse<Api.AfterReply>[]} */ ([])];
    afterwards = sent;
    if (isEmail) letter?.send();
    else box.element.requestSubmit();
    afterwards = undefined;
    if (!sent.length) return;
    Object.assign(sent[sent.length - 1], { rule, state: state === macro?.state ? undefined : state });
    const former = macro;
    setMacro(undefined);
    await flushed();
    // A refused reply has come back as a draft, with its reason.
    if (hasReply(conversation)) setMacro(former);
    else if (last && last !== "open") panel.finish(last);
  }

  /** @param {Macro | undefined} chosen */
  function setMacro(chosen) {
    macro = chosen;
    inTab.set(macroKey(conversation), macro ?? "");
    const describe = (/** @type {string} */ kind) =>
      kind === "state"
        ? t("macro_state", { state: word("case_state", macro?.state ?? "") })
        : word("action_kind", kind);
    const rest = macro?.actions.filter((kind) => kind !== "reply").map(describe) ?? [];
    const drop = button(t("macro_drop"), () => {
      setMacro(undefined);
      focus();
    });
    patch(
      macroNotice,
      rest.length > 0 &&
        h("p", "notice calm", t("macro_follows", { name: macro?.name, rest: [...new Set(rest)].join(", ") }), drop),
    );
  }

  /** @param {Macro} chosen */
  async function fillFromMacro(chosen) {
    if (!reader.middle.classList.contains("writable") || modes[0].hidden) return false;
    const { text } = await call("conversations/macro-reply", { conversation, rule: chosen.id });
    switchTo(false);
    if (isEmail) letter?.append(text);
    else {
      const { length } = box.field.value;
      box.field.setSelectionRange(length, length);
      box.insert(length ? `\n${text}` : text);
    }
    setMacro(chosen);
    takeByTyping();
    return true;
  }

  function finishButtons() {
    if (note || !canWait(reader.news?.summary)) return null;
    const solve = button(t("send_and_solve"), () => submit("solved"), { icon: "check", look: "finish" });
    solve.title = `${t("send_and_solve")} (${isApple() ? "⌘" : "Ctrl"}+Shift+Enter)`;
    const pending = button(t("send_and_pending"), () => submit("pending"), {
      icon: "pending",
      look: "finish",
      keys: "Alt+Enter",
    });
    return [pending, solve];
  }

  /** @param {KeyboardEvent} event */
  function solveByKeys(event) {
    const isKey = event.key === "Enter" && event.shiftKey && (event.ctrlKey || event.metaKey) && !event.isComposing;
    if (!isKey || !finishButtons()) return;
    event.preventDefault();
    if (!event.repeat) attempt(() => submit("solved"));
  }

  /** A last message must arrive before the conversation ends or moves. */
  async function flushed() {
    letter?.sendNow();
    // The poll alone would be late, because the page first draws what the message has caused.
    if (waiting().length) await Promise.race([sending.drained(), sleep(FLUSH_AT_ONCE_MS)]);
    for (const until = Date.now() + FLUSH_MS; waiting().length; await sleep(FLUSH_POLL_MS)) {
      if (Date.now() <= until) continue;
      throw new Problem({ reason: waiting().some(({ upload }) => upload?.share) ? "UPLOADING" : "OFFLINE" });
    }
  }

  const writtenField = () => /** @type {HTMLElement | null} */ (element.querySelector(".rich, textarea"));

  /** @param {Outgoing} message */
  async function editAgain(message) {
    await restore(message);
    hooks.restored?.(message);
    switchTo(false);
    focus();
  }

  /** @type {ReturnType<typeof import("../email/editor.js").emailEditor> | undefined} */
  let letter;
  const element = h("div", { class: "writing", hidden: true, onkeydown: solveByKeys });
  const [macroNotice, finishing] = [h("div", { role: "status" }), h("div", "finishing")];
  const box = composer({
    text: t,
    rules,
    tools: [timeLeft, approved, emoji, iconButton("template", t("templates"), insertTemplate, "Alt+P")],
    besideSend: finishing,
    send,
    maySend,
    onchange: showLength,
  });
  box.field.addEventListener("input", takeByTyping);
  reader.foot.append(macroNotice);

  function showWindow() {
    const { isClosed, text, takesTemplates } = replyWindow(note ? undefined : reader.news);
    const fileRefusal = note ? null : reader.news?.file_refusal;
    box.lock(isClosed ? text : "");
    box.explainFiles(fileRefusal ? word("problem", fileRefusal.toUpperCase()) : "");
    timeLeft.textContent = isClosed ? "" : text;
    patch(finishing, !isClosed && finishButtons());
    approved.hidden = !takesTemplates;
    approved.firstElementChild?.classList.toggle("primary", isClosed);
    showLength(box.field.value);
  }

  /** @param {boolean} isNote */
  function switchTo(isNote) {
    inTab.set(modeKey(conversation), isNote ? "note" : "reply");
    showMode(isNote);
  }

  /** @param {boolean} isNote */
  function showMode(isNote, problem = "") {
    note = isNote;
    setMacro((hasReply(conversation) && inTab.get(macroKey(conversation))) || undefined);
    for (const [at, mode] of modes.entries()) {
      const isShown = Boolean(at) === note;
      const hidesDraft = !isShown && holdsDraft(!note);
      mode.ariaPressed = String(isShown);
      mode.ariaDescription = hidesDraft ? t("has_draft") : null;
      mode.classList.toggle("drafted", hidesDraft);
    }
    isEmail = wantsEmailEditor();
    if (isEmail) return showEmailEditor(problem);
    if (!element.contains(box.element)) {
      timeLeft.before(segments);
      element.replaceChildren(box.element);
    }
    box.element.classList.toggle("note", note);
    box.load(draftKey({ conversation, note }), t(note ? "write_note" : "write_reply"), problem);
    showWindow();
  }

  /** @param {string} problem */
  function showEmailEditor(problem) {
    if (!mailModule) {
      element.replaceChildren();
      attempt(() => loadMail().then(() => isEmail && showEmailEditor(problem)));
      return;
    }
    letter ??= mailModule.emailEditor(
      conversation,
      reader,
      { send: enqueue, editAgain, template: insertTemplate, finishButtons, maySend, onedit: takeByTyping },
      signal,
    );
    if (!element.contains(letter.element)) {
      letter.modes.append(segments);
      element.replaceChildren(letter.element);
    }
    letter.load(problem);
  }

  box.field.addEventListener("keydown", (event) => {
    if (event.key !== "/" || box.field.value) return;
    event.preventDefault();
    attempt(insertTemplate);
  });
  on(
    ["refused"],
    ({ message, problem }) => {
      if (message.conversation !== conversation) return;
      reader.thread.forget(message.id);
      hooks.restored?.(message);
      showMode(inTab.get(modeKey(conversation)) === "note" || note, refusal(message, problem));
    },
    signal,
  );
  for (const message of waiting()) reader.thread.expect(message);
  showMode(isInNoteMode(conversation));
  reader.onanswer = (mail, way) => {
    if (note) switchTo(false);
    letter?.answer(mail, way);
  };
  reader.oneditagain = async (message) => {
    const { copyOf } = await import("./edit-failed-message.js");
    const mails = [...reader.earlierMails(), ...reader.mails];
    const quoted = message.about_thread ? undefined : mails.findLast(({ number }) => number === message.about);
    await editAgain(await copyOf(conversation, message, usesEmailEditor(reader.news?.summary.touchpoint), quoted));
    takeByTyping();
  };

  return {
    element,
    /** Adds the parts that load on demand. @param {typeof import("../actions/index.js")} loaded */
    equip(loaded) {
      aids = loaded;
      length = aids.lengthCounter();
      timeLeft.after(length.element);
      aids.addKeyHandlers(conversation, box, { isNote: () => note, isFormatted: () => note || reader.isFormatted });
      const email = () => (isEmail ? letter : undefined);
      stored = aids.storedDraft(reader, () => showMode(note), signal);
      macroNotice.before(stored.element);
      aids.addAssistance({ conversation, reader, element, box, email, insertTemplate, hooks }, signal);
    },
    submit,
    fillFromMacro,
    flushed,
    /** @returns {HandOver} */
    handOver() {
      const field = writtenField();
      stored?.stop();
      return {
        conversation,
        note,
        caret: field && field === document.activeElement ? caretOf(field) : undefined,
      };
    },
    /** @param {HandOver} former */
    takeOver(former) {
      moveDrafts(former.conversation, conversation);
      switchTo(former.note);
      const field = writtenField();
      if (field && former.caret !== undefined) placeCaret(field, former.caret);
    },
    hasReply: () => hasReply(conversation),
    hasUnsentEmail: () => hasEmailDraft(conversation),
    isUnsent: () => hasDrafts() || waiting().length > 0,
    /** A draft stays visible after the right to send it has gone. @param {boolean} isMine @param {boolean} mayTake */
    show(isMine, mayTake) {
      const one = reader.news?.summary;
      const mayWrite = isMine || mayTake;
      if (!mayTake) taking = undefined;
      isTakeable = mayTake;
      modes[0].hidden = one?.origin === "external" || Boolean(one?.call);
      if (modes[0].hidden && !note) switchTo(true);
      if (isEmail !== wantsEmailEditor()) showMode(note);
      else if (isEmail) letter?.refresh();
      element.hidden = !mayWrite && !hasDrafts();
      reader.middle.classList.toggle("writable", mayWrite);
      reader.middle.classList.toggle("answerable", mayWrite && usesEmailEditor(reader.news?.summary.touchpoint));
      showWindow();
    },
  };
}
