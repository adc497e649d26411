// The reason for rejecting an offer. Its dialog is no part of the desk's first load.

import { pick } from "../lib/dialog.js";
import { fold } from "../lib/folding.js";
import { choices, t } from "../lib/text.js";
import { command, directory } from "./session.js";

/** @param {Offer} offer */
export async function reject({ id }) {
  const own = directory.domain.settings.reject_reasons;
  const reasons = own.length
    ? own.map((reason) => [reason, reason])
    : choices("reason", ["busy", "wrong-skill", "leaving"]);
  const reason = await pick(t("reject_why"), async (query) =>
    reasons
      .filter(([, label]) => fold(label).includes(fold(query)))
      .map(([value, label]) => ({ value, label, detail: "" })),
  );
  if (reason) await command("Reject", { offer: id, reason });
}
