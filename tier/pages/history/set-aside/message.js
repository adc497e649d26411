// One message that was set aside, in a dialog. It shows as plain text, since its sender may be hostile.

import { ask, dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { dateTime, isolated, size, t, word } from "../../lib/text.js";
import { button, facts, toast } from "../../lib/ui.js";
import { call, directory, url } from "../../shell/session.js";

/** @param {Api.SetAsideRow} row */
export const touchpointName = (row) =>
  directory.touchpoints.find(({ id }) => id === row.touchpoint)?.name ?? row.touchpoint;

/** @param {string} address */
const conversationLink = (address) => h("a", { href: url(address) }, t("set_aside_conversation"));

/** @param {Api.SetAsideMessage} message */
function downloads({ row: { id }, body }) {
  /** @param {string} label @param {Fields} query */
  const link = (label, query) => h("a", { href: url("/api/download/set-aside", query), download: true }, label);
  /** @type {Child[]} */
  const items = (body.files ?? []).map((file, position) =>
    file.missing
      ? `${isolated(file.name)} (${word("missing", file.missing)})`
      : link(`${isolated(file.name)} (${size(file.size)})`, { id, position: String(position) }),
  );
  if (body.original) items.push(link(t("set_aside_original"), { id }));
  return items.length > 0 && items.map((item) => h("div", {}, item));
}

/** @param {Api.SetAsideMessage["body"]} body */
function wholeText({ text, quote, cards = [], unsupported }) {
  const ofCards = cards.map(({ title, lines, link }) => [title, ...lines, link].join("\n").trim());
  return [text, ...ofCards, unsupported, quote].filter(Boolean).join("\n\n");
}

/** @param {string} id @param {() => Promise<unknown>} reload reads the list again */
export async function openMessage(id, reload) {
  const message = await call("set-aside/open", { id });
  const { row, body } = message;

  async function release() {
    const { conversation } = await call("set-aside/release", { id });
    element.close();
    toast(t("set_aside_released"), " ", conversationLink(`/live/${conversation}`));
    await reload();
  }

  async function remove() {
    const confirmed = await ask(t("set_aside_delete"), {
      text: t(row.conversation ? "set_aside_unlist_text" : "set_aside_delete_text"),
      verb: t("set_aside_delete"),
      danger: true,
      action: () => call("set-aside/delete", { id }),
    });
    if (!confirmed) return;
    element.close();
    await reload();
  }

  const sender = row.name ? `${isolated(row.name)} <${row.address}>` : row.address;
  const text = wholeText(body);
  const ended = row.conversation && conversationLink(`/history/${row.conversation}`);
  const content = h(
    "div",
    "stack",
    facts([
      [t("set_aside_sender"), sender || t("set_aside_unknown")],
      [t("touchpoint"), touchpointName(row)],
      [t("set_aside_written"), dateTime(body.written_at ?? row.received_at)],
      [t("set_aside_reason"), word("set_aside_why", row.reason)],
      [t("history"), ended],
      [t("set_aside_files"), downloads(message)],
    ]),
    text
      ? h("div", { class: "set-aside-text", dir: "auto", tabindex: 0 }, text)
      : row.reason !== "withheld" && h("p", "muted", t("set_aside_no_text")),
    h(
      "div",
      "buttons",
      button(t("set_aside_delete"), remove),
      button(t("set_aside_release"), release, { look: "primary" }),
    ),
  );
  const element = dialog(row.subject || t("set_aside_message"), content, "wide set-aside-message");
  if (ended) ended.addEventListener("click", () => element.close());
}
