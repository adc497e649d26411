// HTTP requests and the WebSocket.

import { tracked } from "./activity.js";

/** The server sends something every 3 s. */
const SILENCE_MS = 10_000;
const PROBE_MS = 3000;
const CALL_MS = 15_000;
/** The slowest connection that an upload allows for. */
const BYTES_PER_MS = 100;

export class Problem extends Error {
  /** @param {Partial<Refusal>} refusal */
  constructor({ reason = "OFFLINE", message = "", about = "", code = "", values = {} }, status = 503, waitMs = 0) {
    super(message);
    this.reason = reason;
    this.about = about;
    this.code = code;
    this.values = values;
    /** The same request may succeed later. */
    this.passing = status > 500 || status === 429;
    this.waitMs = waitMs;
  }

  /** @param {unknown} error */
  static of(error) {
    return error instanceof Problem
      ? error
      : new Problem({ reason: "", message: error instanceof Error ? error.message : String(error) }, 400);
  }
}

/** 128 random bits. `randomUUID` is missing on pages that are framed by http. */
export const randomId = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");

/** A growing pause, spread so that browsers do not come back together. @param {number} attempt */
export const backOff = (attempt) => Math.min(200 * 2 ** attempt, 3000) * (0.5 + Math.random());

/** @param {number} ms */
export const sleep = (ms) => new Promise((wake) => setTimeout(wake, ms));

/** The header of a request that does not count as a user's activity. */
const BACKGROUND = { "centralita-background": "1" };

/** Requests and sockets wait for it. @type {Promise<void> | undefined} */
let hold;

/** Makes requests and sockets wait while the user has no session. @returns {() => void} lets them go on */
export function holdBack() {
  let release = () => {};
  hold = new Promise((resolve) => {
    release = resolve;
  });
  return () => {
    hold = undefined;
    release();
  };
}

/** A request without input that nothing holds back. @param {string} path @param {boolean} isActivity */
export const postAtOnce = (path, isActivity) => send(path, {}, isActivity ? {} : BACKGROUND, CALL_MS);

/**
 * @param {string} path @param {unknown} input @param {Fields} headers
 * @param {AbortSignal} [signal] replaces the time limit @returns {Promise<Json>} JSON, or a file's blob
 */
export async function post(path, input, headers = {}, patienceMs = CALL_MS, signal = undefined) {
  if (hold) await hold;
  return send(path, input, path.startsWith("/api/") ? { ...BACKGROUND, ...headers } : headers, patienceMs, signal);
}

/** @param {string} path @param {unknown} input @param {Fields} headers @param {number} patienceMs @param {AbortSignal} [signal] */
async function send(path, input, headers, patienceMs, signal) {
  const body = JSON.stringify(input, (_, value) =>
    typeof value === "string" ? value.replace(/\p{Surrogate}/gu, "\ufffd") : value,
  );
  try {
    signal ??= AbortSignal.timeout(Math.ceil(patienceMs + body.length / BYTES_PER_MS));
    return await tracked(fetch(path, { method: "POST", body, headers, signal }).then(readAnswer));
  } catch (error) {
    throw error instanceof Problem ? error : new Problem({});
  }
}

/** @param {Response} response @returns {Promise<Json>} */
async function readAnswer(response) {
  if (response.ok) return response.headers.has("content-disposition") ? response.blob() : response.json();
  const refusal = await response.json().catch(() => ({ reason: "", message: `HTTP ${response.status}` }));
  throw new Problem(refusal, response.status, 1000 * Number(response.headers.get("retry-after")));
}

/**
 * A socket that reconnects until it is closed.
 * @param {string} path
 * @param {{open(): void, message(message: Json): void, lost(): void, ping?(): void}} on
 */
export function connect(path, on) {
  /** @type {WebSocket} */
  let socket;
  let timer = 0;
  let attempt = 0;
  let isClosed = false;
  const after = (/** @type {number} */ ms, /** @type {() => void} */ then) => {
    clearTimeout(timer);
    timer = setTimeout(then, ms);
  };
  function hangUp() {
    clearTimeout(timer);
    socket.onopen = socket.onmessage = socket.onclose = null;
    socket.close();
  }
  function lose() {
    hangUp();
    after(backOff(attempt++), redial);
    on.lost();
  }
  /** Firefox delays a socket by up to a minute after failed ones, so a plain request finds out first whether the server is back. */
  async function redial() {
    if (hold) await hold;
    const isBack = await fetch("/health", { signal: AbortSignal.timeout(PROBE_MS) }).then(
      ({ status }) => status < 500,
      () => false,
    );
    if (isClosed) return;
    if (isBack) dial();
    else after(backOff(attempt++), redial);
  }
  function dial() {
    socket = new WebSocket(location.origin.replace("http", "ws") + path);
    after(SILENCE_MS, lose);
    socket.onopen = on.open;
    socket.onclose = lose;
    socket.onmessage = ({ data }) => {
      after(SILENCE_MS, lose);
      const message = JSON.parse(data);
      if (message.type) return on.message(message);
      attempt = 0;
      on.ping?.();
    };
  }
  dial();
  return {
    close() {
      isClosed = true;
      hangUp();
    },
    send: (/** @type {unknown} */ message) =>
      socket.readyState === WebSocket.OPEN && socket.send(JSON.stringify(message)),
  };
}

/**
 * Runs one `work` at a time; calls meanwhile lead to one more run, so the last result is never stale.
 * @param {() => Promise<unknown>} work
 */
export function coalesce(work) {
  let running = false;
  let wanted = false;
  return async () => {
    wanted = true;
    if (running) return;
    running = true;
    try {
      while (wanted) {
        wanted = false;
        await work();
      }
    } finally {
      running = false;
    }
  };
}
