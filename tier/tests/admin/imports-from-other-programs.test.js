// Imports of other programs' files: shared numbers, foreign titles, and numbers that a spreadsheet has changed.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { assertAccessible, button, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { company } from "../harness/company.js";
import { fileOf, parts } from "../harness/imports.js";
import { sharedAccount } from "../harness/shared-account.js";

const account = sharedAccount();
const HEADER = "name,email,phone,id";

/** Each row as the code of its cause, or as its outcome, its new values and the codes of its notes. */
async function pass(admin, step, kind, lines) {
  const rows = [];
  for await (const part of parts(admin.call, `imports/${step}`, kind, `${lines.join("\n")}\n`)) rows.push(...part.rows);
  const words = ({ outcome, changes, notes = [] }) => [
    outcome,
    ...changes.map((one) => one.after),
    ...notes.map((one) => one.code),
  ];
  return rows.map((row) => row.cause?.code ?? words(row).join(" | "));
}

describe("a shared number or id", () => {
  it("does not join a row to another person's contact", async () => {
    const { admin } = await company(account);
    await pass(admin, "apply", "contacts", [HEADER, "Iria Paz,iria@a.example,+34981000100,1", "Leo,,+34981000200,"]);
    for (const [row, expected] of [
      ["Xan Paz,xan@a.example,+34981000100,", "new | Xan Paz | xan@a.example | import_shared_with_contact"],
      ["Iria Paz Jr,jr@a.example,+34981000100,", "new | Iria Paz Jr | jr@a.example | import_shared_with_contact"],
      ["Xan Paz,xan@a.example,,1", "new | Xan Paz | xan@a.example | import_shared_with_contact"],
      ["Xan Paz,,+34981000300,1", "new | Xan Paz | +34981000300 | import_shared_with_contact"],
      ["Xan Paz,xan@a.example,+34981000200,", "new | Xan Paz | xan@a.example | import_shared_with_contact"],
      ["Xan Paz,,+34981000100,", "import_unclear_person"],
      [",xan@a.example,+34981000100,", "import_unclear_person"],
      ["PAZ Iria,new@a.example,+34981000100,", "changed | PAZ Iria | iria@a.example, new@a.example"],
      ["Iria Souto,iria@a.example,+34981000100,", "changed | Iria Souto"],
      ["Iria Souto,,,1", "changed | Iria Souto"],
      ["Leo Rey,leo@a.example,+34981000200,", "changed | Leo Rey | leo@a.example"],
      ["Leonardo,,+34981000200,", "changed | Leonardo"],
    ])
      assert.deepEqual(await pass(admin, "preview", "contacts", [HEADER, row]), [expected], row);
  });

  it("stays with the first colleague of a file, and a second import changes nothing", async () => {
    const { admin } = await company(account);
    const people = ["Uxía,uxia@b.example", "Roi,roi@b.example", "Noa,", "Uxia,other@b.example"];
    const rows = people.map((person) => `${person},+34982000100,`);
    for (const step of ["preview", "apply"])
      assert.deepEqual(await pass(admin, step, "contacts", [HEADER, ...rows]), [
        "new | Uxía | uxia@b.example | +34982000100",
        "new | Roi | roi@b.example | import_shared_with_row",
        "import_only_shared_with_row",
        "import_repeat",
      ]);
    assert.deepEqual(await pass(admin, "apply", "contacts", [HEADER, rows[1], rows[0]]), [
      "unchanged | import_shared_with_contact",
      "unchanged",
    ]);
  });
});

describe("another program's export", () => {
  it("has its header found, and no row of data is taken for one", async () => {
    const { admin } = await company(account);
    const row = "Tim,Low,tim@c.example ::: low@c.example,Mobile,+34683000100,77.0";
    const google = "First Name,Last Name,E-mail 1 - Value,Phone 1 - Label,Phone 1 - Value,Id";
    assert.deepEqual(await pass(admin, "preview", "contacts", [google, row]), [
      "new | Tim Low | tim@c.example, low@c.example | +34683000100 | 77",
    ]);
    const unknown = pass(admin, "preview", "contacts", ["A,B,C,D,E,F", row, row]);
    await assert.rejects(unknown, { code: "import_contacts_header" });
  });

  it("gives people their extension, or says why not", async () => {
    const { admin } = await company(account);
    const phones = [";315.0", ";316,00", ";31.5", ";3.1E+3", "+34983000100;317"];
    const rows = phones.map((cells, at) => `P;p${at}@d.example;${cells}`);
    assert.deepEqual(await pass(admin, "preview", "people", ["name;email;phone;extension", ...rows]), [
      "new | P | p0@d.example | agent | 315",
      "new | P | p1@d.example | agent | 316",
      "import_decimals",
      "import_rounded",
      "new | P | p4@d.example | agent | +34983000100 | import_second_phone",
    ]);
  });

  it("has its columns assigned on the page, which finds a shared number in a later slice", needsBrowser, async () => {
    const { admin } = await company(account);
    const page = await admin.page("/admin/import/contacts");
    const person = (name) => `${name};Roth;${name}@e.example;+4930901820;Gold\n`;
    const file = `Vorname;Name;Postfach;Rufnummer;Tarif\n${person("Jana")}${`${" ".repeat(999)}\n`.repeat(130)}${person("Kai")}`;
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(page, "Choose a file")]);
    await chooser.setFiles(fileOf(file));
    const meanings = {
      Vorname: "First name",
      Name: "Last name",
      Postfach: "E-mail",
      Rufnummer: "Phone",
      Tarif: "Contact property",
    };
    for (const [name, label] of Object.entries(meanings))
      await page.getByRole("combobox", { name, exact: true }).selectOption({ label });
    await assertAccessible(page);
    await press(page, "Preview with these columns");
    await page.getByRole("row", { name: /Kai Roth.*Tarif Gold.*\+4930901820.*line 2 has it/ }).waitFor();
    await press(page, "Import 2 rows");
    await see(page, "Imported file.csv");
    await button(page, "With warnings 1").waitFor();
    const found = await admin.call("contacts/search", { query: "roth" });
    assert.deepEqual(found.map(({ contact, addresses }) => [contact.name, addresses.length]).sort(), [
      ["Jana Roth", 2],
      ["Kai Roth", 1],
    ]);
  });
});
