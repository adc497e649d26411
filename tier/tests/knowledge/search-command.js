// Runs `centralita knowledge test`.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { BINARY, folder } from "../harness/processes.js";

const DATA = join(process.env.CENTRALITA_DATA ?? "/nowhere", "knowledge");
/** A real model takes minutes for a collection. */
const RUN_MS_MAX = 30 * 60_000;

export const needsCollections = { skip: !existsSync(DATA) && "CENTRALITA_DATA has no folder `knowledge`" };

/** The options that name a public collection's files. */
export const collection = (name) =>
  ["articles", "questions"].flatMap((kind) => [`--${kind}`, join(DATA, `${name}-${kind}.jsonl`)]);

/** Writes `articles` and `questions`, each a list of objects or a file's content, and gives the options that name them. */
export const files = (contents) =>
  Object.entries(contents).flatMap(([kind, content]) => {
    const path = join(folder(), `${kind}.jsonl`);
    writeFileSync(path, Array.isArray(content) ? content.map((one) => JSON.stringify(one)).join("\n") : content);
    return [`--${kind}`, path];
  });

/** The figures. A failure rejects with the exit code and `stderr`. */
export async function measure(...options) {
  const words = ["knowledge", "test", "--json", ...options.flat()];
  return JSON.parse((await promisify(execFile)(BINARY, words, { env: {}, timeout: RUN_MS_MAX })).stdout);
}

export function assertAtLeast(figures, bounds) {
  for (const [name, bound] of Object.entries(bounds)) assert.ok(figures[name] >= bound, `${name} is ${figures[name]}`);
}
