import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { company, PASSWORD, signIn } from "../harness/company.js";
import { sharedAccount } from "../harness/shared-account.js";

describe("addresses and search", () => {
  const account = sharedAccount();

  async function office(country) {
    const { admin } = await company(account);
    await admin.call("settings/save", { settings: { country } });
    return {
      create: async (input) => (await admin.call("contacts/create", { name: "Name", ...input })).id,
      normal: async (id) => (await admin.call("contacts/get", { id })).addresses[0].normal,
      found: async (query) => (await admin.call("contacts/search", { query })).map(({ contact }) => contact.id),
    };
  }

  it("a phone number keeps its digits and is one contact's; an impossible one is refused", async () => {
    const { create, normal, found } = await office("IT");
    assert.equal(await normal(await create({ phone: "392 555 0101" })), "+393925550101");
    await assert.rejects(create({ phone: "+39 392 555 0101" }), /another contact/);
    await assert.rejects(create({ phone: "+34 600 111 22" }), { status: 400 });
    const id = await create({ phone: "0044 (0)7911 123456" });
    assert.deepEqual(await found("0044 (0)7911 123456"), [id]);
  });

  it("a mailbox is one address, for contacts and for users", async () => {
    const { create, normal } = await office("");
    assert.equal(await normal(await create({ email: "'eva@xn--bcher-kva.example'" })), "eva@bücher.example");
    await assert.rejects(create({ email: "mailto:eva@bücher.example?subject=Hi" }), /another contact/);
    const { admin } = await company(account);
    const forms = ["bücher.example", "xn--bcher-kva.example"];
    for (const [number, host] of forms.entries()) {
      const user = { name: "Eva", email: `eva${number}@${host}`, role: "supervisor" };
      await admin.call("users/save", { user, password: PASSWORD });
      for (const typed of forms)
        await signIn(account.web, "password", { email: `eva${number}@${typed}`, password: PASSWORD });
    }
  });

  it("a name is found without its special letters, and by its second part", async () => {
    const { create, found } = await office("");
    for (const [name, query] of [
      ["Michał Weiß", "michal weiss"],
      ["王小明", "小明"],
      ["D'Arcy", "arcy"],
    ]) {
      const id = await create({ name });
      assert.deepEqual(await found(query), [id], query);
    }
  });
});
