// Loads the texts and styles of quality reviews. Each module that another screen loads on demand imports this one.

import { addStyles } from "../lib/styles.js";
import { addTexts } from "../lib/text.js";

// The searches in long lists of choices have the administration's texts.
await Promise.all([addTexts("admin", "organisation/quality"), addStyles("screens"), addStyles("quality")]);
