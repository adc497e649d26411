// Replies and notes. Each conversation keeps its mode and a draft of each kind; only the agent switches to Reply.

import { composer, hasDraft, PLAIN_RULES, restoreDraft } from "../lib/composer.js";
import { h } from "../lib/dom.js";
import { Problem, sleep } from "../lib/net.js";
import { outbox } from "../lib/outbox.js";
import { inTab } from "../lib/storage.js";
import { t } from "../lib/text.js";
import { attempt, button, explain, iconButton, toast } from "../lib/ui.js";
import { call, desk, directory, emit, on, url } from "../shell/session.js";
import { replyWindow } from "./reply-window.js";
import { chooseTemplate } from "./templates.js";

const FLUSH_MS = 10_000;

/** @param {{conversation?: string, note?: boolean}} message */
export const draftKey = ({ conversation, note }) => `${note ? "note" : "draft"}.${directory.user.id}.${conversation}`;

/** @param {string | undefined} conversation */
const modeKey = (conversation) => `mode.${directory.user.id}.${conversation}`;

/** Without a stored mode, the draft of a note decides. @param {string} conversation */
function isInNoteMode(conversation) {
  const mode = inTab.get(modeKey(conversation));
  return mode ? mode === "note" : hasDraft(draftKey({ conversation, note: true }));
}

/** @param {Outgoing} message @param {Problem} problem */
const refusal = ({ note }, problem) => `${t(note ? "note_not_saved" : "not_sent")} ${explain(problem)}`;

export const sending = outbox(`outbox.${directory.user.id}.${directory.domain.id}`, {
  upload: (upload, file, { conversation = "" }) =>
    upload.send(url("/api/uploads", { conversation, name: file.name }), file),
  send: (message) => call("conversations/send", message),
  refused(message, problem) {
    const { conversation, note } = message;
    restoreDraft(draftKey(message), message);
    if (note && !hasDraft(draftKey({ conversation }))) inTab.set(modeKey(conversation), "note");
    emit("refused", { message, problem });
    const path = `/desk/${conversation}`;
    // Right after a reload no editor listens yet.
    if (location.pathname !== path || message.former)
      toast(`${refusal(message, problem)} `, h("a", { href: url(path) }, t("open")));
  },
});

/** @param {string} conversation @param {import("./reader.js").Reader} reader @param {AbortSignal} signal */
export function editor(conversation, reader, signal) {
  let note = false;
  const holdsDraft = (/** @type {boolean} */ isNote) => hasDraft(draftKey({ conversation, note: isNote }));
  const hasDrafts = () => holdsDraft(false) || holdsDraft(true);
  const waiting = () =>
    sending.waiting.filter((message) => message.conversation === conversation && !message.upload?.isCancelled);
  const modes = [false, true].map((isNote) =>
    button(
      t(isNote ? "note" : "reply"),
      () => {
        switchTo(isNote);
        box.field.focus();
      },
      { keys: isNote ? "Alt+O" : "Alt+M" },
    ),
  );

  async function insertTemplate() {
    const one = desk.work.find(({ id }) => id === conversation);
    if (one && reader.news) box.insert(await chooseTemplate(one, reader.news.details));
  }

  /** A note is bound by its touchpoint's rules for files alone. */
  function rules() {
    const carriage = directory.carriage[reader.news?.summary.touchpoint ?? ""] ?? PLAIN_RULES;
    return note ? { ...PLAIN_RULES, files: carriage.files } : carriage;
  }

  const timeLeft = h("small", "time-left");
  const box = composer({
    text: t,
    rules,
    tools: [h("div", "segments", modes), timeLeft, iconButton("template", t("templates"), insertTemplate, "Alt+P")],
    send: (content) => void reader.thread.expect(sending.add({ ...content, conversation, note })),
  });

  function showWindow() {
    const { isClosed, text } = note ? { isClosed: false, text: "" } : replyWindow(reader.news);
    box.lock(isClosed ? text : "");
    timeLeft.textContent = isClosed ? "" : text;
  }

  /** @param {boolean} isNote */
  function switchTo(isNote) {
    inTab.set(modeKey(conversation), isNote ? "note" : "reply");
    showMode(isNote);
  }

  /** @param {boolean} isNote */
  function showMode(isNote, problem = "") {
    note = isNote;
    for (const [at, mode] of modes.entries()) {
      const isShown = Boolean(at) === note;
      const hidesDraft = !isShown && holdsDraft(!note);
      mode.ariaPressed = String(isShown);
      mode.ariaDescription = hidesDraft ? t("has_draft") : null;
      mode.classList.toggle("drafted", hidesDraft);
    }
    box.element.classList.toggle("note", note);
    box.load(draftKey({ conversation, note }), t(note ? "write_note" : "write_reply"), problem);
    showWindow();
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
      showMode(inTab.get(modeKey(conversation)) === "note" || note, refusal(message, problem));
    },
    signal,
  );
  for (const message of waiting()) reader.thread.expect(message);
  showMode(isInNoteMode(conversation));
  box.element.hidden = true;

  return {
    element: box.element,
    isUnsent: () => hasDrafts() || waiting().length > 0,
    /** A draft stays visible after the right to send it has gone. @param {boolean} mayWrite */
    show(mayWrite) {
      modes[0].hidden = reader.news?.summary.origin === "external";
      if (modes[0].hidden && !note) switchTo(true);
      box.element.hidden = !mayWrite && !hasDrafts();
      showWindow();
    },
    /** A last message must arrive before the conversation ends or moves. */
    async flushed() {
      for (const until = Date.now() + FLUSH_MS; waiting().length; await sleep(20)) {
        if (Date.now() <= until) continue;
        throw new Problem({ reason: waiting().some(({ upload }) => upload?.share) ? "UPLOADING" : "OFFLINE" });
      }
    },
  };
}
