// The parts that the stand-ins for Twilio and Meta share.

import { randomInt, randomUUID } from "node:crypto";
import { createServer } from "node:http";
import { buffer } from "node:stream/consumers";
import { listen } from "../processes.js";
import { requests } from "./specifications.js";

export const LOOPBACK = ["--webhook-networks", "127.0.0.1/32"];
export const digits = () => `${randomInt(1e13, 1e14)}`;

let lastNumber = 2_000_000;
/** In Washington. */
export const newNumber = () => `+1202${++lastNumber}`;

/**
 * A provider's server. `serve` gives the JSON for a request, or `[status, body, headers]`; for a message it calls
 * `accept`, whose `answer` a test may replace. Files are served under /files/.
 */
export async function mockMessagingProvider(name, serve) {
  const provider = {
    token: `token-${randomUUID()}`,
    /** Every message that has come, also the refused ones. */
    sent: [],
    /** Every request to its API. */
    requests: [],
    files: new Map(),
    /** Returns nothing to accept, `[status, body]`, or "silence" to cut the connection. */
    answer: () => {},
    async accept(message, receipt) {
      const kept = { id: randomUUID().replaceAll("-", ""), ...message };
      provider.sent.push(kept);
      return (await provider.answer(kept)) ?? receipt(kept.id);
    },
  };
  const port = await listen(
    createServer(async (request, response) => {
      const { method, url, headers } = request;
      const body = await buffer(request);
      const address = new URL(url, "http://provider.test");
      const isFile = url.startsWith("/files/");
      if (!isFile && !url.includes("oauth"))
        for (const list of [requests[name], provider.requests]) list.push({ method, url, headers, body });
      const answer = await (isFile ? provider.files.get(url.slice(7)) : serve)({
        method,
        address,
        headers,
        body,
        response,
      });
      if (answer === "silence") return response.destroy();
      const [status, content, answerHeaders] = Array.isArray(answer) ? answer : [200, answer];
      response
        .writeHead(status, answerHeaders)
        .end(typeof content === "string" || Buffer.isBuffer(content) ? content : JSON.stringify(content));
    }),
  );
  return Object.assign(provider, { url: `http://127.0.0.1:${port}` });
}

/** Makes a touchpoint with a provider's settings. Its `save` changes them. */
export async function connect(firm, channel, provider, { mode = firm.offered, name = randomUUID(), ...more } = {}) {
  const { id: touchpoint } = await firm.admin.call("Admin/CreateTouchpoint", {
    settings: { address: name, channel: `CHANNEL_${channel.toUpperCase()}`, ...mode },
  });
  const save = (changed, credentials = provider.credentials) =>
    firm.admin.call("entrances/save", {
      touchpoint,
      channel,
      settings: { ...provider.settings, ...more, ...changed },
      credentials,
    });
  const entrance = await save();
  return Object.assign(provider, { touchpoint, save, entrance, hook: entrance.hook_address });
}

/** Sends a signed webhook, which must be answered with 200. */
export async function deliver({ url, ...request }) {
  const response = await fetch(url, { method: "POST", ...request, signal: AbortSignal.timeout(20_000) });
  const text = await response.text();
  if (response.status !== 200) throw Object.assign(new Error(text), { status: response.status });
  return text;
}
