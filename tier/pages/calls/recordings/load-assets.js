// Loads the texts and styles of recordings.

import { addStyles } from "../../lib/styles.js";
import { addTexts } from "../../lib/text.js";

await Promise.all([addTexts("calls/recordings"), addStyles("desk/recordings")]);
