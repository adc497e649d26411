// Texts in the page's language, and formats of times and sizes.

export const language = document.documentElement.lang;

/** @type {Record<"staff" | "widget" | "refusals" | "nouns", Fields>} */
export const texts = { staff: {}, widget: {}, refusals: {}, nouns: {} };

/** Loads files of texts/LANGUAGE/. @param {string[]} names */
export async function addTexts(...names) {
  for (const file of await Promise.all(names.map((name) => import(`../texts/${language}/${name}.js`)))) {
    for (const [part, known] of Object.entries(texts)) Object.assign(known, file[part]);
  }
}

// The server's entry.rs puts the same files into the page's first bundle.
await (document.documentElement.dataset.texts ? addTexts("widget") : addTexts("common", "desk", "refusals", "nouns"));

export const plurals = new Intl.PluralRules(language);

/**
 * Fills in a text's variables. The number `count` chooses among plural forms.
 * @param {string | PluralText} text @param {Record<string, unknown>} values @returns {string}
 */
export function fill(text, values = {}) {
  if (typeof text === "string") return text.replace(/\{(\w+)\}/g, (whole, name) => shown(name, values[name] ?? whole));
  return fill(text[plurals.select(Number(values.count))] ?? text.other, values);
}

/** @param {string} name @param {unknown} value */
const shown = (name, value) => (name === "count" && typeof value === "number" ? number(value) : String(value));

/** @param {TextKey} key @param {Record<string, unknown>} [values] */
export const t = (key, values) => fill(texts.staff[key], values);

/**
 * The text for a value from the server, such as a stage.
 * @param {string} group @param {string} value @param {string} otherwise
 */
export const word = (group, value, otherwise = value) => texts.staff[`${group}.${value}`] ?? otherwise;

/** The label of a form's field with this name, if the page has one. @param {string} name */
export const labelOfField = (name) => (typeof texts.staff[name] === "string" ? texts.staff[name] : undefined);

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
