// An agent calls a bare number, with the simulated phone.

import assert from "node:assert/strict";
import { it } from "node:test";
import { assertAccessible, fill, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { company } from "../harness/company.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { agentAt, callsOf, silentDesk, simulatedLine } from "../harness/voice/company.js";

const account = sharedAccount();

async function centre() {
  const firm = await company(account);
  await simulatedLine(firm, firm.billing, { prefixes: ["+34", "2", "112"] });
  return firm;
}

it("files a known number under its contact, and calls a new number or an extension", async () => {
  const firm = await centre();
  const app = await firm.app();
  await app.call("Start", { customer: { id: "carla", name: "Carla", phone: "+34622000001" } });
  const names = { "622 00 00 01": "Carla", "622 00 00 02": "+34622000002", 205: "205" };
  for (const [at, [number, expected]] of Object.entries(names).entries()) {
    const agent = await agentAt(firm, `Agent ${at}`, `21${at}`, [firm.billing]);
    const { id } = await agent.call("calls/start", { number, epoch: (await silentDesk(agent)).epoch });
    const call = await until(async () => (await callsOf(firm)).find((one) => one.id === id && one.call.answered_at));
    assert.equal(call.name || call.unverified_name, expected);
  }
});

it("the desk has a dial pad, its search offers to call, and an emergency call is announced", needsBrowser, async () => {
  const firm = await centre();
  // The simulated phone with this ending is busy.
  const agent = await agentAt(firm, "Ana", "2486");
  const ana = await agent.page("/desk");
  const dialog = ana.getByRole("dialog", { name: "Call a number" });
  await press(ana, "Call a number");
  await fill(dialog, { Number: "911" });
  await press(dialog, "Call");
  await see(dialog, /in an emergency, use another phone/);
  await assertAccessible(ana);
  await press(dialog, "Cancel");

  await ana.getByRole("link", { name: "Contacts", exact: true }).click();
  await ana.locator("main input.narrow").fill("+34 622 00 00 03");
  await press(ana, /^Call .\+34 622/);
  assert.equal(await dialog.getByLabel("Number").inputValue(), "+34 622 00 00 03");
  await press(dialog, "Cancel");
  await dialog.waitFor({ state: "hidden" });
  await ana.keyboard.press("Control+k");
  await ana.getByRole("dialog").getByRole("searchbox").fill("205");
  await press(ana.getByRole("dialog"), /^Call .205/);
  await press(dialog, "Cancel");
  await ana.getByRole("link", { name: "Desk", exact: true }).click();

  const admin = await firm.admin.page("/history");
  await ana.locator(".finder").getByRole("searchbox").fill("112");
  await press(ana, /^Call .112.$/);
  await submit(ana, {}, "Call");
  const bar = ana.getByRole("region", { name: "Call", exact: true });
  await see(bar, /use another phone now/);
  await agent.call("phones/save", { phone: "204" });
  await press(bar, "Call again");
  await see(bar, /On a call with .112 \(emergency\)/);
  await see(admin.locator(".notice"), /Ana. dialled an emergency number/);
});
