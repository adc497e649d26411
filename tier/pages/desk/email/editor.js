// The editor of a mail: recipients, subject, formatted text and files.

import "../load-styles.js";
import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { fileError, PLAIN_RULES } from "../../lib/messages/composer.js";
import { escaped, fromPlain, parse, reduce, toPlain } from "../../lib/messages/html-sanitizer.js";
import { richText, withControl } from "../../lib/messages/rich-text.js";
import { fillTemplate } from "../../lib/placeholders.js";
import { isolated, moment, number, t } from "../../lib/text.js";
import { attempt, button, iconButton } from "../../lib/ui.js";
import { directory } from "../../shell/session.js";
import { deleteEmailDraft, knownImage, loadEmailDraft, saveEmailDraft, showImage, toMessage } from "./drafts.js";
import { defaultHeaders, isWithThirdParty, replyHeaders } from "./reply-headers.js";

export { restoreEmailDraft } from "./drafts.js";

const LINES = /** @type {const} */ (["to", "cc", "bcc", "subject"]);
const EMPTY_LINE = "<div><br></div>";

/**
 * @param {string} conversation @param {import("../conversation/reader.js").Reader} reader
 * @param {{send(content: Omit<Outgoing, "id">): void, template(): Promise<void>}} on
 */
export function emailEditor(conversation, reader, on) {
  let heading = defaultHeaders([], undefined);
  /** @type {File[]} */
  let files = [];
  /** Whether the heading was chosen or typed. Else it follows the customer's last mail. */
  let isChosen = false;
  let isTyped = false;
  let blank = "";
  const carriage = () => directory.carriage[reader.news?.summary.touchpoint ?? ""];
  const rules = () => carriage() ?? PLAIN_RULES;

  const body = richText({ label: t("mail_text"), picture: knownImage, onfiles: paste });
  const inputs = LINES.map((name) =>
    h("input", {
      autocomplete: "off",
      ...(name === "subject" ? { dir: "auto" } : { inputmode: "email", autocapitalize: "none", spellcheck: "false" }),
      oninput: () => type(name),
    }),
  );
  const lines = LINES.map((name, at) => h("label", "line", h("span", {}, t(name)), inputs[at]));
  const copies = button(`${t("cc")}, ${t("bcc")}`, () => {
    showCopies(true);
    inputs[1].focus();
  });
  const about = h("p", { class: "answered", role: "status" });
  const chosen = h("div", "chosen");
  const error = h("p", { class: "bad", role: "alert" });
  const picker = h("input", { type: "file", multiple: true, hidden: true, onchange: () => attach(picker.files) });
  const discard = iconButton("bin", t("discard"), askToDiscard);
  const modes = h("div", "modes");
  const element = h(
    "form",
    { class: "composer email-editor", onsubmit: (event) => event.preventDefault() },
    about,
    h("div", "line", lines[0], copies),
    lines.slice(1),
    body.field,
    chosen,
    error,
    h(
      "div",
      "tools",
      modes,
      body.toolbar,
      picker,
      h(
        "div",
        "ends",
        discard,
        iconButton("template", t("templates"), on.template, "Alt+P"),
        iconButton("file", t("attach"), pick),
        button(t("send"), send, { icon: "send", look: "icon primary" }),
      ),
    ),
  );
  element.querySelector(".primary")?.setAttribute("title", `${t("send")} (${withControl("Enter")})`);

  function signatures() {
    const signed = [directory.signature, carriage()?.signature].filter(Boolean);
    return reduce(parse(EMPTY_LINE + signed.map((html) => `${EMPTY_LINE}<div>${html}</div>`).join("")));
  }

  function isUntouched() {
    const text = toPlain(body.read());
    return (!text || text === toPlain(blank)) && !body.field.querySelector("img");
  }

  const isWritten = () => isTyped || files.length > 0 || !isUntouched();

  function save() {
    error.textContent = "";
    if (isChosen || isWritten())
      saveEmailDraft(conversation, { heading, html: body.read(), isWritten: isWritten() }, files);
    else deleteEmailDraft(conversation);
    showState();
  }

  function showState() {
    discard.hidden = !isChosen && !isWritten();
    if (body.read() === blank) body.field.dataset.hint = t("write_reply");
    else delete body.field.dataset.hint;
  }

  /** @param {(typeof LINES)[number]} name */
  function type(name) {
    heading = { ...heading, [name]: inputs[LINES.indexOf(name)].value };
    isTyped = true;
    save();
  }

  /** @param {boolean} isShown */
  function showCopies(isShown) {
    lines[1].hidden = lines[2].hidden = !isShown;
    copies.hidden = isShown;
  }

  function showHeading() {
    for (const [at, name] of LINES.entries()) inputs[at].value = heading[name];
    showCopies(Boolean(heading.cc || heading.bcc));
    showAbout();
  }

  function showAbout() {
    const mail = reader.mails.find((one) => one.number === heading.about);
    const isAside = Boolean(mail && isWithThirdParty(mail));
    const name = isolated(mail?.envelope?.from_name || mail?.envelope?.from || carriage()?.address || "");
    const values = mail && { name, time: moment(mail.written_at ?? mail.sent_at) };
    about.classList.toggle("warm", isAside || heading.is_forward);
    patch(about, values && t(heading.is_forward ? "forwards" : isAside ? "quotes_third_party" : "quotes", values));
  }

  function showFiles() {
    const remove = (/** @type {File} */ file) => {
      files = files.filter((other) => other !== file);
      showFiles();
      save();
      body.enter();
    };
    chosen.replaceChildren(
      ...files.map((file) =>
        h(
          "button",
          { type: "button", "aria-label": `${t("remove")} ${file.name}`, onclick: () => remove(file) },
          file.name,
          icon("close"),
        ),
      ),
    );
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
    const against = all.map((file) => fileError(file, rules(), t));
    for (const file of all.filter((_, at) => !against[at])) {
      if (isInline(file)) body.insert(`<img src="${showImage(file)}">`);
      else files = [...files, file];
    }
    picker.value = "";
    showFiles();
    save();
    error.textContent = against.find(Boolean) ?? "";
    body.enter();
  }

  /** @param {File[]} more */
  function paste(more) {
    attach(more, ({ type }) => /^image\/(png|jpeg|gif|webp)$/.test(type));
  }

  function load(problem = "") {
    const draft = loadEmailDraft(conversation);
    blank = signatures();
    heading = draft?.heading ?? defaultHeaders(reader.mails, reader.news?.details);
    files = draft?.files ?? [];
    body.write(draft?.html ?? blank);
    isChosen = Boolean(draft);
    isTyped = Boolean(draft?.isWritten) && isUntouched() && !files.length;
    showHeading();
    showFiles();
    showState();
    error.textContent = problem || (draft?.lost.length ? t("problem.FILE_LOST", { name: draft.lost.join(", ") }) : "");
  }

  function startAnew() {
    deleteEmailDraft(conversation);
    load();
    body.enter();
  }

  async function askToDiscard() {
    const question = { text: t("discard_text"), verb: t("discard"), danger: true, action() {} };
    if (!isWritten() || (await ask(t("discard"), question))) startAnew();
  }

  /** @param {ReturnType<typeof toMessage>} message */
  function reasonAgainst({ text, files: uploads, letter }) {
    const { text_max, files_max } = rules();
    if (!letter.to.length) return t("no_recipient");
    if (isUntouched() && !uploads.length && !letter.is_forward) return t("nothing_written");
    if ([...text].length > text_max) return t("too_long", { count: text_max });
    return uploads.length > files_max ? t("too_many_files", { count: files_max }) : "";
  }

  function send() {
    const message = toMessage({ heading, html: body.read() }, files);
    error.textContent = reasonAgainst(message);
    if (!message.letter.to.length) inputs[0].focus();
    if (error.textContent) return;
    on.send(message);
    startAnew();
  }

  body.field.oninput = save;
  element.onkeydown = (event) => {
    if (event.isComposing) return;
    const isInLine = event.target instanceof HTMLInputElement;
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) send();
    else if (event.key === "Enter" && isInLine) body.enter();
    else if (event.key === "/" && event.target === body.field && isUntouched()) attempt(on.template);
    else return;
    event.preventDefault();
  };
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
    /** @param {Awaited<ReturnType<typeof import("../editor/reply-templates.js").chooseTemplate>>} template */
    insert(template) {
      if (!template) return body.enter();
      // Formatting may start or end within a placeholder, so its tags are kept.
      const tags = (/** @type {string} */ source) => (source.match(/<[^>]*>/g) ?? []).join("");
      const html = fillTemplate(template.html, (one, source) => escaped(template.filled(one)) + tags(source), toPlain);
      body.insert(html || fromPlain(template.text));
    },
    /** An editor that was not used follows new mails and signatures. */
    refresh() {
      if (isChosen || !discard.hidden) return showAbout();
      const usual = defaultHeaders(reader.mails, reader.news?.details);
      if (usual.about !== heading.about || usual.to !== heading.to || signatures() !== blank) load();
    },
    /** The text that is written stays. @param {Message} mail @param {import("./reply-headers.js").Way} way */
    answer(mail, way) {
      heading = replyHeaders(mail, way);
      [isChosen, isTyped] = [true, false];
      showHeading();
      save();
      if (heading.to) body.enter();
      else inputs[0].focus();
    },
  };
}
