// The texts and styles of calls. Each module of this folder imports this one.

import "../desk/load-styles.js";
import { addStyles } from "../lib/styles.js";
import { addTexts } from "../lib/text.js";

await Promise.all([addTexts("calls", "call-refusals"), addStyles("desk/calls")]);
