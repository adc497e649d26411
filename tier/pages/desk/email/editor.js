// The editor of an e-mail: recipients, subject, formatted text and files.

import "../load-styles.js";
import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { fileError, PLAIN_RULES } from "../../lib/messages/composer.js";
import { withControl } from "../../lib/messages/format-toolbar.js";
import { escaped, fromPlain, parse, reduce, toPlain } from "../../lib/messages/html-sanitizer.js";
import { EMPTY_LINE, richText } from "../../lib/messages/rich-text.js";
import { fillTemplate } from "../../lib/placeholders.js";
import { isolated, moment, t } from "../../lib/text.js";
import { attempt, button, iconButton } from "../../lib/ui.js";
import { directory } from "../../shell/session.js";
import { addressSuggestions } from "./address-suggestions.js";
import { deleteEmailDraft, knownImage, loadEmailDraft, saveEmailDraft, showImage, toMessage } from "./drafts.js";
import { defaultHeaders, isWithThirdParty, replyHeaders } from "./reply-headers.js";
import { sendWithUndo } from "./send-with-undo.js";

export { restoreEmailDraft } from "./drafts.js";

const LINES = /** @type {const} */ (["to", "cc", "bcc", "subject"]);

/**
 * Everything that the editor shows except the body, which the browser edits in place.
 * @typedef {object} State
 * @property {import("./reply-headers.js").Heading} headers
 * @property {File[]} files
 * @property {boolean} isChosen whether the agent chose what to reply to; otherwise it is the customer's last e-mail
 * @property {boolean} isTyped whether the agent typed in a header
 * @property {boolean} showsCopies whether Cc and Bcc are shown
 * @property {boolean} isLarge whether the editor has the room of the lists and the contact too
 * @property {boolean} isEditedSinceSend
 * @property {string} emptyBody the body of a new e-mail, which holds only the signatures
 * @property {string} error
 */

/** @param {State["headers"]} headers */
const withHeaders = (headers) => ({ headers, showsCopies: Boolean(headers.cc || headers.bcc) });

/**
 * @param {string} conversation @param {import("../conversation/reader.js").Reader} reader
 * @param {import("./send-with-undo.js").Sender & {template(): Promise<void>, finishButtons(): Child, maySend(): boolean, onedit(): void}} on
 * @param {AbortSignal} signal
 */
