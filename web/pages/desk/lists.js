// "Assigned to you" and the inbox, with search, filters and order.

import { arrows, h, patch } from "../lib/dom.js";
import { field, fields } from "../lib/form.js";
import { coalesce } from "../lib/net.js";
import { choices, span, t } from "../lib/text.js";
import { attempt, button, iconButton } from "../lib/ui.js";
import {
  anyCurrent,
  anyOf,
  avatar,
  CHANNELS,
  channel,
  clippedName,
  named,
  period,
  priority,
  routeTags,
} from "../shell/labels.js";
import { call, desk, directory, now, on, unlessPassing } from "../shell/session.js";

/** The inbox as last read. @type {Page & {count: number, mine: string[], queues: string[]}} */
export let inbox = { rows: [], next: null, count: 0, mine: [], queues: [] };
/** The filters stay while the agent visits other screens. @type {Json} */
let chosen = {};

/** @param {Summary} one */
function describe(one) {
  return [
    avatar(one),
    h(
      "span",
      "about",
      h("span", "bar", h("strong", "clip grow", clippedName(one)), h("small", {}, span(now() - one.started_at))),
      h(
        "span",
        "bar",
        h("span", { class: "clip grow muted", dir: "auto" }, one.preview || one.subject),
        one.unread > 0 &&
          h("b", { class: "count", role: "img", "aria-label": t("unread", { count: one.unread }) }, one.unread),
      ),
      h(
        "span",
        "tags",
        channel(one.channel),
        routeTags(one),
        priority(one.priority),
        one.stage === "wrapping"
          ? h("span", "tag warm", t("stage.wrapping"))
          : one.idle && h("span", "tag", t("awaiting")),
      ),
    ),
  ];
}

/** @param {() => string} selected @param {(id: string) => void} open @param {AbortSignal} signal */
export function lists(selected, open, signal) {
  /** @type {Page["next"]} */
  let after = null;
  const search = h("input", {
    type: "search",
    value: chosen.search,
    placeholder: t("search"),
    "aria-label": t("search_contacts"),
    "aria-keyshortcuts": "Alt+K",
  });
  const filters = fields(
    [
      field("channel", anyOf(choices("channel", CHANNELS))),
      field(
        "touchpoint",
        anyCurrent(() => named(directory.touchpoints)),
      ),
      field(
        "queue",
        anyCurrent(() => named(directory.queues)),
      ),
      field("order", { type: "select", choices: choices("order", ["", "newest"]) }),
      field("from", { type: "date" }),
      field("until", { type: "date" }),
    ],
    chosen,
  );
  const isFiltered = () => Object.values(chosen).some(Boolean);
  const toggle = iconButton("filter", t("filters"), () => unfold(Boolean(filters.element.hidden)));
  const begin = iconButton("edit", t("new_conversation"), async () => (await import("./outbound.js")).reachOut());
  const both = h("div", "scroll");

  /** @param {boolean} shown */
  function unfold(shown) {
    filters.element.hidden = !shown;
    toggle.ariaExpanded = String(shown);
  }

  /** @param {TextKey} name @param {Summary[]} rows @param {number} count @param {string} keys @param {TextKey} none */
  function section(name, rows, count, keys, none) {
    const focused = document.activeElement?.getAttribute("data-item");
    const stop = rows.find(({ id }) => id === focused) ?? rows.find(({ id }) => id === selected()) ?? rows[0];
    const item = (/** @type {Summary} */ one) =>
      h(
        "div",
        {
          role: "option",
          key: one.id,
          class: one.unread ? "item unread" : "item",
          "data-item": one.id,
          "aria-selected": one.id === selected(),
          tabindex: one === stop ? 0 : -1,
          "aria-keyshortcuts": (one === stop && keys) || null,
          onclick: () => open(one.id),
          onfocus: () => queueMicrotask(show),
          onkeydown(event) {
            if (event.key !== "Enter" && event.key !== " ") return;
            event.preventDefault();
            open(one.id);
          },
        },
        describe(one),
      );
    return h(
      "section",
      { key: name },
      h("h2", {}, t(name), " ", h("span", "tag", count)),
      rows.length
        ? h("div", { role: "listbox", "aria-label": t(name), onkeydown: arrows }, rows.map(item))
        : h("p", "none", t(isFiltered() ? "no_match" : none)),
    );
  }

  function show() {
    const mine = isFiltered() ? inbox.mine.flatMap((id) => desk.work.filter((one) => one.id === id)) : desk.work;
    toggle.classList.toggle("active", isFiltered());
    patch(
      both,
      section("assigned_to_you", mine, desk.work.length, "Alt+J", "no_work"),
      section("inbox", inbox.rows, inbox.count, "Alt+B", "inbox_empty"),
      h(
        "div",
        "buttons",
        after && button(t("first_page"), () => turn(null)),
        inbox.next && button(t("next_page"), () => turn(inbox.next)),
      ),
    );
  }

  const load = coalesce(async () => {
    inbox = await call("conversations/inbox", {
      filter: { ...chosen, ...period(chosen), newest_first: chosen.order === "newest", after },
    });
    show();
  });
  const refresh = () => attempt(() => load().catch(unlessPassing));

  /** @param {Page["next"]} position */
  function turn(position) {
    after = position;
    chosen = { ...filters.read(), search: search.value.trim() };
    return refresh();
  }

  function showDirectory() {
    filters.refresh();
    begin.hidden = directory.apps.length === 0;
  }

  showDirectory();
  on(["directory"], showDirectory, signal);
  on(["inbox", "directory"], refresh, signal);
  on(["desk"], () => isFiltered() && refresh(), signal);
  on(["desk", "second"], show, signal);
  unfold(isFiltered());
  refresh();
  const tools = h(
    "div",
    { class: "finder", oninput: () => turn(null) },
    h("div", "bar", search, toggle, begin),
    filters.element,
  );
  return {
    element: h("section", { class: "lists", tabindex: -1, "aria-label": t("conversations") }, tools, both),
    show,
  };
}
