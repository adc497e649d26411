// What an administrator sees of references and stale forms. catalogue.test.js has the rules for each kind.

import assert from "node:assert/strict";
import { it } from "node:test";
import { assertAccessible, fill, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { eventuallyEqual } from "../harness/browser/eventually.js";
import { goTo } from "../harness/browser/navigation.js";
import { openQueue } from "../harness/browser/page-form.js";
import { company } from "../harness/company.js";
import { sharedAccount } from "../harness/shared-account.js";
import { KINDS } from "./catalogue-kinds.js";

const account = sharedAccount();

it(
  "an administrator is warned before a deletion, finds what it broke, and undoes no colleague",
  needsBrowser,
  async () => {
    const firm = await company(account);
    const { admin } = firm;
    const queue = { id: firm.billing, name: "Billing" };
    const flow = await KINDS.flow.create(firm, "Invoices", { queue });
    await KINDS.sla_policy.create(firm, "Gold", { queue });
    await KINDS.marked_day.create(firm, "Christmas", { queue });
    for (const name of ["North", "East", "South", "West"]) await KINDS.group_mapping.create(firm, name, { queue });
    await KINDS.rule.create(firm, "Block the sender", { disposition: { name: "Spam" } });

    const page = await admin.page("/admin/queues");
    const dialog = page.getByRole("dialog");
    await page.getByRole("row", { name: "Billing" }).getByRole("button", { name: "Delete" }).click();
    await see(dialog, "customers go to the flow’s fallback queue");
    await see(dialog, "4 in all");
    assert.deepEqual(await dialog.getByRole("link").allTextContents(), ["Invoices", "Gold", "Christmas"]);
    await assertAccessible(page);
    await press(dialog, "Delete");
    await dialog.waitFor({ state: "detached" });

    await openQueue(page, "Support", "General");
    await fill(page, { Dispositions: "Solved" });
    await press(page, "Save");
    await see(dialog, "Block the sender");
    await press(dialog, "Remove");
    await eventuallyEqual(
      async () => (await admin.call("Admin/ListQueues")).queues[0].settings.dispositions,
      ["Solved"],
    );

    await goTo(page, "/admin/sla");
    await see(page, "Deleted: Billing (Queue)");
    await goTo(page, "/admin/failures");
    const link = page.getByRole("row", { name: "Deleted: Billing (Queue)" }).getByRole("link", { name: "Invoices" });
    assert.match(await link.getAttribute("href"), new RegExp(`^/flows/${flow}`));
    await assertAccessible(page);

    const role = { name: "Night lead", rights: ["live.view", "reports.view"] };
    const { id } = await admin.call("roles/save", { role });
    await goTo(page, `/admin/roles/${id}`);
    await fill(page, { Description: "At night" });
    await admin.call("roles/save", { role: { ...role, id, rights: ["live.view"] } });
    await press(page, "Save");
    await see(page, /someone else has changed this/i);
    assert.deepEqual((await admin.call("roles")).roles.find((one) => one.id === id).rights, ["live.view"]);
  },
);
