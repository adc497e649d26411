// The time that the agent has spent in a status with an expected length.

import { h } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { ownStatus } from "./rights.js";
import { call, desk, now, on } from "./session.js";

const MINUTE_MS = 60_000;

/** Its start is unknown if it began before this window had the desk. @type {{presence: string, since?: number | null, isAsked?: boolean}} */
let current = { presence: "" };

function followPresence() {
  if (desk.presence !== current.presence) current = { presence: desk.presence, since: current.presence ? now() : null };
}

/** The timer stays hidden if this fails. @param {typeof current} status */
async function askForStart(status) {
  status.isAsked = true;
  status.since = (await call("me/load").catch(() => undefined))?.status_since;
}

/** The frame draws it again each second. */
export function statusTimer() {
  const expected = ownStatus(current.presence)?.expected_minutes;
  if (!expected) return null;
  if (!current.since && !current.isAsked) askForStart(current);
  if (!current.since) return null;
  const spentMs = Math.max(0, now() - current.since);
  const isOver = spentMs > expected * MINUTE_MS;
  const title = t(isOver ? "status_time_over" : "status_time");
  return h(
    "span",
    { key: "timer", class: `tag status-timer ${isOver ? "warm" : ""}`, role: "timer", title, "aria-label": title },
    isOver && icon("flag"),
    t("status_time_spent", { spent: Math.floor(spentMs / MINUTE_MS), expected }),
  );
}

on(["desk"], followPresence);
