// Loads the styles of calls. Each module of this folder imports this one.

import "../desk/load-styles.js";
import { addStyles } from "../lib/styles.js";

await addStyles("desk/calls");
