// What the call bar gains when a line carries audio.

import "./phone/rows.js";
import "./recordings/indicator.js";
import "./conference/bar.js";
