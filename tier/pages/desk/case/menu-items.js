// The actions on a case in its menu, whoever has it. Their dialogs load when they are chosen.

import "./load-assets.js";
import { t } from "../../lib/text.js";
import { has } from "../../shell/rights.js";
import { directory } from "../../shell/session.js";
import { usesEmailEditor } from "../email/reply-headers.js";

/**
 * What an action needs from the screen that shows the case.
 * @typedef {object} Context
 * @property {() => Promise<void>} reload
 * @property {() => void} onremove
 * @property {() => Promise<void>} flushed resolves when the user's messages have left
 * @property {() => Promise<unknown>} hold puts the case on hold without a time
 * @property {(changes: Sparse<Api.CaseUpdate>) => Promise<void>} update
 */

export const mailboxes = () => directory.touchpoints.filter(({ id, deleted }) => !deleted && usesEmailEditor(id));

/**
 * @param {() => Promise<Api.CaseDetail>} read @param {Context} context @param {boolean} mayRemove
 * @returns {Parameters<typeof import("../actions/menu.js").openMenu>[1]}
 */
export function caseMenuItems(read, context, mayRemove) {
  const edit = async () => (await import("./edit.js")).editCase(await read(), context);
  const ask = async () => (await import("./side-conversation.js")).askThirdParty(await read(), context);
  const merge = async () => (await import("./relations.js")).mergeCase(await read(), context);
  const link = async () => (await import("./relations.js")).linkCase(await read(), context);
  /** @param {"spam" | "deleted"} removal */
  const remove = (removal) => async () => (await import("./removal.js")).removeCase(removal, context);
  return [
    { label: t("edit_case"), icon: "edit", act: edit },
    mailboxes().length > 0 && { label: t("ask_third_party"), icon: "email", act: ask },
    { label: t("merge_case"), icon: "merge", act: merge },
    { label: t("link_case"), icon: "link", act: link },
    mayRemove && { label: t("case_mark_spam"), icon: "block", act: remove("spam") },
    mayRemove && has("conversations.manage") && { label: t("case_delete"), icon: "bin", act: remove("deleted") },
  ];
}
