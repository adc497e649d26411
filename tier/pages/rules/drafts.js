// Changes that are not saved yet. The browser keeps them, so leaving the editor loses nothing.

import { randomId } from "../lib/net.js";
import { inBrowser } from "../lib/storage.js";
import { directory, url } from "../shell/session.js";
import { sectionPath } from "./macros.js";

/** @typedef {Pick<Api.RuleRow, "id" | "revision" | "rule" | "is_enabled" | "is_manual">} Draft a new rule has no id */

const DRAFTS_MAX = 20;
const NEW = "new";
const KEY = `rules ${directory.user.id} ${directory.domain.id}`;

/** By the last part of their editor's address. @returns {Map<string, Draft>} */
export const drafts = () => new Map(inBrowser.get(KEY));

/** @param {string} place @param {Draft} [draft] none forgets it */
export function keepDraft(place, draft) {
  const others = [...drafts()].filter(([other]) => other !== place);
  const all = draft ? [...others.slice(1 - DRAFTS_MAX), [place, draft]] : others;
  inBrowser.set(KEY, all.length ? all : null);
}

/** Each new rule has an address of its own, and so a draft. @param {{recipe?: string, copy?: string}} start */
export const newRuleAddress = (start = {}) => url(`${sectionPath()}/${NEW}-${randomId().slice(0, 8)}`, start);

/** @param {string} place */
export const isNew = (place) => place.startsWith(NEW);
