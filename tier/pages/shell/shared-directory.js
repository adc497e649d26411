// The part of the directory that all users share. The browser keeps it by its hash.

import { backOff, sleep } from "../lib/net.js";

const FETCH_MS = 15_000;

/** @param {Api.SharedDirectory} shared */
function unpack({ capability_sets, senders, ...common }) {
  const withCapabilities = (/** @type {Api.TouchpointSender} */ sender) => ({
    ...capability_sets[sender.capability_set],
    ...sender,
  });
  const carriage = Object.entries(senders).map(([id, sender]) => [id, withCapabilities(sender)]);
  return { ...common, carriage: Object.fromEntries(carriage) };
}

/** It tries until the server answers, because no screen works without it. @param {string} hash @param {string} domain */
export async function fetchSharedDirectory(hash, domain) {
  for (let attempt = 0; ; attempt++) {
    const address = `/api/directory/${hash}?${new URLSearchParams({ domain })}`;
    const response = await fetch(address, { signal: AbortSignal.timeout(FETCH_MS) }).catch(() => undefined);
    const shared = response?.ok && (await response.json().catch(() => undefined));
    if (shared) return unpack(shared);
    // The session has ended, or the user has lost the workspace.
    if (response?.status === 401 || response?.status === 403) location.reload();
    await sleep(backOff(attempt));
  }
}
