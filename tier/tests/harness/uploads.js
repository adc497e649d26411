// Streamed uploads of files.

import { randomUUID } from "node:crypto";
import { request } from "./company.js";

export async function upload(url, query, body, headers) {
  const response = await fetch(`${url}/uploads?${new URLSearchParams(query)}`, {
    method: "POST",
    body,
    duplex: "half",
    headers: { origin: new URL(url).origin, ...headers },
  });
  return { status: response.status, ...(await response.json()) };
}

/** A visitor who streams files, and fetches them again. */
export async function visitorOf(chat) {
  const { ticket, call } = await chat.visitor();
  const headers = { authorization: `Bearer ${ticket}` };
  const visitor = {
    headers,
    call,
    upload: (name, body) => upload(chat.url, { name }, body, headers),
    async send(...files) {
      const uploads = [];
      for (const file of files) uploads.push((await visitor.upload("a.bin", file)).upload);
      return (await call("send", { id: randomUUID(), uploads })).number;
    },
    async fetch(number, position, url = chat.url) {
      const response = await request(`${url}/file`, { number, position }, headers);
      return response.ok ? Buffer.from(await response.arrayBuffer()) : response.status;
    },
  };
  return visitor;
}
