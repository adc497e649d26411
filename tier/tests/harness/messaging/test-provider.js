// The other side of the test channel (tier/channels/src/test_channel/).

import { createHmac, randomUUID } from "node:crypto";
import { createServer } from "node:http";
import { buffer } from "node:stream/consumers";
import { listen } from "../processes.js";

/** Starts the service. Its `answer` decides on each send; by default it accepts. */
export async function testProvider() {
  const provider = {
    token: `token-${randomUUID()}`,
    /** Every send that has come, also the refused ones. */
    sent: [],
    /** By id: bytes, or a function that answers the request. */
    media: new Map(),
    accept: ({ id }, response) => response.end(JSON.stringify({ id })),
    answer: (message, response) => provider.accept(message, response),
  };

  async function serve(request, response) {
    const body = await buffer(request);
    if (request.headers.authorization !== `Bearer ${provider.token}`)
      return response.writeHead(401).end(`bad ${request.headers.authorization}`);
    const [, kind, name] = request.url.split("/");
    if (kind === "account") return response.end("{}");
    if (kind === "media") {
      const media = provider.media.get(name) ?? (() => response.writeHead(404).end());
      return typeof media === "function" ? media(response) : response.end(media);
    }
    const form = await new Response(body, { headers: request.headers }).formData();
    const files = form.getAll("file").map(async (file) => [file.name, await file.text()]);
    const [to, subject, text] = ["to", "subject", "text"].map((field) => form.get(field));
    provider.sent.push({ id: randomUUID(), to, subject, text, files: await Promise.all(files) });
    await provider.answer(provider.sent.at(-1), response);
  }

  provider.url = `http://127.0.0.1:${await listen(createServer(serve))}`;
  provider.post = (hook, events, token = provider.token) => {
    const body = typeof events === "string" ? events : JSON.stringify(events);
    const headers = { "x-signature": createHmac("sha256", token).update(body).digest("base64") };
    return fetch(hook, { method: "POST", body, headers });
  };
  return provider;
}

/** A touchpoint of the test channel, with its own service. */
export async function testChannel({ web }, firm, { mode = firm.offered, settings = {} } = {}) {
  const provider = await testProvider();
  const { id: touchpoint } = await firm.admin.call("Admin/CreateTouchpoint", {
    settings: { address: `Post ${randomUUID().slice(0, 4)}`, channel: "CHANNEL_EMAIL", ...mode },
  });
  const save = (token, more) =>
    firm.admin.call("entrances/save", {
      touchpoint,
      channel: "email",
      connector: "test",
      settings: { server: provider.url, ...settings, ...more },
      credentials: { token },
    });
  const hook = `${web}/hooks/${(await save(provider.token)).public_key}`;
  async function report(...events) {
    const response = await provider.post(hook, events);
    if (!response.ok) throw new Error(await response.text());
  }
  const write = (from, text, more) => report({ type: "message", id: randomUUID(), from, text, ...more });
  return Object.assign(provider, { touchpoint, hook, save, report, write });
}
