// The page's copy of the server's snapshot, which a socket keeps.

import { connect } from "../lib/net.js";
import { url } from "../shell/session.js";

/** A snapshot comes every second, and at worst every eight. */
const STALE_MS = 15_000;

/** @type {LiveTableName[]} */
const TABLES = [
  "queues",
  "agents",
  "loads",
  "touchpoints",
  "flows",
  "queue_tallies",
  "agent_tallies",
  "curves",
  "former_curves",
  "conversations",
];

/** @returns {LivePicture} */
function emptyPicture() {
  /** @type {Json} */
  const tables = Object.fromEntries(TABLES.map((name) => [name, new Map()]));
  return { ...tables, outline: { ids: [], count: 0, next: null } };
}

/** @param {LivePicture} picture @param {Api.LiveChanges} changes */
function apply(picture, changes) {
  for (const name of TABLES) {
    /** @type {Map<string, unknown>} */
    const table = picture[name];
    for (const [key, row] of Object.entries(changes[name] ?? {})) {
      if (row) table.set(key, row);
      else table.delete(key);
    }
  }
  picture.status = changes.status;
  picture.outline = changes.outline ?? picture.outline;
  picture.list_problem = changes.list_problem;
}

export class Feed {
  /** It is missing until the first update. @type {LivePicture | undefined} */
  picture;
  /** The tag of the subscription that the snapshot belongs to. */
  answered = 0;
  #wish = { type: "wish", tag: 0, zone: Intl.DateTimeFormat().resolvedOptions().timeZone };
  #heardAt = performance.now();
  #isLost = false;
  #socket;

  /** @param {() => void} onchange @param {AbortSignal} signal */
  constructor(onchange, signal) {
    // Each connection starts with nothing. The old snapshot shows until then.
    let copy = emptyPicture();
    this.#socket = connect(url("/api/live/socket"), {
      open: () => {
        copy = emptyPicture();
        this.#socket.send(this.#wish);
      },
      message: ({ type, tag, changes }) => {
        if (type === "refused") location.reload();
        if (type !== "changes") return;
        apply(copy, changes);
        this.picture = copy;
        this.answered = tag;
        this.#heardAt = performance.now();
        this.#isLost = false;
        onchange();
      },
      lost: () => {
        this.#isLost = true;
        onchange();
      },
    });
    signal.addEventListener("abort", () => this.#socket.close());
  }

  /** @param {Sparse<Pick<Api.LiveSubscription, "period" | "list">>} parts */
  wish(parts) {
    const { type, tag, zone } = this.#wish;
    this.#wish = { ...parts, type, tag: tag + 1, zone };
    this.#socket.send(this.#wish);
  }

  get silenceMs() {
    return performance.now() - this.#heardAt;
  }

  get isStale() {
    return this.#isLost || this.silenceMs > STALE_MS;
  }
}
