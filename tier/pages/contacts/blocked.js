// The blocked contacts, for supervisors.

import { h, patch } from "../lib/dom.js";
import { dateTime, t } from "../lib/text.js";
import { button, table, toast } from "../lib/ui.js";
import { nameOf } from "../shell/labels.js";
import { call, url } from "../shell/session.js";

/** @param {HTMLElement} element */
export async function showBlocked(element) {
  const rows = (await call("contacts/blocked")).map((block) => ({ ...block, id: block.contact }));

  /** @param {(typeof rows)[number]} row */
  async function unblock(row) {
    await call("contacts/unblock", { id: row.id });
    toast(t("unblocked_name", { name: nameOf(row) }));
    await showBlocked(element);
  }

  patch(
    element,
    table(
      t("blocked_contacts"),
      rows,
      [
        [t("name"), (row) => h("a", { href: url(`/contacts/${row.id}`) }, nameOf(row))],
        [t("blocker"), (row) => row.by],
        [t("date"), (row) => dateTime(row.at)],
        [t("until"), (row) => (row.until ? dateTime(row.until) : t("no_end"))],
        [t("actions"), (row) => button(t("unblock"), () => unblock(row)), "controls"],
      ],
      t("nobody_blocked"),
    ),
  );
}
