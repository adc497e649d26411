// "Assigned to you" and the inbox, with search, filters, order and selection.

import { callOfferButton, mayCall, openDialPad } from "../../calls/call-offer.js";
import { arrows, h, patch } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { coalesce } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { attempt, button, iconButton } from "../../lib/ui.js";
import { arrivals } from "../../shell/alerts.js";
import { caseFlags, deadlineTag, priorityOf } from "../../shell/case-labels.js";
import { inboxFeed } from "../../shell/inbox-feed.js";
import { avatar, channel, clippedName, priority, routeTags } from "../../shell/labels.js";
import { desk, directory, on, QUIET, unlessTemporary } from "../../shell/session.js";
import { byWait, leftBadge, tagBadges, timeBadge } from "./badges.js";
import { callBadge, numberOf } from "./call-badges.js";
import { deskLoad } from "./desk-load.js";

/** The inbox as last read. `mine` are those of the agent's conversations that match the filters. @type {import("../../shell/inbox-feed.js").InboxPage & {mine: string[], problem: string}} */
export const inbox = { rows: [], next: null, count: 0, mine: [], problem: "" };
/** The filters stay while the agent visits other screens. @type {Json} */
let chosen = {};

const isFiltered = () => Object.values(chosen).some(Boolean);

/** @param {string} look @param {string} label @param {Child} content */
const badge = (look, label, content) =>
  h("b", { class: look, role: "img", "aria-label": label, title: label }, content);

/** E-mails tend to begin alike, so their subject comes first. @param {Summary} one */
function excerpt(one) {
  if (one.channel !== "email" || !one.subject) return one.preview || one.subject || numberOf(one);
  return [h("bdi", "subject", one.subject), one.preview && ` · ${one.preview}`];
}

/** @param {Summary} one */
function describe(one) {
  const { unread, unread_notes: notes } = one;
  return [
    h("span", "selector", avatar(one), icon("check")),
    h(
      "span",
      "about",
      h("span", "bar", h("strong", "clip grow", clippedName(one)), timeBadge(one)),
      h(
        "span",
        "bar",
        h("span", { class: "clip grow muted", dir: "auto" }, excerpt(one)),
        notes > 0 && badge("count notes", t("unread_notes", { count: notes }), icon("edit")),
        unread > 0
          ? badge("count", t("unread", { count: unread }), unread)
          : arrivals.has(one.id) && h("b", "count", t("new_in_inbox")),
      ),
      h(
        "span",
        "tags",
        one.case && [h("span", "tag plain", `#${one.case.number}`), deadlineTag(one.case.deadline)],
        caseFlags(one.case),
        channel(one.channel),
        routeTags(one),
        priority(priorityOf(one)),
        one.stage === "wrapping"
          ? h("span", "tag warm", t("stage.wrapping"))
          : (callBadge(one) ?? leftBadge(one) ?? (one.idle && !one.snoozed_until && h("span", "tag", t("awaiting")))),
        tagBadges(one, 1),
      ),
    ),
  ];
}

/** Rows keep their previous order, and new ones follow. @param {Summary[]} rows @param {Summary[]} former */
function inFormerOrder(rows, former) {
  const places = new Map(former.map(({ id }, at) => [id, at]));
  const place = (/** @type {Summary} */ { id }) => places.get(id) ?? former.length;
  return rows.toSorted((one, other) => place(one) - place(other));
}

