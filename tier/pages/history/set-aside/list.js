// The incoming messages that were offered to no agent.

import { h, patch } from "../../lib/dom.js";
import { coalesce } from "../../lib/net.js";
import { dateTime, t, word } from "../../lib/text.js";
import { attempt, button, table } from "../../lib/ui.js";
import { call, url } from "../../shell/session.js";
import { openMessage, touchpointName } from "./message.js";

/** These are failures, and are highlighted. @type {Api.SetAsideReason[]} */
const FAILURES = ["withheld", "unreadable"];
/** @type {Api.SetAsideReason[]} */
const REASONS = ["automatic", "bounce", "blocked", "loop", "reaction", "thanks", ...FAILURES];

/** @param {string} first @param {string} second */
const twoLines = (first, second) =>
  h(
    "div",
    "lines",
    h("div", { class: "clip", dir: "auto" }, first || second),
    first && h("small", { class: "clip", dir: "auto" }, second),
  );

/** @param {Api.SetAsideRow} row */
const reasonTag = ({ reason }) =>
  h("span", FAILURES.includes(reason) ? "tag warm" : "tag", word("set_aside_reason", reason));

/** @param {Api.SetAsideRow[]} rows @param {string} none @param {() => Promise<unknown>} reload */
const list = (rows, none, reload) =>
  table(
    t("set_aside"),
    rows,
    [
      [t("set_aside_sender"), (row) => twoLines(row.name, row.address || t("set_aside_unknown"))],
      [t("set_aside_message"), (row) => twoLines(row.subject, row.preview)],
      [t("set_aside_reason"), reasonTag],
      [t("set_aside_received"), (row) => twoLines(dateTime(row.received_at), touchpointName(row))],
      [t("actions"), (row) => button(t("set_aside_open"), () => openMessage(row.id, reload)), "controls"],
    ],
    none,
  );

/** @param {HTMLElement} element */
export async function showSetAside(element) {
  /** The start of each page after the first. @type {string[]} */
  let pages = [];
  const results = h("div", "stack set-aside");
  const oninput = () => attempt(() => turn([]));
  const sender = h("input", {
    type: "search",
    placeholder: t("set_aside_find"),
    "aria-label": t("set_aside_find"),
    oninput,
  });
  const reasons = h(
    "select",
    { "aria-label": t("set_aside_reason"), oninput },
    h("option", { value: "" }, t("set_aside_all_reasons")),
    REASONS.map((value) => h("option", { value }, word("set_aside_reason", value))),
  );

  /** @param {string[]} wanted @returns {Promise<unknown>} */
  function turn(wanted) {
    pages = wanted;
    return load();
  }

  const load = coalesce(async () => {
    const reason = REASONS.find((one) => one === reasons.value);
    const { rows, next } = await call("set-aside", { reason, sender: sender.value, before: pages.at(-1) });
    const isNarrowed = reason || sender.value || pages.length > 0;
    patch(
      results,
      list(rows, t(isNarrowed ? "no_match" : "set_aside_none"), load),
      h(
        "div",
        { class: "buttons", key: "pages" },
        pages.length > 0 && button(t("previous_page"), () => turn(pages.slice(0, -1))),
        next && button(t("next_page"), () => turn([...pages, next])),
      ),
    );
  });

  element.append(
    h(
      "div",
      "bar heading",
      h("div", "grow", h("h1", {}, t("set_aside")), h("p", "muted", t("set_aside_about"))),
      h("a", { class: "button", href: url("/history") }, t("set_aside_back")),
    ),
    h("div", "set-aside-filters", sender, reasons),
    results,
  );
  await load();
}
