// Checks the server's catalogues in every language against the English ones. The compiler checks the keys that Rust uses.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { it } from "node:test";

const read = (path) => JSON.parse(readFileSync(new URL(`../../pages/texts/${path}`, import.meta.url)));
const placeholdersOf = (text) => [...new Set(text.match(/\{[^}]*\}/g))].sort();

for (const { code, staff } of read("languages.json").slice(1)) {
  for (const file of staff ? ["server.json", "server-widget.json"] : ["server-widget.json"]) {
    it(`${code}/${file} has the same keys and placeholders as the English one`, () => {
      const [english, own] = [read(`en/${file}`), read(`${code}/${file}`)];
      assert.deepEqual(Object.keys(own).sort(), Object.keys(english).sort());
      for (const [key, text] of Object.entries(own))
        assert.deepEqual(placeholdersOf(text), placeholdersOf(english[key]), key);
    });
  }
}
