// Marks the rows of a list whose things name something deleted.

import { h } from "../lib/dom.js";
import { call } from "../shell/session.js";

const SHOWN_MAX = 3;

/** @typedef {(id: string) => Child} Marks */

/** @type {Marks} */
export const NO_MARKS = () => null;

/** A list is shown without them if they cannot be read. Failures says why. @param {Api.ConfiguredKind} kind @returns {Promise<Marks>} */
export async function brokenMarks(kind) {
  const found = await call("references/broken-in", { kinds: [kind] }).catch(() => undefined);
  if (!found?.things.length) return NO_MARKS;
  const { missingText } = await import("./things.js");
  const missingById = new Map(found.things.map(({ id, missing }) => [id, missing]));
  /** @param {Api.MissingThing} missing */
  const mark = (missing) => [" ", h("span", "tag warm broken-mark", missingText(missing))];
  return (id) => missingById.get(id)?.slice(0, SHOWN_MAX).map(mark);
}
