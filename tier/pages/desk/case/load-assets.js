// Loads the texts and styles of a case's thread, side panel and dialogs.

import "../load-styles.js";
import { addStyles } from "../../lib/styles.js";
import { addTexts } from "../../lib/text.js";

await Promise.all([addTexts("cases"), addStyles("desk/case")]);
