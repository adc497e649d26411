// The daily limits of touchpoints, bots, connections and the domain, with today's use.

import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { dateTime, number, t, word } from "../../lib/text.js";
import { button, table } from "../../lib/ui.js";
import { call } from "../../shell/session.js";

const LIMIT_MAX = 1_000_000_000;
/** From this part of its total on, a limit is marked. */
const NEARLY_REACHED = 0.8;
/** The kinds that are not counted by customer. */
const TOTAL_ONLY = [
  "call_minutes",
  "embeddings",
  "requests",
  "look_ups",
  "drafts",
  "tone_changes",
  "summaries",
  "translations",
  "passage_embeddings",
  "spoken_characters",
  "transcription_minutes",
];

/** @typedef {Api.DailyLimitEntry} Entry */
/** @typedef {keyof Api.DailyLimit} Scope */

/** @param {Entry} entry @param {Scope} scope */
const inForce = (entry, scope) => entry.limit[scope] ?? entry.default[scope];

/** @param {number | null | undefined} limit */
const shown = (limit) => (limit ? number(limit) : t("daily_limit_none"));

/** @param {Entry} entry */
function usedToday(entry) {
  const total = inForce(entry, "total");
  if (!total && !inForce(entry, "per_customer")) return "–";
  const used = number(entry.used);
  if (entry.is_reached) return h("span", "tag bad", t("daily_limit_reached", { used }));
  if (total && entry.used >= NEARLY_REACHED * total) return h("span", "tag warm", t("daily_limit_near", { used }));
  return used;
}

/** @param {Entry} entry */
function edit(entry) {
  const { id, name, kind } = entry;
  /** @type {Scope[]} */
  const scopes = TOTAL_ONLY.includes(kind) ? ["total"] : ["total", "per_customer"];
  return ask(`${name}: ${word("daily_limit_kind", kind)}`, {
    text: word("daily_limit_effect", kind),
    values: entry.limit,
    fields: scopes.map((scope) => ({
      name: scope,
      label: word("daily_limit_scope", scope),
      type: "number",
      min: 1,
      max: LIMIT_MAX,
      hint: t("daily_limit_default", { limit: shown(entry.default[scope]) }),
    })),
    action: (limit) => call("daily-limits/save", { id, kind, limit, original: { limit: entry.limit } }),
  });
}

/** @param {HTMLElement} element */
export async function dailyLimits(element) {
  const content = h("div", "stack");

  async function load() {
    const rows = (await call("daily-limits")).map((entry) => ({ id: `${entry.id} ${entry.kind}`, entry }));
    const midnight = new Date().setUTCHours(24, 0, 0, 0);
    patch(
      content,
      table(t("daily-limits"), rows, [
        [t("name"), ({ entry }) => entry.name],
        [t("daily_limit_counts"), ({ entry }) => word("daily_limit_kind", entry.kind)],
        [t("daily_limit_used"), ({ entry }) => usedToday(entry)],
        [t("daily_limit_scope.total"), ({ entry }) => shown(inForce(entry, "total"))],
        [t("daily_limit_scope.per_customer"), ({ entry }) => shown(inForce(entry, "per_customer"))],
        [t("actions"), ({ entry }) => button(t("edit"), () => edit(entry).then(load)), "controls"],
      ]),
      h("p", "muted", t("daily_limit_reset", { time: dateTime(midnight) })),
    );
  }

  await load();
  element.append(content);
}
