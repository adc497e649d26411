// Marking a case as spam, and deleting it.

import "./load-assets.js";
import { ask } from "../../lib/dialog.js";
import { t } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";

/** Resolves like `ask`. @param {"spam" | "deleted"} removal @param {number} count @param {() => unknown} action */
export const askToRemove = (removal, count, action) =>
  ask(t(`case_remove.${removal}`, { count }), {
    text: t(`case_remove_text.${removal}`),
    verb: t(removal === "spam" ? "case_mark_spam" : "delete"),
    danger: true,
    action,
  });

/** @param {"spam" | "deleted"} removal @param {import("./menu-items.js").Context} context */
export async function removeCase(removal, { update, onremove }) {
  if (!(await askToRemove(removal, 1, () => update({ removal })))) return;
  toast(t(`case_removed.${removal}`));
  onremove();
}
