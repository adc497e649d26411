// The recorded releases: a folder here for each, named after its commit.

import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const HERE = fileURLToPath(new URL(".", import.meta.url));

export const fileOf = (release, ...name) => join(HERE, release, ...name);

/** A release has no facts in a list that was added after it. */
export function recordedFacts(release, list) {
  const file = fileOf(release, `${list}.txt`);
  return existsSync(file) ? readFileSync(file, "utf8").match(/.+/g) : [];
}

export function releases() {
  const folders = readdirSync(HERE).filter((name) => /^[0-9a-f]{7,}$/.test(name));
  assert.ok(folders.length > 0, "no release is recorded");
  return folders;
}
