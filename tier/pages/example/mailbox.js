// The simulated customer's mail program.

import { form } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { post } from "../lib/net.js";
import { moment, t } from "../lib/text.js";
import { button } from "../lib/ui.js";

const REFRESH_MS = 1500;

const about = h("p", "notice calm");
const editor = h("div", "card");
const list = h("div", { class: "mails", role: "log", "aria-label": t("try_mailbox") });

/** @param {Api.SimulatedMail} mail @param {string} own the customer's address */
const letter = (mail, own) =>
  h(
    "article",
    { key: mail.id, class: "card" },
    h("h2", { dir: "auto" }, mail.subject),
    h("small", {}, mail.from, mail.at && ` · ${moment(mail.at)}`),
    h("p", { dir: "auto" }, mail.text),
    mail.files.length > 0 && h("small", {}, mail.files.join(", ")),
    mail.from !== own && button(t("reply_mode.reply"), () => write(mail)),
  );

/** @param {Partial<Api.SimulatedDraft>} draft */
async function exchange(draft = {}) {
  /** @type {Api.SimulatedMailbox} */
  const { address, mails } = await post("/try/mailbox", draft);
  patch(about, t("try_mailbox_text", { address }));
  patch(
    list,
    mails.map((mail) => letter(mail, address)),
  );
}

/** @param {Api.SimulatedMail} [answered] */
function write(answered) {
  const fields = [field("subject", { required: true }), field("text", { type: "textarea", required: true })];
  /** @param {Fields} values */
  async function action(values) {
    await exchange({ ...values, answers: answered?.id });
    write();
  }
  editor.replaceChildren(form({ fields, values: { subject: answered?.subject }, verb: t("send"), action }));
  if (answered) editor.querySelector("textarea")?.focus();
}

document.body.append(h("main", "mailbox", h("h1", "unseen", t("try_mailbox")), about, editor, list));
write();
await exchange();
// The next poll makes up for a failed one.
setInterval(() => exchange().catch(() => {}), REFRESH_MS);
