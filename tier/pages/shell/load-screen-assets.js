// The texts and styles that all screens but the desk have from their start.

import "../desk/load-styles.js";
import { addStyles } from "../lib/styles.js";
import { addTexts } from "../lib/text.js";

await Promise.all([addTexts("history"), addStyles("tables")]);
