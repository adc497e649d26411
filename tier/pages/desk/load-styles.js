// Loads the desk's styles that its first load does not need. Each module that loads on demand imports this one.

import { addStyles } from "../lib/styles.js";

await Promise.all([addStyles("desk/dialogs"), addStyles("desk/email-editor")]);
