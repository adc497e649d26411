// The snapshot of a signed-in user, who chooses its period and its list of conversations.

import { emit, url } from "../shell/session.js";
import { Feed } from "./snapshot-feed.js";
import { knownZone } from "./state/time-zone.js";

export const BROWSER_ZONE = knownZone(Intl.DateTimeFormat().resolvedOptions().timeZone);

export class StaffFeed extends Feed {
  #tag = 0;

  /** @param {() => void} onchange @param {AbortSignal} signal */
  constructor(onchange, signal) {
    super(url("/api/live/socket"), onchange, ({ type, problem }) => type === "refused" && emit("shut_out", problem));
    signal.addEventListener("abort", () => this.close());
  }

  /** @param {Sparse<Pick<Api.LiveSubscription, "period" | "list">>} parts */
  wish(parts) {
    this.subscribe({ ...parts, type: "wish", tag: ++this.#tag, zone: BROWSER_ZONE });
  }
}
