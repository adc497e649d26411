// The whole customer: a contact's cases, the list of contacts, companies and typed fields.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { button, fill, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { assertUsable } from "../harness/browser/desk.js";
import { companyWithMailbox, listsCases, pickByKeys } from "../harness/cases/backlog.js";
import { caseOf } from "../harness/cases/company.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const account = sharedAccount();

const region = (page, name) => page.getByRole("region", { name, exact: true });
const titlesIn = (page, name) => region(page, name).getByRole("link").allTextContents();

describe("the whole customer", needsBrowser, () => {
  it("shows open work first, and tells an agent only that another queue has a case", async () => {
    const firm = await companyWithMailbox(account);
    const [ana, ben] = [await firm.agent("Ana"), await firm.agent("Ben", [firm.billing])];
    const [invoice, tyre] = await firm.addCases([
      { subject: "Unpaid invoice", state: "pending", queue: firm.billing, owner: ben.agent },
      { subject: "Flat tyre" },
      { subject: "Wrong size", state: "solved" },
      { subject: "Of another customer", customer: "Diego" },
    ]);
    const { contact } = await caseOf(firm, tyre.id);
    const page = await firm.admin.page("/contacts");
    await page.getByRole("link", { name: "Carla" }).click();
    await region(page, "Solved and closed cases").waitFor();
    assert.deepEqual(await titlesIn(page, "Unsolved cases"), ["Flat tyre", "Unpaid invoice"]);
    assert.deepEqual(await titlesIn(page, "Solved and closed cases"), ["Wrong size"]);
    await see(region(page, "Unsolved cases"), /Billing · With .Ben/);
    await assertUsable(page);
    await page.setViewportSize({ width: 390, height: 740 });
    await assertUsable(page);

    const desk = await ana.page(`/contacts/${contact}`);
    await region(desk, "Unsolved cases").waitFor();
    assert.deepEqual(await titlesIn(desk, "Unsolved cases"), ["Flat tyre"]);
    await desk.getByLabel("Status").waitFor();
    await desk.getByRole("link", { name: "Desk" }).click();
    await desk.keyboard.press("Alt+n");
    await see(region(desk, "Contact"), "1 other unsolved case");
    await see(region(desk, "Contact"), new RegExp(`#${invoice.number} · Pending · With .Ben`));
    await assertUsable(desk);
    const { rows } = await ana.call("cases", { filter: { contact } });
    assert.equal(rows.length, 2);
    assert.doesNotMatch(JSON.stringify(rows), /Unpaid invoice/);
    await assert.rejects(ana.call("contacts/list"), { status: 403 });
  });

  it("has a company and typed fields, beside its free properties", async () => {
    const firm = await companyWithMailbox(account);
    const [{ id }] = await firm.addCases([{ subject: "Fleet service", customer: "Elena" }, { subject: "Private" }]);
    const { contact } = await caseOf(firm, id);
    await firm.admin.call("contacts/update", { id: contact, name: "Elena", properties: { Hobby: "Touring" } });
    for (const field of [
      { entity: "company", label: "Plan", kind: "choice", choices: ["Basic", "Gold"] },
      { entity: "contact", label: "Credit", kind: "number" },
      { entity: "contact", label: "Member since", kind: "date" },
      { entity: "contact", label: "Newsletter", kind: "yes_no" },
      { entity: "contact", label: "Nickname", kind: "text" },
    ])
      await firm.admin.call("fields/save", { field });
    const page = await firm.admin.page(`/contacts/${contact}`);
    await press(page, "Edit contact");
    assert.equal(await button(page, "Set company").count(), 0);
    await fill(page.getByRole("dialog"), { Credit: "12 €", "Member since": "2021-03-04", Newsletter: "Yes" });
    await press(page, "Save");
    await see(page.getByRole("dialog"), "'Credit' needs a number");
    await submit(page, { Credit: "1 200,50" });
    await see(region(page, "Contact"), "4 Mar 2021");
    const { held } = await firm.admin.call("contacts/get", { id: contact });
    assert.deepEqual(held.properties, {
      Hobby: "Touring",
      credit: "1200.50",
      member_since: "2021-03-04",
      newsletter: "yes",
    });

    await press(page, "Back");
    await page.getByRole("link", { name: "Companies" }).click();
    await press(page, "New company");
    await submit(page, { Name: "Couriers Ltd", "E-mail domains": "@Couriers.test", Plan: "Basic" });
    await see(page, "couriers.test");
    await press(page, "Edit company");
    await submit(page, { Plan: "Gold" });
    await see(page, "Gold");
    await page.getByRole("link", { name: "Contacts" }).click();
    await page.getByRole("link", { name: "Elena" }).click();
    await press(page, "Set company");
    await pickByKeys(page, "Company", "cour");
    await see(region(page, "Contact"), "Plan: Gold");
    await page.getByRole("link", { name: "Couriers Ltd" }).click();
    await page.getByRole("table", { name: "Contacts" }).getByRole("link", { name: "Elena" }).waitFor();
    await until(async () => String(await titlesIn(page, "Unsolved cases")) === "Fleet service");
    await assertUsable(page);
    await page.getByRole("link", { name: "Show in Cases" }).click();
    await listsCases(page, "Fleet service");
    await button(page, "Remove Company: Couriers Ltd").waitFor();

    const agent = await (await firm.agent("Ana")).page("/contacts/companies");
    await agent.getByRole("link", { name: "Couriers Ltd" }).click();
    await see(agent, "Fleet service");
    assert.equal(await button(agent, /company/).count(), 0);

    await page.goBack();
    await press(page, "Delete company");
    await submit(page, {}, "Delete");
    await see(page, "There are no companies yet");
    assert.equal((await firm.admin.call("contacts/get", { id: contact })).company, null);
  });
});
