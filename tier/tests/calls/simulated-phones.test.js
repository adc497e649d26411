// The simulated phones of `centralita try`.

import assert from "node:assert/strict";
import { after, afterEach, before, describe, it } from "node:test";
import { assertAccessible, closePages, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { post } from "../harness/company.js";
import { example, withoutAudio } from "../harness/example.js";
import { cleanUp, until } from "../harness/processes.js";

describe("the example's phones", () => {
  let shop;
  before(async () => {
    shop = await example();
    await withoutAudio(shop);
  });
  afterEach(closePages);
  after(cleanUp);

  it("the customer rings the shop, and Ana answers at the desk and hangs up", needsBrowser, async () => {
    const [desk, phone] = [await shop.admin.page("/desk"), await shop.admin.page("/try/call")];
    await press(phone, "Call the shop");
    await see(phone, "Ringing at the shop…");
    await press(desk, "Answer");
    await see(phone, "Talking to an agent");
    await assertAccessible(phone);
    await press(desk.getByRole("region", { name: "Call", exact: true }), "Hang up");
    await see(phone, "No call");
  });

  it("the simulated colleague takes a call", async () => {
    const { admin, web } = shop;
    const to_queue = { queues: ["queue_1_3"], accept: { manual: { ring_ms: 120_000 } } };
    const settings = { address: "Workshop phone", channel: "CHANNEL_VOICE", to_queue };
    await admin.call("Admin/UpdateTouchpoint", { touchpoint: "touch_1_7", settings });
    const phone = (act) => post(`${web}/try/call`, { number: "+442079460142", act }, { origin: web });
    await until(async () => (await phone()).state === "idle");
    await phone("call");
    await until(async () =>
      (await admin.call("live")).conversations.rows.some(({ call }) => call?.state === "talking"),
    );
    await phone("hang_up");
    const ofBen = async () =>
      (await admin.call("conversations/history", { filter: { channel: "voice", agent: "agent_1_2" } })).rows;
    await until(async () => (await ofBen())[0]?.call.outcome === "completed");
  });

  it("an agent whose phone may not be dialled is named in the touchpoint's log", async () => {
    const { admin, web } = shop;
    const ben = (await admin.call("users")).find(({ agent }) => agent === "agent_1_2");
    await admin.call("phones/save", { user: ben.id, phone: "301" });
    await post(`${web}/try/call`, { number: "+442079460143", act: "call" }, { origin: web });
    const log = () => admin.call("entrances/log", { touchpoint: "touch_1_7" });
    const { kind, detail } = await until(async () => (await log()).find(({ cause }) => cause === "no_phone"));
    assert.deepEqual([kind, detail], ["ring", ben.name]);
  });
});
