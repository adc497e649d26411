// The texts and styles that the desk's first load does without. Each module that loads late imports this one.

import { addStyles } from "../lib/styles.js";
import { addTexts } from "../lib/text.js";

await Promise.all([addTexts("causes", "desk"), addStyles("desk/dialogs"), addStyles("desk/email-editor")]);
