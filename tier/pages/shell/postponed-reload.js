// A reload of the page that waits for work which it would cut short.

let postponements = 0;
let isDue = false;

/** Reloads the page as soon as nothing postpones that. */
export function reloadAfterWork() {
  isDue = true;
  if (postponements === 0) location.reload();
}

/** @returns {() => void} ends the postponement */
export function postponeReload() {
  postponements += 1;
  return () => {
    postponements -= 1;
    if (isDue) reloadAfterWork();
  };
}
