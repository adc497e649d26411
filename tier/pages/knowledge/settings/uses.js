// The kinds of assistance: where each is offered, its daily limit, and today's use.

import { searchable } from "../../components/searchable-choices.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { number, t, word } from "../../lib/text.js";
import { button, table } from "../../lib/ui.js";
import { named } from "../../shell/labels.js";
import { directory } from "../../shell/session.js";
import { saveSettings } from "./requests.js";

/** @typedef {import("./requests.js").OnSaved} OnSaved */

/** @type {Api.AssistanceUse[]} */
const USES = ["suggestions", "bot_answers", "draft", "tone", "summary", "translation"];
const NAMED_QUEUES_MAX = 3;

/** @param {Api.ModelOverview} overview @param {Api.AssistanceUse} use @returns {Api.AssistanceUseSettings} */
const settingsOf = (overview, use) => overview.settings.uses[use] ?? { is_on: true, off_in_queues: [] };

/** Without a model nothing is counted. @param {Api.ModelOverview} overview @param {Api.AssistanceUse} use */
const limitOf = (overview, use) => (overview.settings.language_model ? overview.daily_limits[use] : undefined);

/** @param {Api.ModelOverview} overview @param {Api.AssistanceUse} use */
function state(overview, use) {
  const { is_on, off_in_queues } = settingsOf(overview, use);
  if (!is_on) return h("span", "tag", t("model_use_off"));
  if (use !== "suggestions" && !overview.settings.language_model) return h("span", "muted", t("model_use_needs_model"));
  const names = new Map(named(directory.queues));
  const queues = off_in_queues.map((id) => names.get(id) ?? id);
  const exceptions =
    queues.length > NAMED_QUEUES_MAX
      ? t("model_use_except_many", { queues: number(queues.length) })
      : t("model_use_except", { queues: queues.join(", ") });
  return [h("span", "tag good", t("model_use_on")), queues.length > 0 && ` ${exceptions}`];
}

/** @param {Api.DailyLimitEntry | undefined} entry */
function usedToday(entry) {
  if (!entry) return "–";
  const text = t("model_used_of", {
    used: number(entry.used),
    limit: number(entry.limit.total ?? entry.default.total ?? 0),
  });
  return [text, " ", entry.is_reached && h("span", "tag bad", t("model_limit_reached"))];
}

/** @param {Api.ModelOverview} overview @param {Api.AssistanceUse} use @param {OnSaved} onSaved */
function edit(overview, use, onSaved) {
  const entry = limitOf(overview, use);
  /** @type {Field[]} */
  const fields = [
    { name: "is_on", label: t("model_use_is_on"), type: "checkbox" },
    {
      name: "off_in_queues",
      label: t("model_use_off_in"),
      type: "several",
      choices: named(directory.queues),
      // A bot answers before the conversation has a queue.
      when: ({ is_on }) => is_on && use !== "bot_answers",
    },
    {
      name: "limit",
      label: t("model_daily_limit"),
      hint: t("model_daily_limit_hint", { limit: number(entry?.default.total ?? 0) }),
      type: "number",
      min: 1,
      when: ({ is_on }) => is_on && Boolean(entry),
    },
  ];
  ask(word("model_use_name", use), {
    fields: fields.map(searchable),
    values: { ...settingsOf(overview, use), limit: entry?.limit.total },
    async action({ is_on, off_in_queues, limit }) {
      const uses = { ...overview.settings.uses, [use]: { is_on, off_in_queues } };
      const daily_limits = entry && limit !== entry.limit.total ? { [use]: limit } : {};
      onSaved(await saveSettings(overview, { uses }, { daily_limits }));
    },
  });
}

/** @param {Api.ModelOverview} overview @param {OnSaved} onSaved */
export const usesTable = (overview, onSaved) =>
  table(
    t("model_uses"),
    USES.map((id) => ({ id })),
    [
      [t("name"), ({ id }) => word("model_use_name", id)],
      [t("model_use_state"), ({ id }) => state(overview, id)],
      [t("model_used_today"), ({ id }) => usedToday(limitOf(overview, id))],
      [t("actions"), ({ id }) => button(t("edit"), () => edit(overview, id, onSaved)), "controls"],
    ],
  );
