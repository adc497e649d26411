// Targets and dispositions of many queues at once, and the targets of a queue's channels.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { assertAccessible, fill, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { eventuallyEqual } from "../harness/browser/eventually.js";
import { goTo } from "../harness/browser/navigation.js";
import { openQueue, saveForm } from "../harness/browser/page-form.js";
import { company } from "../harness/company.js";
import { sharedAccount } from "../harness/shared-account.js";

const account = sharedAccount();

const targets = { email: { percent: 90, within_ms: 4 * 3_600_000 } };

const listed = async (admin) => (await admin.call("Admin/ListQueues")).queues;
const dispositions = async (admin) => (await listed(admin)).map(({ settings }) => settings.dispositions);
const required = async (admin) => (await listed(admin)).map(({ settings }) => settings.disposition_required);

describe("a change of many queues", () => {
  it("sets and removes their target, and keeps their rules", async () => {
    const { admin, support, billing } = await company(account);
    const policy = { rules: [{ after_ms: 60_000, add_queue: billing }] };
    await admin.call("Admin/ChangeQueue", { queue: support, policy, mask: ["policy"] });
    const [former] = await listed(admin);
    const change = (wanted) => admin.call("queues/change", { queues: [support, billing], ...wanted });
    const target = { percent: 90, within_ms: 30_000 };
    assert.deepEqual(await change({ target }), []);
    const changed = await listed(admin);
    assert.deepEqual(changed[0].policy.policy, { ...former.policy.policy, target });
    assert.deepEqual([changed[0].settings, changed[1].policy.policy.target], [former.settings, target]);
    await change({ target });
    assert.equal((await listed(admin))[0].version, changed[0].version, "a repeat changes nothing");
    await change({ remove_target: true });
    assert.deepEqual((await listed(admin))[0].policy.policy, former.policy.policy);
    await assert.rejects(change({ target: { percent: 80, within_ms: 0 } }), { code: "target_out_of_range" });
  });

  it("adds, removes, replaces and requires dispositions", async () => {
    const { admin, support, billing } = await company(account);
    const change = (wanted) => admin.call("queues/change", { queues: [support, billing], ...wanted });
    await change({ add_dispositions: ["solved", " Refunded "], disposition_required: true });
    assert.deepEqual(await dispositions(admin), [
      ["Solved", "Spam", "Refunded"],
      ["solved", "Refunded"],
    ]);
    await change({ remove_dispositions: ["SOLVED"] });
    assert.deepEqual(await dispositions(admin), [["Spam", "Refunded"], ["Refunded"]]);
    assert.deepEqual(await required(admin), [true, true]);
    await change({ dispositions: ["Done"], disposition_required: false });
    assert.deepEqual(await dispositions(admin), [["Done"], ["Done"]]);
    assert.deepEqual(await required(admin), [false, false]);
  });

  it("names the queues that it leaves out, and refuses those of another workspace", async () => {
    const { admin, support, billing } = await company(account);
    const { id: deleted } = await admin.call("Admin/CreateQueue", { settings: { name: "Gone" } });
    await admin.call("Admin/DeleteQueue", { id: deleted });
    // With its own two, Support would have more than a queue can hold.
    const add_dispositions = Array.from({ length: 256 }, (_, at) => `Result ${at}`);
    const leftOut = await admin.call("queues/change", { queues: [support, billing, deleted], add_dispositions });
    assert.deepEqual(
      leftOut.map(({ name }) => name),
      ["Support", deleted],
    );
    assert.deepEqual(await dispositions(admin), [["Solved", "Spam"], add_dispositions]);
    const other = await company(account);
    await assert.rejects(other.admin.call("queues/change", { queues: [support] }), { status: 403 });
    const queues = Array.from({ length: 51 }, (_, at) => `${support}${at}`);
    await assert.rejects(admin.call("queues/change", { queues }), { code: "too_many" });
  });
});

describe("the targets of a queue's channels", () => {
  it("are checked and audited, and outlast a change of the queue", async () => {
    const firm = await company(account);
    const { admin, support: queue } = firm;
    const save = (user, changes) => user.call("queues/save-channel-targets", { queue, targets, ...changes });
    await save(admin);
    const [entry] = (await admin.call("audit")).rows;
    assert.deepEqual(
      [entry.action, entry.subject],
      ["queues/save-channel-targets", `${firm.domain}, ${queue}, Support`],
    );

    const sam = await firm.agent("Sam", [], "supervisor");
    await assert.rejects(save(sam), { status: 403 });
    await assert.rejects(save((await company(account)).admin), { status: 403 });
    await assert.rejects(save(admin, { queue: sam.agent }), { status: 404 });
    const tooHigh = { sms: { percent: 101, within_ms: 1000 } };
    await assert.rejects(save(admin, { targets: tooHigh }), { code: "channel_target_out_of_range" });

    await admin.call("Admin/ChangeQueue", { queue, settings: { name: "Renamed" }, mask: ["name"] });
    assert.match(JSON.stringify(await admin.call("flows/names")), /Renamed/);
    assert.deepEqual(await admin.call("queues/channel-targets"), { [queue]: targets });
    await save(admin, { targets: {} });
    assert.deepEqual(await admin.call("queues/channel-targets"), {});
  });
});

describe("targets and dispositions in a browser", () => {
  it("are set on the queue's page, and for many queues from the list", needsBrowser, async () => {
    const { admin, support, billing } = await company(account);
    const page = await admin.page("/admin/queues");
    await openQueue(page, "Support", "Targets");
    const group = page.getByRole("group", { name: "Channel targets" });
    await press(group, "Add");
    await assertAccessible(page);
    await fill(group, { Channel: "E-mail", "Target (%)": "90", "Answered within": "4 h" });
    await page.getByRole("link", { name: "Members" }).click();
    await press(page, "Keep editing");
    await saveForm(page);
    await page.getByRole("link", { name: "Back" }).click();
    await see(page, "E-mail: 90% in 4 h");
    assert.deepEqual(await admin.call("queues/channel-targets"), { [support]: targets });

    async function openForBoth(change) {
      await page.getByLabel("Select this page").check();
      await press(page.locator(".selection"), change);
    }
    async function save(values) {
      await fill(page.getByRole("dialog"), values);
      await press(page, "Save");
      await page.getByRole("checkbox", { name: "Select this page", checked: false }).waitFor();
    }
    const sms = { percent: 80, within_ms: 300_000 };
    await openForBoth("Service target");
    await assertAccessible(page);
    await save({ Channel: "SMS", "Answered within": "5 min" });
    assert.deepEqual(await admin.call("queues/channel-targets"), {
      [support]: { ...targets, sms },
      [billing]: { sms },
    });
    await openForBoth("Service target");
    await save({ Channel: "SMS", Change: "Remove the target" });
    assert.deepEqual(await admin.call("queues/channel-targets"), { [support]: targets });
    await openForBoth("Service target");
    await save({ "Answered within": "45 s" });
    await eventuallyEqual(() => page.getByRole("row", { name: /80% in 45/ }).count(), 2);

    await openForBoth("Dispositions");
    await press(page, "Save");
    await see(page, "Enter at least one disposition.");
    await save({ Dispositions: "Refunded", "Choosing a disposition": "Is required" });
    assert.deepEqual(await required(admin), [true, true]);
    assert.deepEqual(await dispositions(admin), [["Solved", "Spam", "Refunded"], ["Refunded"]]);

    // Earlier releases gave out this address, which has no tab.
    await goTo(page, `/admin/queues/${billing}`);
    await see(page, "This queue has no members yet.");
  });
});
