// The server's refusals in the pages' other language.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, it } from "node:test";
import { fill, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { company } from "../harness/company.js";
import { ROOT } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const SOURCE = [
  "tier/store/src",
  "tier/outside/src",
  "tier/channels/src",
  "tier/automations/src",
  "tier/messages/src",
  "tier/reports/src",
  "tier/workforce/src",
  "tier/articles/src",
  "tier/quality/src",
  ...["base", "calls", "catalogue", "example", "public-api", "services", "staff", "."].map(
    (name) => `tier/web/${name}/src`,
  ),
]
  .flatMap((folder) => readdirSync(join(ROOT, folder), { recursive: true }).map((name) => join(ROOT, folder, name)))
  .filter((file) => file.endsWith(".rs"))
  .map((file) => readFileSync(file, "utf8"))
  .join("\n");

// A feature's refusals may be in the file of its screen.
const SPANISH = join(ROOT, "tier/pages/texts/es");
const names = readdirSync(SPANISH, { recursive: true }).filter((name) => name.endsWith(".js"));
const files = await Promise.all(names.map((name) => import(join(SPANISH, name))));
const refusals = Object.assign({}, ...files.map((file) => file.refusals));
const nouns = Object.assign({}, ...files.map((file) => file.nouns));

it("each code has its sentence, with the values that the server sends", () => {
  const sent = [...SOURCE.matchAll(/wording!\(\s*"(\w+)",\s*"[^"]*"([^)]*)\)/g)];
  assert.deepEqual([...new Set(sent.map(([, code]) => code))].sort(), Object.keys(refusals).sort());
  for (const [, code, values] of sent)
    assert.deepEqual((refusals[code].match(/(?<=\{)\w+/g) ?? []).sort(), (values.match(/\w+/g) ?? []).sort(), code);
});

it("each noun of a limit or of a missing record is translated", () => {
  const used = SOURCE.match(/(?<=((limits|validation)::(count|length|name|required|link)|[uU]nknown)\(\s*")[^"]+/g);
  assert.ok(used.length > 50);
  assert.deepEqual(
    used.filter((noun) => !nouns[noun]),
    [],
  );
});

describe("a refusal", () => {
  const account = sharedAccount();

  it("keeps its reason and English message beside its code", async () => {
    const { admin } = await company(account);
    await assert.rejects(admin.call("contacts/create", { name: "x".repeat(300) }), {
      reason: "INVALID",
      message: "too many characters in the name: 300, and the limit is 256",
      code: "too_long",
      values: { what: "name", count: "300", max: "256" },
    });
    await assert.rejects(admin.call("contacts/create", { name: 7 }), { reason: "INVALID", message: /^name: / });
  });

  it("shows in Spanish, with the user's text as it was typed", needsBrowser, async () => {
    const { admin } = await company(account);
    const page = await admin.page("/admin/settings", { locale: "es" });
    await fill(page, { País: "{max}<b>" });
    await press(page, "Guardar");
    await see(page, "«{MAX}<B>» no es un código de país");
    await fill(page, { País: "e".repeat(300) });
    await press(page, "Guardar");
    await see(page, "País: tiene 300 caracteres, y el límite es 256.");
  });
});
