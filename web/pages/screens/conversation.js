// One conversation for a supervisor: live or ended, under a link that stays valid.

import { Reader } from "../desk/reader.js";
import { transfer } from "../desk/transfer.js";
import { ask } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { randomId } from "../lib/net.js";
import { dateTime, t, word } from "../lib/text.js";
import { button, copy, iconButton } from "../lib/ui.js";
import { nameOf } from "../shell/labels.js";
import { call, navigate, url } from "../shell/session.js";

/** @param {Summary} one */
function details(one) {
  return [
    [t("contact"), nameOf(one)],
    [t("conversation"), one.routing],
    [t("channel"), word("channel", one.channel)],
    [t("touchpoint"), one.touchpoint_name],
    [t("queue"), one.queue_name],
    [t("agent"), one.agent_name],
    [t("started"), dateTime(one.started_at)],
    [t("link"), location.origin + url(`/history/${one.id}`)],
  ]
    .filter(([, value]) => value)
    .map((pair) => pair.join(": "))
    .join("\n");
}

/** @param {Summary} one @param {string} look */
export function interventions(one, look) {
  const about = { conversation: one.routing };
  const routed = !["starting", "flow", "ended"].includes(one.stage);
  const close = () =>
    ask(t("close_conversation"), {
      fields: [field("reason", { required: true, hint: t("reason_hint") })],
      verb: t("close_conversation"),
      danger: true,
      action: (values) => call("Supervisor/ForceClose", { ...about, ...values }),
    });
  return [
    one.stage === "flow" &&
      button(t("leave_flow"), () => call("conversations/leave-flow", { id: one.id }), { icon: "person", look }),
    routed &&
      one.stage !== "wrapping" &&
      button(t("transfer"), () => transfer(one, (target) => call("Supervisor/Transfer", { ...about, target })), {
        icon: "transfer",
        look,
      }),
    routed && button(t("close_conversation"), close, { icon: "close", look }),
    button(t("copy_details"), () => copy(details(one)), { icon: "copy", look }),
  ];
}

/** @param {HTMLElement} element @param {string} conversation @param {string} list the path of the way back @param {AbortSignal} signal */
export function showConversation(element, conversation, list, signal) {
  const reader = new Reader(conversation, signal);
  const download = () => h("a", { href: url("/api/download/transcript", { conversation }), download: true }).click();
  const addNote = (id = randomId()) =>
    ask(t("note"), {
      fields: [field("text", { type: "textarea", required: true })],
      action: ({ text }) => call("conversations/send", { conversation, id, text, note: true }),
    });
  reader.onchange = () =>
    patch(
      reader.actions,
      reader.news && [
        interventions(reader.news.summary, "shrinks"),
        iconButton("edit", t("note"), addNote),
        iconButton("download", t("download"), download),
      ],
    );
  reader.before.append(iconButton("back", t("back"), () => navigate(url(list))));
  element.className = "stage";
  element.append(h("h1", "unseen", t("conversation")), reader.element);
}
