// The visitor's session: a ticket for the browser's secret, or for a signed identity.

import { backOff, Problem, post, sleep } from "../lib/net.js";
import { base, host } from "./host.js";
import { visitor } from "./visitor.js";

const DOWNLOAD_MS = 900_000;

// Safari has it only from 16.
AbortSignal.timeout ??= (ms) => {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), ms);
  return controller.signal;
};

export const session = { ticket: "", handle: "", anonymous: "", has_thread: false };

/** Another customer starts with a fresh frame, so nothing of the previous one stays or is sent. */
export async function renew() {
  for (let attempt = 0; ; attempt++) {
    try {
      const { identity } = host;
      const fresh = await post(`${base}/session`, { visitor, identity });
      if (identity !== host.identity) continue;
      if (session.handle && fresh.handle !== session.handle) return location.reload();
      return void Object.assign(session, fresh);
    } catch (error) {
      const problem = Problem.of(error);
      if (!problem.passing) throw problem;
      await sleep(problem.waitMs || backOff(attempt));
    }
  }
}

/**
 * @template {keyof Api.ChatCalls | "file"} Name
 * @param {Name} name
 * @param {Name extends keyof Api.ChatCalls ? Sparse<Api.ChatCalls[Name]["request"]> : {number: number, position: number}} [input]
 */
export const call = (name, input) =>
  withTicket((headers) => post(`${base}/${name}`, input ?? {}, headers, name === "file" ? DOWNLOAD_MS : undefined));

/** @param {import("../lib/messages/upload.js").Upload} transfer @param {File} file */
export const upload = (transfer, file) =>
  withTicket((headers) => transfer.send(`${base}/uploads?${new URLSearchParams({ name: file.name })}`, file, headers));

/** Renews a ticket that has ended, once. @template T @param {(headers: Fields) => Promise<T>} request */
function withTicket(request) {
  const send = () => request({ authorization: `Bearer ${session.ticket}` });
  return send().catch((error) =>
    Problem.of(error).reason === "UNAUTHENTICATED" ? renew().then(send) : Promise.reject(error),
  );
}
