// What becomes of stored values when the definition of their field changes.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { companyWithMailbox } from "../harness/cases/backlog.js";
import { caseOf } from "../harness/cases/company.js";
import { sharedAccount } from "../harness/shared-account.js";

describe("a case's field", () => {
  const account = sharedAccount();

  /** A case with the value `Helmet` in a new field of choices. */
  async function caseWithField(name) {
    const firm = await companyWithMailbox(account);
    const field = { entity: "case", name, label: name, kind: "choice", choices: ["Bicycle", "Helmet"] };
    const save = (changes) => firm.admin.call("fields/save", { field: { ...field, ...changes } });
    await save({ name: "" });
    const [{ id }] = await firm.addCases([{ fields: { [name]: "Helmet" } }]);
    return {
      save,
      remove: () => firm.admin.call("fields/delete", field),
      update: (update) => firm.admin.call("cases/update", { id, update }),
      values: async () => (await caseOf(firm, id)).fields,
      isFoundBy: async (fields) => (await firm.admin.call("cases", { filter: { fields } })).rows.length === 1,
    };
  }

  it("keeps its name, type and stored values when its label and choices change", async () => {
    const { save, update, values, isFoundBy } = await caseWithField("product");
    await save({ label: "Article", choices: ["Bicycle", "Lock"] });
    await update({ subject: "Another change" });
    assert.deepEqual(await values(), { product: "Helmet" });
    assert.ok(await isFoundBy({ product: "Helmet" }));

    await assert.rejects(
      update({ fields: { product: "Helmet" } }),
      /'Article' needs one of these values: Bicycle, Lock/,
    );
    await update({ fields: { Article: "lock" } });
    assert.deepEqual(await values(), { product: "Lock" });
    await assert.rejects(save({ kind: "number" }), /keeps its type/);
  });

  it("takes no new value once it is deleted, and has its old ones again when it is added again", async () => {
    const { save, remove, update, values, isFoundBy } = await caseWithField("topic");
    await remove();
    await assert.rejects(update({ fields: { topic: "Bicycle" } }), /no field 'topic'/);
    await update({ subject: "Another change" });

    await save({ name: "" });
    await update({ subject: "One more change" });
    assert.deepEqual(await values(), { topic: "Helmet" });
    assert.ok(await isFoundBy({ topic: "Helmet" }));
  });
});
