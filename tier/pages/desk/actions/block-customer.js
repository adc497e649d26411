// Blocking a customer.

import "../load-styles.js";
import { ask } from "../../lib/dialog.js";
import { field } from "../../lib/form.js";
import { choices, isolated, t } from "../../lib/text.js";
import { nameOf } from "../../shell/labels.js";
import { call } from "../../shell/session.js";

/** 0 lasts until a supervisor lifts it. */
const DAYS = ["1", "7", "30", "0"];

/** @param {Summary} one */
export const block = (one) =>
  ask(t("block_customer"), {
    text: t("block_text", { name: isolated(nameOf(one)) }),
    fields: [field("block_for", { type: "select", choices: choices("block_days", DAYS) })],
    verb: t("block_and_end"),
    danger: true,
    action: ({ block_for }) => call("conversations/block", { conversation: one.id, days: Number(block_for) }),
  });