/** @param {() => string} selected @param {(id: string) => void} open @param {AbortSignal} signal */
export function lists(selected, open, signal) {
  let offset = 0;
  /** The rows of both lists, as they stand on the screen. @type {Summary[]} */
  let shown = [];
  /** The inbox's rows that need no new content, each with whether it was drawn as new. @type {Map<Summary, boolean>} */
  let drawn = new Map();
  let isPointedAt = false;
  /** @type {ReturnType<typeof import("./filters.js").filterFields> | undefined} */
  let filters;
  /** @type {ReturnType<typeof import("./bulk-bar.js").bulkBar> | undefined} */
  let bulk;
  const search = h("input", {
    type: "search",
    value: chosen.search,
    placeholder: t("search"),
    "aria-label": t("search_contacts"),
    "aria-keyshortcuts": "Alt+K",
  });
  const toggle = iconButton("filter", t("filters"), () => unfold(toggle.ariaExpanded !== "true"));
  const begin = iconButton("edit", t("new_conversation"), async () =>
    (await import("../actions/start-conversation.js")).startConversation(),
  );
  const dialPad = iconButton("phone", t("dial_pad"), () => openDialPad());
  const bar = h("div", "bar", search, toggle, dialPad, begin);
  const both = h("div", "scroll");
  const workload = deskLoad(show, signal);

  /** @param {boolean} isShown */
  async function unfold(isShown) {
    toggle.ariaExpanded = String(isShown);
    if (isShown) {
      const { filterFields } = await import("./filters.js");
      filters ??= filterFields(chosen);
      bar.after(filters.element);
    } else filters?.element.remove();
  }

  /** @param {(selection: import("./selection.js").Selection) => void} change */
  const select = (change) =>
    attempt(async () => {
      const { bulkBar } = await import("./bulk-bar.js");
      bulk ??= bulkBar(() => shown, show);
      bar.before(bulk.element);
      change(bulk.selection);
    });

  /** @param {MouseEvent} event @param {string} id */
  function click({ target, ctrlKey, metaKey, shiftKey }, id) {
    const isOnSelector = target instanceof Element && target.closest(".selector");
    if (isOnSelector || ctrlKey || metaKey || shiftKey) select((selection) => selection.toggle(id, shiftKey));
    else open(id);
  }

  /** @param {KeyboardEvent} event @param {string} id @param {Summary[]} rows of its list */
  function press(event, id, rows) {
    const key = `${event.ctrlKey || event.metaKey ? "Control+" : ""}${event.key.toLowerCase()}`;
    if (event.altKey) return;
    if (key === "enter" || key === " ") open(id);
    else if (key === "x") select((selection) => selection.toggle(id, event.shiftKey));
    else if (key === "Control+a") select((selection) => selection.set(rows));
    else if (key === "escape") bulk?.selection.set([]);
    else return;
    event.preventDefault();
  }

  /** @param {TextKey} name @param {Summary[]} rows @param {number} count @param {string} keys @param {string} none */
  function section(name, rows, count, keys, none) {
    const focused = document.activeElement?.getAttribute("data-item");
    const stop = rows.find(({ id }) => id === focused) ?? rows.find(({ id }) => id === selected()) ?? rows[0];
    const isDrawn = (/** @type {Summary} */ one) => name === "inbox" && drawn.get(one) === arrivals.has(one.id);
    const item = (/** @type {Summary} */ one) =>
      h(
        "div",
        {
          role: "option",
          key: one.id,
          keepsChildren: isDrawn(one),
          class: `item ${one.unread || arrivals.has(one.id) ? "unread" : ""} ${one.snoozed_until ? "snoozed" : ""}`,
          "data-item": one.id,
          "aria-selected": one.id === selected(),
          "aria-checked": bar.hidden ? bulk?.selection.has(one.id) : null,
          tabindex: one === stop ? 0 : -1,
          "aria-keyshortcuts": (one === stop && keys) || null,
          onclick: (event) => click(event, one.id),
          onfocus: () => queueMicrotask(show),
          onkeydown: (event) => press(event, one.id, rows),
        },
        !isDrawn(one) && describe(one),
      );
    return h(
      "section",
      { key: name },
      h("h2", {}, t(name), " ", h("span", "tag", count)),
      name === "assigned_to_you" && workload(),
      rows.length
        ? h("div", { role: "listbox", "aria-label": t(name), onkeydown: arrows }, rows.map(item))
        : h("p", "none", none),
    );
  }

  /** Rows keep their order while the agent points at the list or moves through it. @param {Summary[]} rows */
  function arranged(rows) {
    return isPointedAt || both.contains(document.activeElement) ? inFormerOrder(rows, shown) : rows;
  }

  function show() {
    const work = isFiltered() ? inbox.mine.flatMap((id) => desk.work.filter((one) => one.id === id)) : desk.work;
    const mine = arranged(chosen.order ? work : byWait(work));
    const waiting = arranged(inbox.rows.filter((one) => !desk.work.some(({ id }) => id === one.id)));
    const isElsewhere = QUIET.includes(desk.status) && inbox.mine.length > 0;
    const noMatch = isFiltered() && t("no_match");
    const noWork = isElsewhere ? t("work_elsewhere") : noMatch || (desk.at ? t("no_work") : "");
    shown = [...mine, ...waiting];
    arrivals.delete(selected());
    bulk?.show();
    bar.hidden = Boolean(bulk?.selection.rows.length);
    toggle.classList.toggle("active", isFiltered());
    patch(
      both,
      section("assigned_to_you", mine, isElsewhere ? inbox.mine.length : desk.work.length, "Alt+J", noWork),
      section("inbox", waiting, inbox.count, "Alt+B", inbox.problem || noMatch || t("inbox_empty")),
      h(
        "div",
        "buttons",
        callOfferButton(search.value),
        offset > 0 && button(t("first_page"), () => turn(0)),
        Boolean(inbox.next) && button(t("next_page"), () => turn(inbox.next ?? 0)),
      ),
    );
    drawn = new Map(waiting.map((one) => [one, arrivals.has(one.id)]));
  }

  const load = coalesce(async () => {
    // Only a request brings the agent's work, which a window without the desk lacks.
    const needsRequest = isFiltered() || offset > 0 || QUIET.includes(desk.status);
    const read = needsRequest ? await (await import("./filters.js")).readInbox(chosen, offset) : inboxFeed.latest;
    Object.assign(inbox, { problem: "" }, read);
    if (!signal.aborted) show();
  });
  const refresh = () => attempt(() => load().catch(unlessTemporary));

  /** @param {number} first the position of the page's first row */
  function turn(first) {
    offset = first;
    both.scrollTop = 0;
    chosen = { ...chosen, ...filters?.read(), search: search.value.trim() };
    return refresh();
  }

  function showDirectory() {
    filters?.refresh();
    dialPad.hidden = !mayCall();
    begin.hidden = directory.apps.length === 0;
  }

  /** @param {Event} event */
  function followPointer({ type, target }) {
    isPointedAt = type === "pointermove" && both.contains(/** @type {Node} */ (target));
  }

  showDirectory();
  on(["second", "directory"], () => drawn.clear(), signal);
  on(["directory"], showDirectory, signal);
  on(["inbox", "directory"], refresh, signal);
  on(["desk"], () => (isFiltered() || QUIET.includes(desk.status)) && refresh(), signal);
  on(["desk", "second", "arrivals"], show, signal);
  // A pointer that rests on the list while the agent types does not freeze the order.
  for (const sign of ["pointermove", "keydown"]) addEventListener(sign, followPointer, { signal });
  both.onpointerleave = followPointer;
  attempt(() => unfold(isFiltered()));
  refresh();
  const tools = h("div", { class: "finder", oninput: () => turn(0) }, bar);
  return {
    element: h("section", { class: "lists", tabindex: -1, "aria-label": t("conversations") }, tools, both),
    show,
  };
}
