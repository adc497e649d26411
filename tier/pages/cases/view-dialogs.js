// The dialogs that choose columns, and that save and delete a view.

import { ask } from "../lib/dialog.js";
import { field } from "../lib/form.js";
import { t } from "../lib/text.js";
import { has } from "../shell/rights.js";
import { call } from "../shell/session.js";
import { optionalColumns } from "./columns.js";

/** A saved view has no room for more, beside the subject. */
const COLUMNS_MAX = 19;

/** @typedef {import("./views.js").ListView} ListView */

const mayShare = () => has("reports.share");

/** @param {ListView} view */
export const mayChangeView = ({ group }) => group === "own" || (group === "shared" && mayShare());

/** @param {string[]} chosen @returns {Promise<string[] | undefined>} */
export async function askColumns(chosen) {
  const columns = optionalColumns();
  /** @type {Choice[]} */
  const choices = columns.map(({ name, label }) => [name, label]);
  const values = await ask(t("backlog_columns"), {
    fields: [
      field("backlog_columns_shown", { name: "columns", type: "several", choices, hint: t("backlog_columns_hint") }),
    ],
    values: { columns: chosen.filter((name) => columns.some((column) => column.name === name)) },
    action({ columns }) {
      if (columns.length > COLUMNS_MAX) throw new Error(t("backlog_columns_too_many", { count: COLUMNS_MAX }));
    },
  });
  return values && ["subject", ...values.columns];
}

/**
 * Resolves with the view's id if it was saved.
 * @param {Pick<ListView, "filter" | "order" | "columns">} list @param {ListView} [replaced] without it, the view is new
 */
export async function saveView({ filter, order, columns }, replaced) {
  let savedId = "";
  const sharing = field("backlog_share", { name: "is_shared", type: "checkbox", hint: t("backlog_share_hint") });
  await ask(t(replaced ? "backlog_save_changes" : "backlog_save_as"), {
    text: t("backlog_save_text"),
    fields: [field("name", { required: true }), ...(mayShare() ? [sharing] : [])],
    values: { name: replaced?.name, is_shared: replaced?.group === "shared" },
    async action({ name, is_shared }) {
      const view = { id: replaced?.id, name, is_shared, filter, order, columns };
      savedId = (await call("cases/save-view", { view, original: replaced?.stored })).id;
    },
  });
  return savedId;
}

/** @param {ListView} view */
export const deleteView = ({ id, name, group }) =>
  ask(t("backlog_delete_view"), {
    text: t(group === "shared" ? "backlog_delete_shared_text" : "backlog_delete_own_text", { name }),
    verb: t("delete"),
    danger: true,
    action: () => call("cases/delete-view", { id }),
  });