export function emailEditor(conversation, reader, on, signal) {
  /** @type {State} */
  const state = {
    ...withHeaders(defaultHeaders([], undefined)),
    files: [],
    isChosen: false,
    isTyped: false,
    isLarge: false,
    isEditedSinceSend: false,
    emptyBody: "",
    error: "",
  };
  const capabilities = () => directory.carriage[reader.news?.summary.touchpoint ?? ""];
  const mails = () => [...reader.earlierMails(), ...reader.mails];
  const usualHeaders = () => defaultHeaders(mails(), reader.news?.details);
  const rules = () => capabilities() ?? PLAIN_RULES;

  const body = richText({
    label: t("mail_text"),
    picture: knownImage,
    onfiles: paste,
    onlostimages: () => render({ error: t("pasted_images_lost") }),
  });
  const suggestions = addressSuggestions(
    reader,
    () => state.headers,
    () => render(),
  );
  const outgoing = sendWithUndo(reader, on, signal);
  const picker = h("input", { type: "file", multiple: true, hidden: true, onchange: () => attach(picker.files) });
  const [aboveBody, belowBody, modes, actions] = [h("div", "headers"), h("div"), h("div", "modes"), h("div", "ends")];
  const finishing = h("div", "finishing");
  const element = h(
    "form",
    { class: "composer email-editor", onsubmit: (event) => event.preventDefault() },
    aboveBody,
    suggestions.element,
    body.field,
    belowBody,
    h("div", "tools", body.sizes, modes, body.toolbar, picker, h("div", "endings", actions, finishing)),
  );

  /** @param {Partial<State>} changes */
  function render(changes = {}) {
    Object.assign(state, changes);
    const copiesButton = !state.showsCopies && button(`${t("cc")}, ${t("bcc")}`, showCopies);
    const [to, ...others] = LINES.map(headerLine);
    element.classList.toggle("large", state.isLarge);
    patch(aboveBody, quoteNotice(), h("div", "line", to, copiesButton, sizeButton()), others);
    patch(
      belowBody,
      h("div", "chosen", state.files.map(fileButton)),
      h("p", { class: "bad", role: "alert" }, state.error),
    );
    patch(actions, actionButtons());
    patch(finishing, on.finishButtons());
    if (body.read() === state.emptyBody) body.field.dataset.hint = t("write_reply");
    else delete body.field.dataset.hint;
  }

  function sizeButton() {
    const [name, label] = state.isLarge
      ? /** @type {const} */ (["shrink", t("shrink_editor")])
      : /** @type {const} */ (["enlarge", t("enlarge_editor")]);
    return iconButton(name, label, () => resize(!state.isLarge), "Alt+F");
  }

  /** @param {boolean} isLarge */
  function resize(isLarge) {
    render({ isLarge });
    body.enter();
  }

  function quoteNotice() {
    const { about, about_conversation, is_forward } = state.headers;
    const mail = mails().find(
      (one) => one.number === about && one.conversation === (about_conversation || conversation),
    );
    const isThirdParty = Boolean(mail && isWithThirdParty(mail));
    const name = isolated(mail?.envelope?.from_name || mail?.envelope?.from || capabilities()?.address || "");
    const quotes = isThirdParty ? "quotes_third_party" : "quotes";
    const text = mail && t(is_forward ? "forwards" : quotes, { name, time: moment(mail.written_at ?? mail.sent_at) });
    return h("p", { class: isThirdParty || is_forward ? "answered warm" : "answered", role: "status" }, text);
  }

  /** @param {(typeof LINES)[number]} name */
  function headerLine(name) {
    function oninput(/** @type {Event} */ event) {
      edit({ headers: { ...state.headers, [name]: inputOf(name).value }, isTyped: true });
      if (name !== "subject" && event instanceof InputEvent) suggestions.suggest(inputOf(name));
    }
    const forAddresses = { inputmode: "email", autocapitalize: "none", spellcheck: "false" };
    const input = h("input", {
      name,
      autocomplete: "off",
      ...(name === "subject" ? { dir: "auto" } : { ...forAddresses, ...suggestions.attributesOf(name) }),
      value: state.headers[name],
      oninput,
    });
    const hidden = (name === "cc" || name === "bcc") && !state.showsCopies;
    return h("label", { class: "line", hidden }, h("span", {}, t(name)), input);
  }

  /** @param {File} file */
  function fileButton(file) {
    function onclick() {
      edit({ files: state.files.filter((other) => other !== file) });
      body.enter();
    }
    return h(
      "button",
      { type: "button", "aria-label": `${t("remove")} ${file.name}`, onclick },
      file.name,
      icon("close"),
    );
  }

  function actionButtons() {
    const discardButton = iconButton("bin", t("discard"), askToDiscard);
    discardButton.hidden = !hasDraft();
    const sendButton = button(t("send"), send, { icon: "send", look: "icon primary" });
    sendButton.title = `${t("send")} (${withControl("Enter")})`;
    return [
      discardButton,
      iconButton("template", t("templates"), on.template, "Alt+P"),
      iconButton("file", t("attach"), pick),
      sendButton,
    ];
  }

  /** @param {(typeof LINES)[number]} name */
  const inputOf = (name) => aboveBody.querySelectorAll("input")[LINES.indexOf(name)];

  function signatures() {
    const signed = [directory.signature, capabilities()?.signature].filter(Boolean);
    return reduce(parse(EMPTY_LINE + signed.map((html) => `${EMPTY_LINE}<div>${html}</div>`).join("")));
  }

  /** What the agent has written, and the signatures. One that was edited counts as written. */
  function splitBody() {
    const html = body.read();
    const signed = state.emptyBody.slice(EMPTY_LINE.length);
    // The agent may have typed in the empty line above them.
    const ending = [signed, signed.slice(EMPTY_LINE.length)].find((one) => html.endsWith(one)) ?? "";
    return { written: html.slice(0, html.length - ending.length), ending };
  }

  function isUntouched() {
    const text = toPlain(body.read());
    return (!text || text === toPlain(state.emptyBody)) && !body.field.querySelector("img");
  }

  const isWritten = () => state.isTyped || state.files.length > 0 || !isUntouched();
  const hasDraft = () => state.isChosen || isWritten();

  /** Shows a change that the agent made, and saves the draft. @param {Partial<State>} changes */
  function edit(changes = {}) {
    render({ error: "", isEditedSinceSend: true, ...changes });
    const draft = {
      heading: state.headers,
      html: body.read(),
      isWritten: isWritten(),
      isChosen: state.isChosen || state.isTyped,
    };
    if (hasDraft()) saveEmailDraft(conversation, draft, state.files);
    else deleteEmailDraft(conversation);
    on.onedit();
  }

  function showCopies() {
    render({ showsCopies: true });
    inputOf("cc").focus();
  }

  function pick() {
    picker.accept = rules()
      .files.types.map((ending) => `.${ending}`)
      .join();
    picker.click();
  }

  /** @param {Iterable<File> | null | undefined} more @param {(file: File) => boolean} isInline */
  function attach(more, isInline = () => false) {
    const all = [...(more ?? [])];
    const errors = all.map((file) => fileError(file, rules(), t));
    const files = [...state.files];
    for (const file of all.filter((_, at) => !errors[at])) {
      if (isInline(file)) body.insert(`<img src="${showImage(file)}">`);
      else files.push(file);
    }
    picker.value = "";
    edit({ files, error: errors.find(Boolean) ?? "" });
    body.enter();
  }

  /** @param {File[]} more */
  function paste(more) {
    attach(more, ({ type }) => /^image\/(png|jpeg|gif|webp)$/.test(type));
  }

  function load(problem = "") {
    const draft = loadEmailDraft(conversation);
    const files = draft?.files ?? [];
    state.emptyBody = signatures();
    body.write(draft?.html ?? state.emptyBody);
    render({
      ...withHeaders(draft?.heading ?? usualHeaders()),
      files,
      isChosen: Boolean(draft) && draft?.isChosen !== false,
      isTyped: Boolean(draft?.isWritten) && isUntouched() && !files.length,
      error: problem || (draft?.lost.length ? t("problem.FILE_LOST", { name: draft.lost.join(", ") }) : ""),
    });
  }

  function reset() {
    deleteEmailDraft(conversation);
    state.isLarge = false;
    load();
    body.enter();
  }

  async function askToDiscard() {
    const question = { text: t("discard_text"), verb: t("discard"), danger: true, action() {} };
    if (!isWritten() || (await ask(t("discard"), question))) reset();
  }

  /** @param {ReturnType<typeof toMessage>} message */
  function validate({ text, files: uploads, letter }) {
    const { text_max, files_max } = rules();
    if (!letter.to.length) return t("no_recipient");
    if (isUntouched() && !uploads.length && !letter.is_forward) return t("nothing_written");
    if ([...text].length > text_max) return t("too_long", { count: text_max });
    return uploads.length > files_max ? t("too_many_files", { count: files_max }) : "";
  }

  function send() {
    // A second press skips the wait. It must not send the next draft, which has just appeared.
    if (outgoing.isWaiting() && !state.isEditedSinceSend) return outgoing.sendNow();
    const message = toMessage({ heading: state.headers, html: body.read() }, state.files);
    render({ error: validate(message) });
    if (!message.letter.to.length) inputOf("to").focus();
    if (state.error || !on.maySend()) return;
    outgoing.send(message);
    state.isEditedSinceSend = false;
    reset();
  }

  /** Keeps the signatures, and puts the caret before them. @param {string} html */
  function replaceWritten(html) {
    body.write(html + splitBody().ending);
    body.enter();
    const last = body.field.childNodes[parse(html).childNodes.length - 1];
    if (last) getSelection()?.collapse(last, last instanceof Text ? last.length : last.childNodes.length);
    edit();
  }

  body.field.oninput = () => edit();
  element.onkeydown = (event) => {
    if (event.isComposing || event.defaultPrevented || event.altKey) return;
    const isInLine = event.target instanceof HTMLInputElement;
    const isSend = event.key === "Enter" && (event.ctrlKey || event.metaKey) && !event.shiftKey;
    // Keys that are held down must not skip the time to undo.
    if (isSend && event.repeat) return event.preventDefault();
    if (isSend) send();
    else if (event.key === "Escape" && state.isLarge) resize(false);
    else if (event.key === "Enter" && isInLine) body.enter();
    else if (event.key === "/" && event.target === body.field && isUntouched()) attempt(on.template);
    else return;
    event.preventDefault();
  };
  // A dialog that closes gives the focus back without the caret, so typing would have no effect.
  addEventListener("close", () => document.activeElement === body.field && body.enter(), { capture: true, signal });
  element.ondragover = (event) => event.preventDefault();
  element.ondrop = (event) => {
    if (!event.dataTransfer?.files.length) return;
    event.preventDefault();
    attach(event.dataTransfer.files);
  };

  return {
    element,
    /** The place for the switch between reply and note. */
    modes,
    load,
    enter: body.enter,
    /** Sends the e-mail that can still be undone, if there is one. */
    sendNow: outgoing.sendNow,
    /** @param {Awaited<ReturnType<typeof import("../editor/reply-templates.js").chooseTemplate>>} template */
    insert(template) {
      if (!template) return body.enter();
      // Formatting may start or end within a placeholder, so its tags are kept.
      const tags = (/** @type {string} */ source) => (source.match(/<[^>]*>/g) ?? []).join("");
      const html = fillTemplate(template.html, (one, source) => escaped(template.filled(one)) + tags(source), toPlain);
      body.insert(html || fromPlain(template.text));
    },
    readWritten: () => splitBody().written,
    replaceWritten,
    /** Adds a text below what is written. @param {string} text */
    append: (text) => replaceWritten(`${isUntouched() ? "" : splitBody().written}<div>${fromPlain(text)}</div>`),
    send,
    /** An editor that was not used follows new e-mails and signatures. One with a text still follows who is in copy. */
    refresh() {
      const usual = usualHeaders();
      const isUsual = JSON.stringify(usual) === JSON.stringify(state.headers);
      if (!hasDraft()) return isUsual && signatures() === state.emptyBody ? render() : load();
      if (state.isTyped || state.isChosen || isUsual) return render();
      render(withHeaders(usual));
    },
    /** The text that is written stays. @param {Message} mail @param {import("./reply-headers.js").Way} way */
    answer(mail, way) {
      edit({ ...withHeaders(replyHeaders(mail, way, reader.news?.details)), isChosen: true, isTyped: false });
      if (state.headers.to) body.enter();
      else inputOf("to").focus();
    },
  };
}
