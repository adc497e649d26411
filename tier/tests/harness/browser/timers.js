// A page's own timers, held so that a slow machine misses nothing that shows for a few seconds.

export const UNDO_MS = 4000;
export const UNDO_SEND_MS = 5000;
export const TYPING_MS = 6000;

/** Timers of this length that a page or frame sets from now on wait for the returned function. */
export async function holdTimers(scope, ms) {
  await scope.evaluate((heldMs) => {
    const usual = setTimeout;
    const released = new Promise((resolve) => {
      window.releaseTimers = resolve;
    });
    window.setTimeout = (run, ms) => usual(ms === heldMs ? () => released.then(run) : run, ms);
  }, ms);
  return () => scope.evaluate(() => window.releaseTimers());
}
