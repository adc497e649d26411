// The pages fold text for searches as the server does. The store's tests read the same table.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { it } from "node:test";
import { fold } from "../../pages/lib/folding.js";

it("the pages fold text like the server", () => {
  const table = JSON.parse(readFileSync(new URL("../../messages/tests/store/folded.json", import.meta.url)));
  assert.deepEqual(Object.keys(table).map(fold), Object.values(table));
});
