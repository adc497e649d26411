// A customer's reply to a notification from Zendesk.
//
// A notification's Message-ID is `<CODE_TIME_RANDOM_sprut@zendesk.com>`, and its References, if any, start with
// `<CODE@zendesk.com>`. CODE is the ticket's encoded id without its hyphen. The body ends with the encoded id in
// square brackets. The ticket's number is in no header, and the API does not tell a notification's Message-ID.

import { randomUUID } from "node:crypto";
import { SUPPORT_ADDRESS } from "./ids.js";

const encoded = (text) => (/^[ -~]*$/.test(text) ? text : `=?UTF-8?B?${Buffer.from(text).toString("base64")}?=`);

/**
 * `to` is the company's own address. Without it, the reply goes to Zendesk's, with the encoded id after a plus sign.
 * `keeps` says which traces of the ticket the customer's mail program leaves: `references` (the whole chain),
 * `in-reply-to` and `quote`.
 */
export function replyMail(
  ticket,
  { text = "It has happened again.", to, keeps = ["references", "in-reply-to", "quote"] } = {},
) {
  const { encodedId, requester, comments } = ticket;
  if (!requester.email || ticket.deleted) throw new Error(`Ticket ${ticket.id} sent no e-mail. Choose another one.`);
  const code = encodedId.replace("-", "");
  const last = comments.findLast((comment) => comment.public) ?? comments[0];
  const time = (Date.parse(last.createdAt) / 1000).toString(16);
  const notification = `<${code}_${time}4c1e7_${last.id.toString(16)}_sprut@zendesk.com>`;
  const references = [`<${code}@zendesk.com>`, comments[0].messageId, notification].filter(Boolean);
  const headers = {
    From: `${encoded(requester.name)} <${requester.email}>`,
    To: to ?? SUPPORT_ADDRESS.replace("@", `+id${encodedId}@`),
    Subject: encoded(`Re: [Acme] Re: ${ticket.subject ?? ""}`),
    Date: new Date().toUTCString().replace("GMT", "+0000"),
    "Message-ID": `<${randomUUID()}@mail.customer.example>`,
    ...(keeps.includes("in-reply-to") && { "In-Reply-To": notification }),
    ...(keeps.includes("references") && { References: references.join(" ") }),
    "MIME-Version": "1.0",
    "Content-Type": "text/plain; charset=utf-8",
    "Content-Transfer-Encoding": "8bit",
  };
  const quoted = [
    "##- Please type your reply above this line -##",
    `Your request (${ticket.id}) has been updated. To add additional comments, reply to this email.`,
    last.author.name,
    last.text,
    `[${encodedId}]`,
  ].join("\n\n");
  const quote = `\n\nOn ${last.createdAt.slice(0, 10)}, Acme <${headers.To}> wrote:\n${quoted.replace(/^/gm, "> ")}`;
  const body = `${text}${keeps.includes("quote") ? quote : ""}\n`;
  const head = Object.entries(headers)
    .map(([name, value]) => `${name}: ${value}\n`)
    .join("");
  return { from: requester.email, headers, body, raw: `${head}\n${body}`.replaceAll("\n", "\r\n") };
}
