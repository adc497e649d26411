// Durations as people type them: "90", "1:30", "1m 30s", "1,5 min".

/** @type {[RegExp, string, number][]} */
const UNITS = [
  [/^(d|days?|d[ií]as?)$/, "d", 86_400_000],
  [/^(h|hrs?|hours?|horas?)$/, "h", 3_600_000],
  [/^(m|mins?|minutes?|minutos?)$/, "min", 60_000],
  [/^(s|secs?|seg|seconds?|segundos?)$/, "s", 1000],
  [/^ms$/, "ms", 1],
];

/** Milliseconds; NaN for a text that is no duration. A bare number is seconds. @param {string} typed */
export function parseDuration(typed) {
  const text = typed
    .normalize("NFKC")
    .trim()
    .toLowerCase()
    .replace(/^(\d+):([0-5]\d)$/, "$1m$2s")
    .replace(/^[\d.,]+$/, "$&s");
  let ms = 0;
  // Three digits after a separator could be thousands, and are refused.
  const rest = text.replace(/(\d+(?:[.,]\d\d?)?)\s*(\p{L}+)\s*/gu, (_, count, unit) => {
    ms += Number(count.replace(",", ".")) * (UNITS.find(([names]) => names.test(unit))?.[2] ?? Number.NaN);
    return "";
  });
  return rest ? Number.NaN : Math.round(ms);
}

/** @param {number | undefined} ms */
export function writeDuration(ms) {
  const unit = UNITS.find(([, , size]) => ms && ms % size === 0);
  return ms && unit ? `${ms / unit[2]} ${unit[1]}` : "";
}

/** As a phone shows it: 4:07, or 1:04:07. @param {number} ms */
export function asClock(ms) {
  const s = Math.max(0, Math.floor(ms / 1000));
  const [hours, minutes, seconds] = [Math.floor(s / 3600), Math.floor(s / 60) % 60, s % 60];
  const padded = (/** @type {number} */ count) => String(count).padStart(2, "0");
  return hours ? `${hours}:${padded(minutes)}:${padded(seconds)}` : `${minutes}:${padded(seconds)}`;
}
