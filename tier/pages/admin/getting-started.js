// The checklist that leads from an empty workspace to its first chat and its first e-mail.

import { causeOf } from "../components/bulk-changes.js";
import { NEW } from "../components/item-page.js";
import { h, patch } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { coalesce } from "../lib/net.js";
import { inBrowser } from "../lib/storage.js";
import { t, word } from "../lib/text.js";
import { attempt, button } from "../lib/ui.js";
import { named } from "../shell/labels.js";
import { postponeReload } from "../shell/postponed-reload.js";
import { has } from "../shell/rights.js";
import { call, directory, on, unlessTemporary, url } from "../shell/session.js";
import { mayOpen } from "./navigation.js";

/** @typedef {{name: keyof Api.FirstSteps | "mailbox", section: string, page?: () => string}} Step */

/** The storage key that says that this browser has shown the checklist. Only then does it outlast the first conversation. */
const STARTED = `getting-started-${directory.domain.id}`;

/** The first touchpoint of a channel whose settings are saved. @param {Api.Channel} channel */
const connected = (channel) =>
  directory.touchpoints.find(({ id, deleted }) => !deleted && directory.carriage[id]?.channel === channel);

function chatTestPage() {
  const chat = connected("chat");
  return chat ? `/${chat.id}/test` : `/${NEW}/chat`;
}

/** @type {Step[]} */
const STEPS = [
  { name: "queue", section: "queues", page: () => `/${NEW}` },
  { name: "people", section: "people" },
  { name: "touchpoint", section: "touchpoints", page: () => `/${NEW}` },
  { name: "conversation", section: "touchpoints", page: chatTestPage },
  { name: "mailbox", section: "touchpoints", page: () => `/${NEW}/email` },
];

/** @param {Step} step */
function stepLink({ name, section, page }) {
  const label = word("step", name);
  return mayOpen(section) ? h("a", { href: url(`/admin/${section}${page?.() ?? ""}`) }, label) : label;
}

/** Gives the user a desk in the first queue. */
function joinButton() {
  const [queue] = named(directory.queues);
  if (!queue || !has("people.manage")) return null;
  const [id, name] = queue;
  return button(t("step_join_queue", { name }), async () => {
    // A new desk reloads the page, and the home address would then open that desk instead of the checklist.
    if (!location.pathname.startsWith("/admin")) history.replaceState(null, "", url("/admin"));
    const allowReload = postponeReload();
    const [leftOut] = await call("people/join", { people: [directory.user.id], queues: [id] }).finally(allowReload);
    if (leftOut) throw new Error(causeOf(leftOut.refusal));
  });
}

/** Shows the steps below a heading, while one is left. @param {HTMLElement} heading @param {AbortSignal} signal */
export async function firstSteps(heading, signal) {
  const card = h("section", { class: "card first-steps", "aria-label": t("first_steps") });
  const finished = new AbortController();

  function finish() {
    inBrowser.set(STARTED, null);
    finished.abort();
    card.remove();
  }

  async function show() {
    const done = { ...(await call("first-steps")), mailbox: Boolean(connected("email")) };
    const next = STEPS.find(({ name }) => !done[name]);
    if (!done.conversation) inBrowser.set(STARTED, true);
    if (!next || (done.conversation && !inBrowser.get(STARTED))) return finish();
    const items = STEPS.map((step, at) =>
      h(
        "li",
        { class: done[step.name] ? "done" : null, "aria-current": step === next ? "step" : null },
        h("span", "mark", done[step.name] ? [icon("check"), h("span", "unseen", t("step_done"))] : at + 1),
        step === next ? stepLink(step) : word("step", step.name),
      ),
    );
    const hint = h("p", "muted", word("step_hint", next.name));
    const hide = done.conversation && button(t("first_steps_hide"), finish, { look: "quiet" });
    patch(card, h("ol", {}, items), h("div", "bar", hint, next.name === "people" && joinButton(), hide));
    if (!card.isConnected) heading.after(card);
  }

  await show();
  const refresh = coalesce(() => show().catch(unlessTemporary));
  on(["directory", "ping"], () => attempt(refresh), AbortSignal.any([signal, finished.signal]));
}
