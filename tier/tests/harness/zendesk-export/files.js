// Attachments, and the second server that holds their bytes.

import { createServer } from "node:http";
import { Answer } from "../automations/mock-service.js";
import { listen } from "../processes.js";
import { faultSource, keepLast, send } from "./sending.js";

const TYPES = { png: "image/png", pdf: "application/pdf", zip: "application/zip", txt: "text/plain" };
const STARTS = {
  "image/png": Buffer.from(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==",
    "base64",
  ),
  "application/pdf": Buffer.from("%PDF-1.4\n"),
  "application/zip": Buffer.from("PK\x03\x04"),
};
export const NO_FILE = new Answer(404, "<html><body>This file was not found.</body></html>", {
  "content-type": "text/html",
});

/** The file with a number in a comment of a ticket. Its token says where to find it again. */
export function file(index, place, number, details) {
  return {
    id: 5_000_000_000_000 + (index * 5000 + place) * 10 + number,
    token: `t${index}x${place}x${number}`,
    type: TYPES[details.name.split(".").pop()] ?? "application/octet-stream",
    size: details.bytes?.length ?? 400 + ((index * 977 + number * 131) % 6000),
    inline: false,
    state: "present",
    ...details,
  };
}

export function bytesOf({ bytes, id, size, type }) {
  if (bytes) return Buffer.from(bytes);
  const made = Buffer.alloc(size, `File ${id}.\n`);
  STARTS[type]?.copy(made);
  return made;
}

export function findFile(data, token) {
  const [, index, place, number] = token.match(/^t(\d+)x(\d+)x(\d+)$/) ?? [];
  if (!index) return data.helpCentre.files.find((each) => each.token === token);
  const record = data.tickets.find(data.tickets.idAt(Number(index)));
  return record?.ticket.status === "deleted" ? undefined : record?.comments()[place]?.files[number];
}

export const fileUrl = (data, { token, name }) =>
  `${data.url}/attachments/token/${token}/?${new URLSearchParams({ name })}`;

export const attachment = (data, each) => ({
  url: data.link(`attachments/${each.id}`),
  id: each.id,
  file_name: each.name,
  content_url: fileUrl(data, each),
  mapped_content_url: fileUrl(data, each),
  content_type: each.type,
  size: each.size,
  width: each.type === "image/png" ? 1 : null,
  height: each.type === "image/png" ? 1 : null,
  inline: each.inline,
  deleted: false,
  malware_access_override: false,
  malware_scan_result: each.state === "malware" ? "malware_found" : "malware_not_found",
  thumbnails: [],
});

/** The answer at a file's own address, which sends the client on to the file host. */
export function redirect(zendesk, token, user) {
  const found = findFile(zendesk.account, token);
  if (!found) return NO_FILE;
  if (found.state === "malware" || (found.needsCredentials && !user)) {
    return new Answer(403, "<html><body>You may not open this file.</body></html>", { "content-type": "text/html" });
  }
  return new Answer(302, "", { location: `${zendesk.fileHost.url}/attachment/${token}?token=signed-${found.id}` });
}

export async function startFileHost(zendesk) {
  const host = { count: 0, requests: [], withCredentials: [] };
  const nextFault = faultSource(zendesk, 1);
  const server = createServer(({ method, url, headers }, response) => {
    const request = { method, url, headers };
    host.count++;
    keepLast(host.requests, request);
    const written = JSON.stringify(request);
    const hasSecret = zendesk.secrets().some((secret) => written.includes(secret));
    if (headers.authorization || headers.cookie || hasSecret) keepLast(host.withCredentials, request);
    const [, token = "", id] = url.match(/^\/attachment\/(\w+)\?token=signed-(\d+)$/) ?? [];
    const found = findFile(zendesk.account, token);
    const isThere = found?.id === Number(id) && found.state !== "gone";
    send(response, isThere ? new Answer(200, bytesOf(found), { "content-type": found.type }) : NO_FILE, nextFault());
  });
  host.url = `http://127.0.0.1:${await listen(server)}`;
  return host;
}
