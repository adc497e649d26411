// Keeps the number beside Quality in the menu: the reviews and appeals that wait for the user.

import { call, emit, waitingReviews } from "../shell/session.js";

const REFRESH_MS = 5 * 60_000;

/** @returns {Promise<Api.ReviewCounts>} */
export async function refreshCounts() {
  const counts = await call("quality/counts");
  waitingReviews.count = counts.to_do + counts.to_acknowledge + counts.appeals;
  emit("reviews");
  return counts;
}

/** A failure leaves the number as it is until the next attempt. */
export const refreshCountsQuietly = () => refreshCounts().catch(() => {});

export function keepCounting() {
  refreshCountsQuietly();
  setInterval(refreshCountsQuietly, REFRESH_MS);
}
