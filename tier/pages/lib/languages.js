// The languages of the staff's screens. The server reads them from texts/languages.json.

import { language } from "./text.js";

export const LANGUAGES = document.documentElement.dataset.languages?.split(" ") ?? [language];

/** Each language under its own name, such as "Español". @type {Choice[]} */
export const LANGUAGE_CHOICES = LANGUAGES.map((code) => {
  const name = new Intl.DisplayNames(code, { type: "language" }).of(code) ?? code;
  return [code, name.charAt(0).toLocaleUpperCase(code) + name.slice(1)];
});
