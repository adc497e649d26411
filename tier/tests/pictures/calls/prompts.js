// The pictures of the library of prompts, and of a queue's audio.

import { fill, see } from "../../harness/browser/chromium.js";

/** @type {Record<string, import("../main.js").Picture>} */
export const PROMPTS = {
  prompts: { path: "/admin/prompts", size: { height: 680 }, steps: (page) => see(page, "Voicemail greeting") },
  "queue-audio": {
    path: "/admin/queue-audio/default",
    size: { width: 1200, height: 800 },
    steps: (page) => fill(page, { "Repeated message": "Please wait" }),
  },
};
