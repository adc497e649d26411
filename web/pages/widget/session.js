// The visitor's session: a ticket for the browser's secret, or for a signed identity.

import { backOff, Problem, post, randomId, sleep } from "../lib/net.js";
import { inBrowser } from "../lib/storage.js";
import { host, tellHost } from "./host.js";

const VISITOR_S = 90 * 86_400;
const DOWNLOAD_MS = 120_000;

export const base = location.pathname.replace(/\/$/, "");

// The site's cookie spans its hosts and schemes. The frame's own stores serve without the loader; browsers block either.
const storedVisitor = () =>
  host.visitor || document.cookie.match(/centralita_visitor=(\w+)/)?.[1] || inBrowser.get(`visitor.${base}`);
const visitor = storedVisitor() || randomId();

/** Nothing is stored before the chat is opened. If another tab was first, its secret counts. */
export function rememberVisitor() {
  if ((storedVisitor() || visitor) !== visitor) return location.reload();
  // biome-ignore lint/suspicious/noDocumentCookie: not all browsers have the Cookie Store API
  document.cookie = `centralita_visitor=${visitor}; path=${base}; max-age=${VISITOR_S}; samesite=none; secure; partitioned`;
  inBrowser.set(`visitor.${base}`, visitor);
  tellHost({ type: "visitor", visitor, seconds: VISITOR_S });
}

export const session = { ticket: "", handle: "", anonymous: "", has_thread: false };

/** Another customer begins with a fresh frame, so nothing of the former one stays or is sent. */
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

/** @param {string} name @param {object} input */
export async function call(name, input = {}) {
  const send = () =>
    post(
      `${base}/${name}`,
      input,
      { authorization: `Bearer ${session.ticket}` },
      name === "file" ? DOWNLOAD_MS : undefined,
    );
  return send().catch((error) =>
    Problem.of(error).reason === "UNAUTHENTICATED" ? renew().then(send) : Promise.reject(error),
  );
}
