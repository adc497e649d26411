// Writing to a third party about a case. The customer never sees these e-mails.

import "./load-assets.js";
import { ask } from "../../lib/dialog.js";
import { field } from "../../lib/form.js";
import { Upload } from "../../lib/messages/upload.js";
import { randomId } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { named } from "../../shell/labels.js";
import { call, directory, url } from "../../shell/session.js";
import { replyHeaders, splitAddresses } from "../email/reply-headers.js";
import { mailboxes } from "./menu-items.js";
import { submitOnControlEnter } from "./submit-by-keys.js";

/** @param {File | undefined} file @param {string} conversation */
async function upload(file, conversation) {
  if (!file) return [];
  const sending = new Upload([file]);
  await sending.send(url("/api/uploads", { conversation, name: file.name }), file);
  return sending.tokens;
}

/**
 * @param {Api.CaseDetail} detail @param {import("./menu-items.js").Context} context
 * @param {{side: Summary, mail: Message}} [continued] a side conversation, and its e-mail that is answered
 */
export async function askThirdParty(detail, { reload, hold }, continued) {
  const { latest } = detail;
  const message_id = randomId();
  const choices = named(mailboxes());
  const usual = choices.find(([id]) => id === latest.touchpoint) ?? choices[0];
  const heading = continued ? replyHeaders(continued.mail, "reply") : { to: "", subject: detail.subject };
  /** A file is uploaded for the user's own conversation, by the rules of its mailbox. @param {Json} values */
  const takesFile = ({ touchpoint }) => touchpoint === latest.touchpoint && latest.owner === directory.agent;

  /** @param {Json} values */
  async function send(values) {
    const { touchpoint, subject, text } = values;
    const uploads = await upload(takesFile(values) ? values.file : undefined, latest.id);
    const mail = { touchpoint, to: splitAddresses(values.to), subject, text, uploads, message_id };
    await call("cases/ask", { id: detail.id, conversation: continued?.side.id, ...mail });
  }

  const asking = ask(t(continued ? "continue_side_conversation" : "ask_third_party"), {
    text: t("ask_third_party_text"),
    fields: [
      field("to", { required: true, hint: t("ask_third_party_to") }),
      ...(continued || choices.length < 2 ? [] : [field("sender", { name: "touchpoint", type: "select", choices })]),
      field("subject", { required: true }),
      field("text", { type: "textarea", required: true }),
      field("attach", { name: "file", type: "file", when: takesFile }),
      ...(detail.state === "on_hold" ? [] : [field("hold_until_reply", { type: "checkbox" })]),
    ],
    values: { to: heading.to, subject: heading.subject, touchpoint: continued?.side.touchpoint ?? usual?.[0] },
    verb: t("send"),
    action: send,
  });
  submitOnControlEnter(document.querySelector("dialog[open] form"));
  const sent = await asking;
  if (!sent) return;
  await reload();
  if (sent.hold_until_reply) await hold();
}
