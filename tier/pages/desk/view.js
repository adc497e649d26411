// The desk: lists, the open conversation, its contact.

import { h, patch } from "../lib/dom.js";
import { t } from "../lib/text.js";
import { attempt, button, empty } from "../lib/ui.js";
import { inboxFeed } from "../shell/inbox-feed.js";
import { command, desk, on, QUIET, url } from "../shell/session.js";
import { conversationStage } from "./conversation/stage.js";
import { byWait } from "./lists/badges.js";
import { lists } from "./lists/lists.js";

/** Once it is loaded, its request leaves before the desk is drawn again. @type {typeof import("../cases/take.js") | undefined} */
let taking;

async function takeNext(isQuiet = false) {
  taking ??= await import("../cases/take.js");
  await taking.takeNext(isQuiet);
}

/** @type {View} */
export function view(element, [first = ""], signal) {
  let selected = "";
  /** @type {Set<string>} */
  let known = new Set();
  const { element: stage, show, enter } = conversationStage({ back: () => open(""), next, onshow }, signal);
  const idle = h("div", "idle");
  const side = lists(() => selected, open, signal);

  /** @param {string} id */
  function onshow(id) {
    selected = id;
    history.replaceState(null, "", url(id ? `/desk/${id}` : "/desk"));
    element.classList.toggle("reading", Boolean(id));
    side.show();
  }

  /** @param {string} id */
  function open(id, takesFocus = true) {
    show(id, idle);
    if (takesFocus) (id ? stage : side.element).focus();
  }

  /** Work at the desk goes before the next waiting case, unless it awaits its customer. */
  function next(wantsCase = false) {
    const [other] = byWait(desk.work).filter(({ id, snoozed_until }) => id !== selected && !snoozed_until);
    if (wantsCase && !other?.waits_since) attempt(() => takeNext(true));
    open(other?.id ?? "");
  }

  /** A case that was just taken opens without building the lists again. @param {Event} event */
  function openTaken(event) {
    const { detail: id } = /** @type {CustomEvent<string>} */ (event);
    event.preventDefault();
    // The socket may have brought it before the answer to the request.
    if (id === selected) enter();
    else open(id);
  }

  function follow() {
    const fresh = desk.work.find(({ id, snoozed_until }) => !known.has(id) && !snoozed_until);
    known = new Set(desk.work.map(({ id }) => id));
    // Not on a phone, where the conversation would replace the lists.
    if (fresh && !selected && stage.checkVisibility()) open(fresh.id, false);
    const away = desk.status === "here" && desk.presence !== "available";
    const take = Boolean(inboxFeed.latest?.count) && button(t("take_next_case"), () => takeNext(), { keys: "Alt+N" });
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
            take,
          )
        : empty("chat", t("ready"), h("p", {}, t("ready_text")), take),
    );
  }

  addEventListener("casetaken", openTaken, { signal });
  on(["desk", "inbox"], follow, signal);
  element.append(h("h1", "unseen", t("desk")), side.element, stage);
  open(first, Boolean(first));
  follow();
}
