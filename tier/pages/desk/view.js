// The desk: lists, the open conversation, its contact.

import { h, patch } from "../lib/dom.js";
import { t } from "../lib/text.js";
import { button, empty } from "../lib/ui.js";
import { inboxFeed } from "../shell/inbox-feed.js";
import { command, desk, on, QUIET, url } from "../shell/session.js";
import { conversationPanel } from "./conversation/panel.js";
import { byWait } from "./lists/badges.js";
import { lists } from "./lists/lists.js";

const takeNext = async () => (await import("../cases/take.js")).takeNext();

/** @type {View} */
export function view(element, [first = ""], signal) {
  let selected = "";
  let closing = new AbortController();
  /** @type {Set<string>} */
  let known = new Set();
  const stage = h("div", { class: "stage", tabindex: -1 });
  const idle = h("div", "idle");
  const side = lists(() => selected, open, signal);

  /** @param {string} id */
  function open(id, takesFocus = true) {
    closing.abort();
    closing = new AbortController();
    selected = id;
    history.replaceState(null, "", url(id ? `/desk/${id}` : "/desk"));
    element.classList.toggle("reading", Boolean(id));
    stage.replaceChildren(id ? conversationPanel(id, { back: () => open(""), next }, closing.signal) : idle);
    side.show();
    if (takesFocus) (id ? stage : side.element).focus();
  }

  function next() {
    const others = byWait(desk.work).filter(({ id, snoozed_until }) => id !== selected && !snoozed_until);
    open(others[0]?.id ?? "");
  }

  function follow() {
    const fresh = desk.work.find(({ id, snoozed_until }) => !known.has(id) && !snoozed_until);
    known = new Set(desk.work.map(({ id }) => id));
    // Not on a phone, where the conversation would replace the lists.
    if (fresh && !selected && stage.checkVisibility()) open(fresh.id, false);
    const away = desk.status === "here" && desk.presence !== "available";
    const take =
      Boolean(inboxFeed.latest?.count || inboxFeed.latest?.voicemails) &&
      button(t("take_next_case"), takeNext, { keys: "Alt+N" });
    idle.hidden = QUIET.includes(desk.status);
    patch(
      idle,
      away
        ? empty(
            "history",
            t("not_available"),
            button(t("become_available"), () => command("SetPresence", { intent: { available: {} } }), {
              look: "primary",
            }),
          )
        : empty("chat", t("ready"), h("p", {}, t("ready_text")), take),
    );
  }

  signal.addEventListener("abort", () => closing.abort());
  on(["desk", "inbox"], follow, signal);
  element.append(h("h1", "unseen", t("desk")), side.element, stage);
  open(first, Boolean(first));
  follow();
}
