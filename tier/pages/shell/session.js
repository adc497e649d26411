// The window's state, its socket and its calls.

import { pageData } from "../lib/dom.js";
import { connect, Problem, post, randomId } from "../lib/net.js";
import { inTab } from "../lib/storage.js";
import { applyInboxUpdate, inboxFeed } from "./inbox-feed.js";
import { reloadAfterWork } from "./postponed-reload.js";
import { fetchSharedDirectory } from "./shared-directory.js";
import { checkStore } from "./store-outage.js";

/** @type {Directory} */
export const directory = pageData;

// Before any wait, which would count as a difference between the clocks.
let skew = directory.now - Date.now();

Object.assign(directory, await fetchSharedDirectory(directory.shared, directory.domain.id));

/** An agent who only looks up their shifts, perhaps from home, must not be offered conversations. */
const opensNoDesk = location.pathname === "/schedule" && Boolean(directory.agent) && !inTab.get("claimed_desk");

/** @type {DeskState} */
export const desk = {
  status: opensNoDesk ? "unopened" : "connecting",
  epoch: 0,
  presence: "",
  offers: [],
  work: [],
  at: 0,
};

export const mentions = { unseen: 0 };

/** The number of quality reviews and appeals that wait for the user. */
export const waitingReviews = { count: 0 };

export const line = { lost: false };

/** A desk in these states waits for its user. */
export const QUIET = ["unopened", "elsewhere", "replaced", "logged_out", "agent_deleted"];

/** The server's time. */
export const now = () => Date.now() + skew;

/** @typedef {"desk" | "inbox" | "directory" | "second" | "refused" | "ping" | "typing" | "thread" | "mentions" | "arrivals" | "alert" | "ending" | "rule" | "calls" | "conference" | "phone" | "reviews" | "shut_out"} Topic */
const events = new EventTarget();

/** @param {Topic} topic @param {unknown} [detail] */
export const emit = (topic, detail) => events.dispatchEvent(new CustomEvent(topic, { detail }));

/** @param {Topic[]} topics @param {(detail: Json) => unknown} listener @param {AbortSignal} [signal] */
export function on(topics, listener, signal) {
  for (const topic of topics)
    events.addEventListener(topic, (event) => listener(/** @type {CustomEvent} */ (event).detail), { signal });
}

/** An address within the current domain. @param {string} path @param {Fields} query */
export const url = (path, query = {}) => `${path}?${new URLSearchParams({ domain: directory.domain.id, ...query })}`;

/** @param {string} address */
export function navigate(address) {
  history.pushState(null, "", address);
  dispatchEvent(new PopStateEvent("popstate"));
}

/** @type {StaffCall} */
export const call = (name, input) =>
  post(url(`/api/${name}`), input ?? {}).catch((error) => {
    if (Problem.of(error).passing) checkStore();
    throw error;
  });

/**
 * A command of this desk.
 * @template {MethodOf<"AgentDesk">} Method
 * @param {Method} method @param {Json} input
 */
export async function command(method, input) {
  if (QUIET.includes(desk.status)) throw new Problem({ reason: "STALE_EPOCH" }, 400);
  return call(`AgentDesk/${method}`, { ...input, epoch: desk.epoch });
}

/** For lists that the next signal reads again. @param {unknown} error */
export function unlessTemporary(error) {
  if (!Problem.of(error).passing) throw error;
}

/** @typedef {{after: number, change?: number}} Place the last message and the last change that the page has */
/** @type {Map<number, {conversation: string, place(): Place, show(news: ThreadNews): void}>} */
const watches = new Map();
let lastTag = 0;

// The id passes to a reload of this window, but not to a duplicate of it.
export const windowId = inTab.get("window") ?? randomId();
inTab.set("window", null);
addEventListener("pagehide", () => inTab.set("window", windowId));

/** @param {boolean} force takes the desk from another window */
export function claimDesk(force) {
  inTab.set("claimed_desk", true);
  socket.send({ type: "desk", window: windowId, force });
}

/** Equal for equal rights, in any order they are listed. @param {Directory} directory */
const rightsText = ({ rights }) =>
  Object.entries(rights)
    .map(([right, { is_whole, queues, teams }]) => [right, is_whole, queues, teams].join(" "))
    .sort()
    .join();

/** @param {Partial<Directory>} changes */
async function changeDirectory(changes) {
  const { shared = directory.shared } = changes;
  const sharedPart = shared !== directory.shared && (await fetchSharedDirectory(shared, directory.domain.id));
  const fresh = { ...directory, ...sharedPart, ...changes };
  if (fresh.agent !== directory.agent || rightsText(fresh) !== rightsText(directory)) reloadAfterWork();
  Object.assign(directory, fresh);
  emit("directory");
}

/** Changes are applied in their order, though some must fetch the shared part first. */
let directoryChanges = Promise.resolve();

/** @type {Record<string, (message: Json) => void>} */
const HANDLERS = {
  inbox({ update }) {
    applyInboxUpdate(update);
    emit("inbox");
  },
  thread: (news) => watches.get(news.tag)?.show(news),
  typing: ({ tag }) => emit("typing", watches.get(tag)?.conversation),
  mentions({ unseen }) {
    mentions.unseen = unseen;
    emit("mentions");
  },
  phone: ({ parties }) => emit("phone", parties),
  conference: () => emit("conference"),
  refused: ({ problem }) => emit("shut_out", problem),
  desk(state) {
    if (state.status === "connecting" && !state.work) return;
    Object.assign(desk, { offers: [], work: [], at: now() }, state);
    emit("desk");
  },
  directory({ directory: changes }) {
    skew = changes.now - Date.now();
    line.lost = false;
    directoryChanges = directoryChanges.then(() => changeDirectory(changes)).catch(reportError);
  },
};

export const socket = connect(url("/api/socket", { directory: "parts" }), {
  open() {
    socket.send({ type: "awake" });
    if (directory.agent && !QUIET.includes(desk.status)) claimDesk(false);
    if (directory.agent) socket.send({ type: "inbox" });
    for (const [tag, { conversation, place }] of watches) socket.send({ type: "watch", tag, conversation, ...place() });
  },
  message: (message) => HANDLERS[message.type]?.(message),
  // The browser answers pings for a sleeping tab too. This answer shows that the page itself runs.
  ping() {
    socket.send({ type: "awake" });
    emit("ping");
  },
  lost() {
    line.lost = true;
    checkStore();
    inboxFeed.latest = undefined;
    desk.offers = [];
    emit("desk");
  },
});

/**
 * Follows a conversation, across lost connections.
 * @param {string} conversation @param {() => Place} place @param {(news: ThreadNews) => void} show @param {AbortSignal} signal
 */
export function watch(conversation, place, show, signal) {
  const tag = ++lastTag;
  watches.set(tag, { conversation, place, show });
  socket.send({ type: "watch", tag, conversation, ...place() });
  signal.addEventListener("abort", () => {
    watches.delete(tag);
    socket.send({ type: "unwatch", tag });
  });
}

// Browsers do not put a tab to sleep while it holds a lock.
if (directory.agent) navigator.locks?.request("desk", { mode: "shared" }, () => new Promise(() => {}));

let activeAt = 0;
for (const sign of ["keydown", "pointermove"]) {
  addEventListener(sign, () => {
    if (Date.now() - activeAt < 2000) return;
    activeAt = Date.now();
    socket.send({ type: "active" });
  });
}
setInterval(() => document.hidden || emit("second"), 1000);
