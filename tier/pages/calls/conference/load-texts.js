// Loads the texts of conferences. Each module of this folder that shows one imports this module.

import { addTexts } from "../../lib/text.js";

await addTexts("calls/conference");
