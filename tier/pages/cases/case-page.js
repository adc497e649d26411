// One case under a link that stays valid: its whole thread, its facts and its actions.

import "../desk/case/load-assets.js";
import { openMenu } from "../desk/actions/menu.js";
import { caseFacts } from "../desk/case/facts.js";
import { caseMenuItems } from "../desk/case/menu-items.js";
import { askHold } from "../desk/case/pause.js";
import { caseSections, isChangeable } from "../desk/case/side-panel.js";
import { caseThread } from "../desk/case/thread.js";
import { ask } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { coalesce, Problem } from "../lib/net.js";
import { t } from "../lib/text.js";
import { attempt, button, empty, iconButton } from "../lib/ui.js";
import { caseStateTag, caseUrl, deadlineTag } from "../shell/case-labels.js";
import { nameOf, priority } from "../shell/labels.js";
import { call, directory, navigate, on, unlessTemporary, url } from "../shell/session.js";
import { takeCase } from "./take.js";

/** A new conversation in another thread sends no signal to this page. */
const REFRESH_MS = 30_000;

/** @param {Api.CaseDetail} detail */
function heading(detail) {
  const running = detail.deadlines.filter(({ due_at }) => due_at);
  const next = running.find(({ due_at }) => due_at === detail.due_at);
  return h(
    "div",
    "about",
    h("h1", "clip", `#${detail.number} `, h("bdi", {}, detail.subject || nameOf(detail.latest))),
    h("div", "tags", caseStateTag(detail.state), deadlineTag(next), priority(detail.priority)),
  );
}

/** Nothing while a colleague is working on the case. @param {Api.CaseDetail} detail */
function takeButton(detail) {
  const { owner, latest } = detail;
  if (!directory.agent || (latest.owner && latest.owner !== directory.agent)) return null;
  if (latest.call && latest.ended_at && directory.lines.length > 0) {
    const callee = { contact: latest.root, continues: latest.id };
    const callBack = async () => (await import("../calls/dial.js")).callCustomer(callee);
    return button(t("return_call"), callBack, { icon: "phone", look: "primary", keys: "Alt+M" });
  }
  const label = t(owner === directory.agent ? "reply" : "case_take");
  return button(label, () => takeCase(detail.id), { icon: "reply", look: "primary", keys: "Alt+M" });
}

/** @param {HTMLElement} element @param {number | string} number @param {AbortSignal} signal */
export async function casePage(element, number, signal) {
  /** @type {Api.CaseDetail} */
  let detail;
  const read = () => call("cases/get", { number: Number(number) });
  const reload = coalesce(async () => show(await read()));
  /** @type {import("../desk/case/menu-items.js").Context} */
  const context = { reload, flushed: async () => {}, hold: () => update({ state: "on_hold" }) };
  const thread = caseThread(context, signal);
  const [title, actions] = [h("div", "title"), h("div", "actions")];
  const aside = h("section", { class: "contact", "aria-label": t("case_details"), tabindex: 0 });
  const scroller = h(
    "div",
    { class: "thread", tabindex: 0, role: "group", "aria-label": t("messages") },
    h("div", "content", thread.element),
  );
  const toggle = button(t("case_details"), toggleAside, { icon: "template", look: "icon card-toggle" });
  const back = iconButton("back", t("back"), () => navigate(url("/cases")));
  const page = h(
    "div",
    "reader case-page",
    h("div", "middle", h("div", "head", back, title, actions, toggle), h("h2", "unseen", t("case")), scroller),
    aside,
  );

  function toggleAside() {
    toggle.ariaExpanded = String(page.classList.toggle("with-card"));
  }

  /** @param {Partial<Api.CaseUpdate>} changes */
  async function update(changes) {
    try {
      await call("cases/update", { id: detail.id, update: { last_text: detail.latest.last_text, ...changes } });
    } finally {
      await reload();
    }
  }

  async function hold() {
    const { last_text } = detail.latest;
    const until = await askHold();
    if (until !== undefined) await update({ state: "on_hold", until, last_text });
  }

  const close = () =>
    ask(t("case_close"), {
      text: t("case_close_text"),
      verb: t("case_close"),
      danger: true,
      action: () => update({ state: "closed" }),
    });

  function showMore() {
    const note = async () => (await import("../history/conversation.js")).addNote(detail.conversation);
    openMenu(actions.firstElementChild ?? actions, [
      { label: t("add_note"), icon: "edit", act: note },
      detail.state !== "open" && { label: t("case_reopen"), icon: "history", act: () => update({ state: "open" }) },
      ...caseMenuItems(async () => detail, context),
      { label: t("case_close"), icon: "close", act: close },
    ]);
  }

  function actionButtons() {
    const more = button(t("more_actions"), showMore, { icon: "more", look: "icon more", keys: "Alt+X" });
    more.ariaHasPopup = "menu";
    /** @param {Api.CaseState} state @param {TextKey} label @param {import("../lib/icons.js").Icon} icon @param {string} keys */
    const stateButton = (state, label, icon, keys) =>
      detail.state !== state && button(t(label), () => update({ state }), { icon, look: "shrinks", keys });
    return [
      more,
      button(t("set_on_hold"), hold, { icon: "pause", look: "shrinks", keys: "Alt+L" }),
      stateButton("pending", "set_pending", "pending", "Alt+S"),
      stateButton("solved", "solve", "check", "Alt+W"),
      takeButton(detail),
    ];
  }

  /** @param {Api.CaseDetail} current */
  function show(current) {
    if (signal.aborted) return;
    detail = current;
    // The number of a merged case leads to the case that has its conversations.
    if (detail.number !== Number(number)) history.replaceState(null, "", caseUrl(detail.number));
    patch(title, heading(detail));
    patch(actions, isChangeable(detail) && actionButtons());
    patch(aside, caseFacts(detail, update), caseSections(detail, context));
    thread.show(detail);
  }

  const first = /^\d{1,15}$/.test(`${number}`) ? await read().catch(unlessUnknown) : undefined;
  if (!first) {
    const all = h("a", { href: url("/cases") }, t("cases"));
    return element.append(h("h1", "unseen", t("case")), empty("inbox", t("case_unknown", { number }), all));
  }
  if (signal.aborted) return;
  element.className = "stage";
  element.append(page);
  show(first);
  const timer = setInterval(() => document.hidden || attempt(() => reload().catch(unlessTemporary)), REFRESH_MS);
  signal.addEventListener("abort", () => clearInterval(timer));
  on(["second"], () => patch(title, heading(detail)), signal);
}

/** @param {unknown} error @returns {undefined} */
function unlessUnknown(error) {
  if (Problem.of(error).reason !== "UNKNOWN") throw error;
}
