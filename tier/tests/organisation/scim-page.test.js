import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { mockProvider } from "../harness/auth/oidc-provider.js";
import { identityProvider, USER } from "../harness/auth/scim.js";
import { assertAccessible, fill, idle, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { eventuallyEqual } from "../harness/browser/eventually.js";
import { pageForm, saveForm } from "../harness/browser/page-form.js";
import { company, user } from "../harness/company.js";
import { withOrganisation } from "../harness/organisation.js";
import { sharedAccount } from "../harness/shared-account.js";

describe("the page for provisioning", () => {
  const account = sharedAccount();

  it("an administrator maps groups, resolves a refusal, and names the claim", needsBrowser, async () => {
    const firm = withOrganisation(account, await company(account));
    const scim = await identityProvider(account.web, firm.admin);
    const [ana, ben] = [await scim.user("Ana Ruiz"), await scim.user("Ben Okafor")];
    await scim.group("Team North", [ana, ben]);
    await scim.group("Billing <b>experts</b>", [ben]);
    await firm.team("Night", [ana]);
    const conflict = { schemas: [USER], userName: ana.userName, active: false };
    await scim.send("PUT", `/Users/${(await scim.user("Carla Sol")).id}`, conflict);
    const { web } = (await mockProvider(account)).tier;
    const page = await user({ ...account, web }, firm.domain).page("/admin/provisioning");
    await see(page, `${web}/scim/v2`);
    const form = pageForm(page);

    await press(page, "New mapping");
    await form.getByLabel("Group", { exact: true }).fill("Team *");
    await form.getByLabel("Give a role").check();
    await form.getByRole("combobox", { name: "Role" }).selectOption({ label: "Agent" });
    await form.getByLabel("In a team").selectOption({ label: "Member" });
    await form.getByRole("checkbox", { name: "Support" }).check();
    await assertAccessible(page);
    await saveForm(page);
    await see(page, "Member of the team that * names");
    await see(page, "1 person did not get everything");
    await see(page, /another team manually/);
    const refused = page.getByRole("table", { name: "Refused deactivations" });
    await see(refused, /a user name that another person has/);
    await assertAccessible(page);
    await press(refused, "Dismiss");
    await refused.waitFor({ state: "detached" });

    await page.getByLabel("Search groups").fill("BILL");
    await see(page, "Showing 1 of 2 groups.");
    await press(page, "Add a mapping");
    await form.getByRole("checkbox", { name: "Billing" }).check();
    await saveForm(page);
    await see(page.getByRole("table", { name: "Group mappings" }), "Billing <b>experts</b>");
    await firm.settle(web);
    const { desk } = await firm.admin.call("people/get", { id: ben.id });
    assert.deepEqual(desk.queues.toSorted(), [firm.support, firm.billing].sort());

    await firm.move([ana], "");
    await press(page, "Try again");
    await page.getByText("did not get everything").waitFor({ state: "detached" });

    await fill(page, { "Claim with the groups": "groups" });
    await page.getByLabel("A sign-in without the claim").check();
    await page.getByRole("link", { name: "Teams", exact: true }).click();
    await press(page, "Keep editing");
    await press(page, "Save");
    await idle(page);
    await see(page, "Saved");
    await press(page.getByRole("row", { name: "Team *" }), "Edit");
    await eventuallyEqual(() => form.getByRole("checkbox", { name: "Support" }).isChecked(), true);
    const { claim, missing_claim_removes_groups } = await firm.admin.call("provisioning");
    assert.deepEqual([claim, missing_claim_removes_groups], ["groups", true]);
  });
});
