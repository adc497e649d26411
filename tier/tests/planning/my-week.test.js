// An agent's own schedule, in the browser and as a calendar.

import assert from "node:assert/strict";
import { it } from "node:test";
import { assertAccessible, button, fill, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { blankPage } from "../harness/browser/navigation.js";
import { sharedAccount } from "../harness/shared-account.js";
import { date, draft, draftedCompany, ownShifts, publish, publishedCompany, shift, week } from "./published-week.js";

const account = sharedAccount();

/** These pages read their data again when they become visible. */
const returnTo = (page) => page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));

it("a calendar link follows its owner's published shifts until it is revoked or they are disabled", async () => {
  const { admin, ana, change } = await publishedCompany(account);
  const createLink = async () => (await ana.call("my-week/create-link", { language: "es" })).url;
  const status = async (url) => (await fetch(url)).status;
  const first = await createLink();
  const read = async () => (await fetch(first)).text();

  assert.equal((await fetch(first)).headers.get("content-type"), "text/calendar; charset=utf-8");
  const before = await read();
  assert.equal(before.match(/SUMMARY:Comida/g).length, 2);
  await draft(admin, ana, [shift(0, 7), shift(1, 6)]);
  assert.equal(await read(), before);
  await publish(admin);
  const after = await read();
  assert.ok(after.includes(`DTSTART:${week.replaceAll("-", "")}T070000Z`));
  assert.deepEqual(after.match(/^UID:.*/gm), before.match(/^UID:.*/gm));

  const second = await createLink();
  assert.deepEqual([await status(first), await status(second)], [404, 200]);
  await ana.call("my-week/revoke-link");
  assert.equal(await status(second), 404);
  const third = await createLink();
  await change(ana.id, { disabled: true });
  assert.equal(await status(third), 404);

  const audit = JSON.stringify(await admin.call("audit"));
  assert.match(audit, /my-week\/create-link/);
  assert.match(third, /ccl_/);
  assert.doesNotMatch(audit + account.server.output, /ccl_/);
});

it("an agent on a phone asks for a swap and for leave, and a planner approves both", needsBrowser, async () => {
  const { admin, ana, ben, domain } = await draftedCompany(account);
  const colleague = await ben.page();
  const menuEntry = colleague.getByRole("link", { name: "My schedule" });
  await colleague.getByRole("link", { name: "Desk" }).waitFor();
  assert.equal(await menuEntry.count(), 0);
  await publish(admin);
  await menuEntry.waitFor();

  const phone = await blankPage(account.web, ana, { viewport: { width: 390, height: 780 }, timezoneId: "Asia/Tokyo" });
  await phone.goto(`${account.web}/schedule?${new URLSearchParams({ domain, week })}`);
  await see(phone, "06:00–14:30");
  await press(phone, /^Swap Tue/);
  await see(phone, "No swap was found");
  await press(phone, "Close");
  await draft(admin, ben, [shift(3, 9)]);
  await publish(admin);
  await press(phone, /^Swap Tue/);
  await press(phone, /Ben You take Thu/);
  await see(phone, "Your shift stays yours");
  await submit(phone, { "Note (optional)": "<b>Dentist</b>" }, "Send request");
  await press(phone, "Ask for leave");
  await submit(phone, { "First day": date(0) }, "Send request");
  await press(phone, "Edit wishes");
  await press(phone, "Add a day");
  await submit(phone, { "I prefer to work within certain hours": true, From: "22:00", Until: "06:00", Date: date(9) });
  await see(phone, "22:00–06:00");
  await assertAccessible(phone);

  await see(menuEntry, "1");
  await menuEntry.click();
  await see(colleague, "Not published yet");
  await see(colleague, "<b>Dentist</b>");
  const planner = await admin.page("/planning/requests");
  const tab = planner.getByRole("link", { name: /^Requests/ });
  await see(tab, "1");
  await see(planner, "Nothing is waiting");
  await press(colleague, "Accept");
  await see(colleague, "Waiting for approval");
  await press(colleague, "Next week");
  await press(colleague, "Next week");
  await see(colleague, "Swap requested");

  await returnTo(planner);
  await see(tab, "2");
  await button(planner, "Review").last().click();
  await see(planner, "The swap breaks no rule");
  await submit(planner, {}, "Approve");
  await see(planner, "Nothing is waiting");
  await see(tab, "1");
  await assertAccessible(planner);
  await press(planner, "Review");
  await see(planner, "Shifts that will be removed");
  await submit(planner, { "Answer (optional)": "Enjoy it" }, "Approve");
  assert.deepEqual(await ownShifts(ana), [shift(3, 9)]);
  await returnTo(phone);
  await see(phone, "Enjoy it");
  await phone.getByRole("link", { name: "Desk" }).click();
  await press(phone, "Open it here");
  await phone.getByRole("combobox", { name: "Status" }).waitFor();

  await press(planner, "Enter leave");
  await fill(planner, { Agent: "Ben", "First day": date(1) });
  await press(planner, "Save");
  await press(planner, "Confirm");
  await button(planner, "Cancel leave").first().click();
  await submit(planner, {}, "Cancel leave");
  await see(planner, "Cancelled");
});
