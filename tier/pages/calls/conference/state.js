// The call with guests that the user is on. The socket says when it has changed.

import { coalesce } from "../../lib/net.js";
import { attempt } from "../../lib/ui.js";
import { hasAny } from "../../shell/rights.js";
import { call, desk, emit, line, on, unlessTemporary } from "../../shell/session.js";

/** A signal can be lost, and a guest gets none when the call changes its owner. */
const REFRESH_MS = 5000;

/** @type {{conference: Api.Conference | null}} */
export const current = { conference: null };

export const liveGuests = () => current.conference?.guests.filter(({ outcome }) => !outcome) ?? [];

const refresh = coalesce(() =>
  attempt(async () => {
    if (!hasAny("desk.use", "calls.monitor")) return;
    const latest = await call("conferences/own").catch(unlessTemporary);
    if (latest !== undefined) current.conference = latest;
    emit("calls");
  }),
);

let wasOffline = false;
let ownCalls = "";

/** A call may bring its guests along when it is transferred to this desk. */
function followDesk() {
  wasOffline ||= line.lost;
  const former = ownCalls;
  const calls = desk.work.filter(({ call }) => call?.has_audio && !call.outcome);
  ownCalls = calls.map(({ id }) => id).join();
  if (ownCalls !== former && (ownCalls || current.conference)) refresh();
}

function catchUp() {
  if (wasOffline) refresh();
  wasOffline = false;
}

on(["conference"], refresh);
on(["desk"], followDesk);
on(["directory"], catchUp);
setInterval(() => liveGuests().length > 0 && refresh(), REFRESH_MS);
refresh();
