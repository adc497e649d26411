// A callback is an offer until its customer answers, so one that fails never reaches the agent's list.

import "./load-styles.js";
import { isolated, t } from "../lib/text.js";
import { toast } from "../lib/ui.js";
import { nameOf } from "../shell/labels.js";
import { desk, line, on } from "../shell/session.js";
import { followed } from "./call-tracker.js";

/** The list is updated slightly after an offer ends, because routing events arrive with a delay. */
const LAG_MS = 3000;

/** The callbacks whose customers' phones ring. @type {Summary[]} */
let dialled = [];

/** @param {Summary} one */
function tellIfUnreached(one) {
  if (!followed.has(one.id)) toast(t("callback_unreached", { name: isolated(nameOf(one)) }));
}

function followOffers() {
  if (line.lost) return;
  const offered = desk.offers.flatMap(({ is_callback, summary }) => (is_callback && summary) || []);
  for (const one of dialled) if (!offered.some(({ id }) => id === one.id)) setTimeout(tellIfUnreached, LAG_MS, one);
  dialled = offered.filter(
    ({ id, call }) => call?.state === "ringing_customer" || dialled.some((one) => one.id === id),
  );
}

on(["desk"], followOffers);
