// Texts in the page's language, and formats of times and sizes.

export const language = document.documentElement.lang;

/** The widget has files of its own. */
const prefix = document.documentElement.dataset.texts ?? "";

/** @type {typeof import("../texts/en.js") & typeof import("../texts/widget-en.js")} */
export const texts = await import(`../texts/${prefix}${language}.js`);

/** @param {string} text @param {Record<string, unknown>} values */
export const fill = (text, values = {}) => text.replace(/\{(\w+)\}/g, (blank, name) => String(values[name] ?? blank));

/** @param {TextKey} key @param {Record<string, unknown>} [values] */
export const t = (key, values) => fill(/** @type {Fields} */ (texts.staff)[key], values);

/** Adds files of texts that the desk's first load does without. @param {string[]} names */
export async function addTexts(...names) {
  for (const file of await Promise.all(names.map((name) => import(`../texts/${name}-${language}.js`)))) {
    Object.assign(texts.staff, file.staff);
    Object.assign(texts.refusals, file.refusals);
    Object.assign(texts.nouns, file.nouns);
  }
}

export const addAdminTexts = () =>
  addTexts("admin", "bots", "chat", "health", "imports", "mailbox", "messaging", "rate-limits", "remedies", "settings");

/**
 * The text for a value from the server, such as a stage.
 * @param {string} group @param {string} value @param {string} otherwise
 */
export const word = (group, value, otherwise = value) =>
  /** @type {Fields} */ (texts.staff)[`${group}.${value}`] ?? otherwise;

/** @param {string} group @param {string[]} values @returns {Choice[]} */
export const choices = (group, values) => values.map((value) => [value, word(group, value)]);

/** Keeps a name that runs from right to left from reordering the text around it. @param {string} text */
export const isolated = (text) => `\u2068${text}\u2069`;

export const locale =
  navigator.languages.find((wish) => wish.startsWith(language) && /^[a-z-]+$/i.test(wish)) ?? language;
const clock = new Intl.DateTimeFormat(locale, { timeStyle: "short" });
export const dateTime = new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeStyle: "short" }).format;

export const number = new Intl.NumberFormat(locale, { useGrouping: true }).format;

/** The time, with the date unless it is today's. @param {number} at */
export const moment = (at) =>
  new Date(at).toDateString() === new Date().toDateString() ? clock.format(at) : dateTime(at);

/** A duration in its largest unit, or its two largest. @param {number | null | undefined} ms */
export function span(ms, precise = false) {
  if (ms == null) return "–";
  const s = Math.max(0, Math.round(ms / 1000));
  const counts = [s / 86400, (s / 3600) % 24, (s / 60) % 60, s % 60].map(Math.floor);
  const first = counts.findIndex((count, at) => count > 0 || at === 3);
  return counts
    .map((count, at) => `${count} ${["d", "h", "min", "s"][at]}`)
    .slice(first, first + (precise && counts[first + 1] ? 2 : 1))
    .join(" ");
}

/** @param {number} bytes */
export const size = (bytes) => (bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`);
