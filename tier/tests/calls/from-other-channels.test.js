// The button "Call" in conversations of SMS, e-mail and social channels, with the simulated phone.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { button, fill, log, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { automatic } from "../harness/browser/desk.js";
import { company } from "../harness/company.js";
import { mailServer, needsMail } from "../harness/mail/servers.js";
import { messengerPage, whatsappLine } from "../harness/messaging/meta.js";
import { digits, LOOPBACK } from "../harness/messaging/mock-provider.js";
import { smsLine } from "../harness/messaging/twilio.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { agentAt, callsOf, simulatedLine } from "../harness/voice/company.js";

const TEXT = "Please call me";

/** A customer who writes from a number is called there. For any other, the agent types one. */
const CHANNELS = {
  SMS: {
    number: "+34622000001",
    write: async (firm, mode, number) => (await smsLine(firm, { mode })).write(number, TEXT),
  },
  WhatsApp: {
    number: "+34622000002",
    write: async (firm, mode, number) => (await whatsappLine(firm, { mode })).write({ number }, TEXT),
  },
  Messenger: {
    number: "+34622000003",
    isTyped: true,
    write: async (firm, mode) => (await messengerPage(firm, { mode })).write(digits(), TEXT),
  },
  "e-mail": {
    ...needsMail,
    number: "+34622000004",
    isTyped: true,
    async write(firm, mode) {
      const mail = await mailServer();
      await mail.touchpoint(firm, { mode });
      await mail.send({ text: TEXT });
    },
  },
};

const bar = (page) => page.getByRole("region", { name: "Call", exact: true });

describe("a call from a written conversation", needsBrowser, () => {
  const account = sharedAccount({ args: LOOPBACK });

  async function atDesk({ write, number }) {
    const firm = await company(account);
    await simulatedLine(firm, firm.billing);
    const page = await (await agentAt(firm, "Ana", "204")).page();
    await write(firm, automatic(firm.support), number);
    await see(log(page), TEXT);
    return { firm, page, written: (await firm.live())[0] };
  }

  for (const [name, channel] of Object.entries(CHANNELS))
    it(`of ${name} reaches the customer, and is linked to it`, { skip: channel.skip }, async () => {
      const { firm, page, written } = await atDesk(channel);
      await press(page, "Call");
      if (channel.isTyped) await submit(page, { Number: channel.number }, "Call");
      await see(bar(page), /On a call with/);
      await see(log(page), "Ana called the customer");
      const [{ number, continues, contact }] = await callsOf(firm);
      assert.deepEqual([number, continues, contact], [channel.number, written.id, written.contact]);

      await press(page, "Hang up");
      await button(page, /^Call, .*Answered$/).waitFor();
      await until(async () => `${(await firm.live()).map(({ id }) => id)}` === written.id);
    });

  it("goes out at the line that the agent chooses", async () => {
    const { firm, page } = await atDesk({ ...CHANNELS.SMS, number: "+34622000005" });
    const second = await simulatedLine(firm, firm.billing, { name: "Second line" });
    await page.reload();
    await press(page, "Call");
    await fill(page.getByRole("dialog"), { Line: "Second line (Simulated phone)" });
    await submit(page, {}, "Call");
    await see(bar(page), /On a call with/);
    assert.equal((await callsOf(firm))[0].touchpoint, second);
    await press(page, "Hang up");
  });
});
