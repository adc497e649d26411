// A ticket's comments, and how the API shows them.

import { attachment, file, fileUrl } from "./files.js";
import { SUPPORT_ADDRESS } from "./ids.js";
import { iso } from "./table.js";

const ASKED = [
  "I ordered two weeks ago and have heard nothing since. Could you look into it?",
  "The invoice says 59 & the shop said 49. Anything < 50 would be fine.",
  "I tried what you suggested, but the light still blinks red after a minute.",
];
const ANSWERED = [
  "I am sorry about that. I have asked our warehouse, and will write again tomorrow.",
  "We have corrected it. You should see the change within three working days.",
];
const CALLED = "+14155550100";

const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
export const commentId = (index, place) => 9_000_000_000_000 + index * 5000 + place;
export const commentTime = (plan, place) => plan.created + 120 * place;

export function via(channel, user) {
  const source = { from: {}, to: {}, rel: null };
  if (channel === "email") {
    source.from = { address: user.email, name: user.name };
    source.to = { name: "Acme", address: SUPPORT_ADDRESS };
  } else if (channel === "voice") {
    source.from = { formatted_phone: "+1 (415) 555-0134", phone: user.phone, name: user.name };
    source.to = { formatted_phone: "+1 (415) 555-0100", phone: CALLED, name: "Acme" };
    source.rel = "inbound";
  }
  return { channel, source };
}

function filesAt(plan, place) {
  if (place !== (plan.kind.filesAt ?? 0)) return [];
  return (plan.kind.files ?? []).map((details, number) => file(plan.index, place, number, details));
}

/** Each text names its ticket and place, so that a test can tell all comments apart. */
function textAt({ id, index, kind, channel, requester }, place) {
  const mark = `Message ${place + 1} of ticket ${id}.`;
  if (place === 0 && channel === "voice") return `Call from: ${requester.phone}\nCall to: ${CALLED}\n${mark}`;
  if (place === 0 && kind.length) {
    const line = `${ASKED[0]}\n`;
    return `${line.repeat(Math.ceil(kind.length / line.length)).slice(0, kind.length - mark.length)}${mark}`;
  }
  const sentences = place % 2 ? ANSWERED : ASKED;
  return `Hello,\n\n${kind.text ?? sentences[(index + place) % sentences.length]}\n\n${mark}`;
}

const pictures = (files) => files.filter(({ inline }) => inline);
const markdown = (data, text, files) =>
  text +
  pictures(files)
    .map((each) => `\n\n![](${fileUrl(data, each)})`)
    .join("");
export const firstText = (data, plan) => markdown(data, textAt(plan, 0), filesAt(plan, 0));

export function thread(data, plan) {
  const { kind, index, requester, other } = plan;
  const comments = Array.from({ length: plan.count }, (_, place) => {
    const isNote = kind.onlyPrivate || (place === 2 && (kind.note || (!kind.comments && index % 4 === 1)));
    const customer = place === 2 && kind.copied ? data.users.find(kind.copied[0]) : requester;
    const byCustomer = !isNote && place % 2 === 0;
    const channel = byCustomer ? plan.channel : "web";
    const authorId = byCustomer ? customer.id : (isNote && kind.note) || plan.agent;
    return {
      id: commentId(index, place),
      authorId,
      public: !isNote && channel !== "voice",
      text: textAt(plan, place),
      time: commentTime(plan, place),
      via: via(authorId === -1 ? "rule" : channel, customer),
      messageId: channel === "email" ? `<${plan.id}.${place}.${plan.created}@mail.customer.example>` : undefined,
      files: filesAt(plan, place),
    };
  });
  if (kind.mergedInto || kind.mergedFrom) {
    // A merge moves no comments. It leaves one on each side, and no member of either ticket names the other.
    const request = `#${other.ticket_id} "${other.subject}"`;
    comments.push({
      id: commentId(index, plan.count),
      authorId: plan.agent,
      public: index % 60 < 31,
      text: kind.mergedInto
        ? `This request was closed and merged into request ${request}.`
        : `Request ${request} was closed and merged into this request. Last comment in request #${other.ticket_id}:\n\n${ANSWERED[0]}`,
      time: plan.mergedAt,
      via: { channel: "web", source: { from: other, to: {}, rel: "merge" } },
      files: [],
    });
  }
  return comments;
}

export function html(data, { text, files }) {
  const images = pictures(files).map((each) => `<p dir="auto"><img src="${fileUrl(data, each)}" alt=""></p>`);
  const paragraphs = text.split("\n\n").map((part) => `<p dir="auto">${escaped(part).replaceAll("\n", "<br>")}</p>`);
  return `<div class="zd-comment" dir="auto">${[...paragraphs, ...images].join("")}</div>`;
}

function call({ id, time, via: { source }, authorId }) {
  return {
    type: "VoiceComment",
    formatted_from: source.from.formatted_phone,
    formatted_to: source.to.formatted_phone,
    transcription_visible: false,
    data: {
      from: source.from.phone,
      to: source.to.phone,
      recording_url: null,
      call_id: id,
      call_duration: 184,
      started_at: iso(time),
      author_id: authorId,
      transcription_text: "My parcel has not arrived.",
    },
  };
}

export function shownComment(data, comment, withPictures) {
  const { id, text, files, messageId } = comment;
  const system = messageId
    ? { message_id: messageId, raw_email_identifier: `1/${id}.eml`, json_email_identifier: `1/${id}.json` }
    : { client: "Mozilla/5.0", ip_address: "192.0.2.10", location: "Madrid, Spain", latitude: 40.4, longitude: -3.7 };
  return {
    id,
    type: "Comment",
    author_id: comment.authorId,
    body: markdown(data, text, files),
    html_body: html(data, comment),
    plain_body: text,
    public: comment.public,
    attachments: files.filter(({ inline }) => withPictures || !inline).map((each) => attachment(data, each)),
    audit_id: id + 1_000_000_000_000,
    via: comment.via,
    created_at: iso(comment.time),
    metadata: { system: comment.authorId === -1 ? {} : system, custom: {} },
    ...(comment.via.channel === "voice" && call(comment)),
  };
}
