// Sends an answer, or spoils it.

import { Answer, seeded } from "../automations/mock-service.js";

const KEPT = 10_000;
const FAILURES = {
  500: new Answer(500, { error: "InternalError", description: "Something went wrong." }),
  502: new Answer(502, "Bad Gateway"),
  503: new Answer(503, "Service Unavailable"),
  html: new Answer(502, "<html><head><title>502 Bad Gateway</title></head><body></body></html>", {
    "content-type": "text/html",
  }),
};

export function keepLast(list, item) {
  if (list.push(item) > KEPT) list.shift();
}

/** Gives a function that draws a fault, or none, by the chances that the test has set at that moment. */
export function faultSource(zendesk, stream) {
  const random = seeded(zendesk.account.options.seed * 2 + stream);
  return () => {
    let rest = random();
    return Object.keys(zendesk.faults).find((fault) => {
      rest -= zendesk.faults[fault];
      return rest < 0;
    });
  };
}

export function send(response, answer, fault) {
  if (fault === "cut") return response.destroy();
  const { status, body, headers } = FAILURES[fault] ?? answer;
  const isJson = typeof body !== "string" && !Buffer.isBuffer(body);
  const bytes = Buffer.isBuffer(body) ? body : Buffer.from(isJson ? JSON.stringify(body) : body);
  const type = isJson ? "application/json; charset=utf-8" : "text/plain";
  response.writeHead(status, { "content-type": type, "content-length": bytes.length, ...headers });
  if (fault !== "truncated" || bytes.length === 0) return response.end(bytes);
  response.write(bytes.subarray(0, bytes.length >> 1), () => response.destroy());
}
