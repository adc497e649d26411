// The picture of the library of prompts.

import { see } from "../../harness/browser/chromium.js";

/** @type {Record<string, import("../main.js").Picture>} */
export const PROMPTS = {
  prompts: { path: "/admin/prompts", steps: (page) => see(page, "Voicemail greeting") },
};
