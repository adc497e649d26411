// Loads the texts and styles of the phone in the browser.

import { addStyles } from "../../lib/styles.js";
import { addTexts } from "../../lib/text.js";

await Promise.all([addTexts("calls/phone"), addStyles("desk/phone")]);
