// Files for imports, and the page's calls without a browser.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { BINARY, folder, launch } from "./processes.js";

const SLICE_BYTES = 128_000;

export function fileOf(content, name = "file.csv") {
  const path = join(folder(), name);
  writeFileSync(path, content);
  return path;
}

/** Runs `centralita import`, and adds the exit code to the ended process. */
export async function importCommand(args, watch = () => {}) {
  const running = launch(BINARY, ["import", ...args]);
  const closed = new Promise((resolve) => running.child.on("close", resolve));
  watch(running);
  const code = await closed;
  return { code, output: running.output };
}

/** The parts of one pass over a file. `call` gets the name and the request of each. */
export async function* parts(call, name, kind, content, more = {}) {
  const bytes = Buffer.from(content);
  let part = { next: null, entry: "" };
  do {
    const offset = part.next?.offset ?? 0;
    const data = bytes.subarray(offset, offset + SLICE_BYTES).toString("base64");
    const { next: cursor, entry } = part;
    part = await call(name, { kind, name: "file.csv", size: bytes.length, cursor, data, entry, ...more });
    yield part;
  } while (part.next.offset < bytes.length);
}

/** A file of contacts, each with three addresses and a field. */
export function manyContacts(count, tag, first = 0) {
  const row = (at) =>
    `Cliente Núñez ${at},${tag}${at}@example.com,+346${String(first + at).padStart(8, "0")},${tag}-${at},Gold\n`;
  return `name,email,phone,id,field:Plan\n${Array.from({ length: count }, (_, at) => row(at)).join("")}`;
}
