// Clients of the reporting API, and outside readers of its answers.

import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { ROOT } from "../processes.js";

const PYTHON = process.env.CENTRALITA_PYTHON ?? join(ROOT, ".venv/bin/python");
const CSV = `import csv, io, json, sys
json.dump(list(csv.reader(io.TextIOWrapper(sys.stdin.buffer, "utf-8-sig", newline=""), delimiter=sys.argv[1], strict=True)), sys.stdout)`;

const script = (name) => fileURLToPath(new URL(name, import.meta.url));
const read = (args, input) => JSON.parse(execFileSync(PYTHON, args, { input, maxBuffer: 1 << 26 }));
const bytes = async (response) => Buffer.from(await response.arrayBuffer());

/** Rows as objects, by the first row's titles. */
export const byTitle = ([titles, ...rows], title = (cell) => cell) =>
  rows.map((row) => Object.fromEntries(row.map((cell, at) => [title(titles[at]), cell])));

export const readCsv = async (response, separator = ",") => read(["-c", CSV, separator], await bytes(response));
export const readWorkbook = async (response) => read([script("read_workbook.py")], await bytes(response));

/** Every request with a JSON answer that the clients of this process made. */
export const exchanges = [];

/** A client with a key. `get` and `post` give the JSON or throw the refusal; `fetch` gives the response. */
export function reportingClient(web, secret) {
  const address = (path, query) => {
    const url = new URL(path, `${web}/reporting/v1/`);
    url.search = new URLSearchParams(query);
    return url.href;
  };
  const send = (path, query, input) =>
    fetch(address(path, query), {
      method: input ? "POST" : "GET",
      body: JSON.stringify(input),
      headers: { authorization: `Bearer ${secret}` },
    });

  async function json(path, query, input) {
    const response = await send(path, query, input);
    const { url, status } = response;
    const answer = await response.text();
    exchanges.push({ method: input ? "post" : "get", url, request: JSON.stringify(input) ?? "", status, answer });
    const parsed = JSON.parse(answer);
    if (!response.ok) throw Object.assign(new Error(parsed.message), parsed, { status });
    return parsed;
  }
  return { secret, fetch: send, get: (path, query) => json(path, query), post: (path, input) => json(path, {}, input) };
}

/** The schema errors of requests and responses. A field that the description lacks is one. */
export function schemaErrorsAgainst(description, all) {
  const close = (_, value) => (value?.properties ? { ...value, additionalProperties: false } : value);
  return read([script("validate_answers.py")], JSON.stringify({ description, exchanges: all }, close));
}
