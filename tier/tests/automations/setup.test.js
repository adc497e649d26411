// The likeliest mistakes in setting up a connection, and what the screen says about each.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Answer } from "../harness/automations/mock-service.js";
import { action, companyWithApp, connect, LOOPBACK, saveRule, settledRuns } from "../harness/automations/rules.js";
import { EXTERNAL_ID, salesforce } from "../harness/automations/salesforce.js";
import { slack } from "../harness/automations/slack.js";
import { receiver } from "../harness/automations/webhook-receiver.js";
import { zendesk } from "../harness/automations/zendesk.js";
import { needsBrowser, press } from "../harness/browser/chromium.js";
import { testOnScreen } from "../harness/browser/health-dialog.js";
import { sharedAccount } from "../harness/shared-account.js";

const CREDENTIALS = "The service rejected the credentials";
const NOT_ALLOWED = "The service does not allow this";
const BAD_ADDRESS = "The address cannot be used";
const BUSY = "The service’s rate limit was reached";

const AFTER_SIGN_IN = { when: ({ path }) => !path.includes("oauth") };
const wrongSecret = (name) => (service) => service.save({}, { [name]: "mistaken" });
const wrongAddress = (service) => service.save({ address: `${service.url}/home` });
const limitReached = (service) => service.fail("busy", AFTER_SIGN_IN);

async function postWithoutInvitation(service, firm) {
  await saveRule(firm, "started", [action("slack", service, { text: "Hi", channel: "#board" })], {
    name: service.name,
  });
  await firm.talk();
  await settledRuns(firm);
}

/** Leaves the connections for the automation log, and reads the cause of a rule's run. */
async function runOnScreen(page, name) {
  await page.getByRole("link", { name: "Automation log" }).click();
  await press(page, name);
  return page.getByRole("dialog").locator(".run-cause").innerText();
}

/** Each mistake has its cause and its remedy, and the way to see them if that is not Test. */
const SERVICES = {
  Zendesk: {
    start: zendesk,
    checks: ["Verified Tickets can be read", "Not verified Tickets can be created and solved"],
    mistakes: [
      [wrongSecret("client_secret"), CREDENTIALS, "its whole secret"],
      [({ me }) => Object.assign(me, { role: "end-user" }), NOT_ALLOWED, "Have a Zendesk administrator create"],
      [wrongAddress, BAD_ADDRESS, "such as acme.zendesk.com"],
      [(service) => Object.assign(service, { hasSupportPlan: false }), "requires payment", "Activate or renew Support"],
      [limitReached, BUSY, "share Zendesk’s limit"],
    ],
  },
  Salesforce: {
    start: salesforce,
    checks: ["Verified Cases have a unique External ID field", "/100000", "Not verified Cases pass your validation"],
    mistakes: [
      [wrongSecret("client_secret"), CREDENTIALS, "Copy the consumer key and secret again"],
      [(service) => Object.assign(service, { hasRunAsUser: false }), "no user to run as", "choose a “Run as” user"],
      [wrongAddress, BAD_ADDRESS, "Check the My Domain"],
      [({ objects }) => delete objects.Case[EXTERNAL_ID], "lack the External ID field", "Object Manager"],
      [limitReached, "daily quota is used up", "other programs share it"],
    ],
  },
  Slack: {
    start: slack,
    checks: ["Verified The token has the scope chat:write", "Not verified Posts reach the channel"],
    mistakes: [
      [wrongSecret("token"), CREDENTIALS, "Copy the bot token"],
      [(service) => Object.assign(service, { scopes: ["commands"] }), NOT_ALLOWED, "Add the bot scope chat:write"],
      [wrongAddress, BAD_ADDRESS, "leave the Slack URL empty"],
      [limitReached, BUSY, "one post per second"],
      [postWithoutInvitation, "channel cannot be posted to", "Invite the bot", runOnScreen],
    ],
  },
  HTTP: {
    start: () => receiver("oauth"),
    checks: ["Verified The token server issues a token", "Not verified The server accepts webhooks"],
    mistakes: [
      [wrongSecret("client_secret"), CREDENTIALS, "Check the type of authentication"],
      [(service) => service.save({ scope: "everything" }), NOT_ALLOWED, "Check the scope"],
      [(service) => service.fail(new Answer(301), AFTER_SIGN_IN), BAD_ADDRESS, "must not redirect"],
      [(service) => service.save({ auth: "none" }, {}), CREDENTIALS, "Check the type of authentication"],
      [limitReached, BUSY, "raise the server’s limit"],
    ],
  },
};

function assertShown(screen, texts) {
  for (const text of texts) assert.ok(screen.includes(text), `"${text}" is missing from: ${screen}`);
}

describe("setting up a connection", needsBrowser, () => {
  const account = sharedAccount({ args: LOOPBACK, saveRule, settledRuns });

  for (const [name, { start, checks, mistakes }] of Object.entries(SERVICES))
    it(`${name}: Test lists its checks and writes nothing, and each mistake shows its cause and remedy`, async () => {
      const firm = await companyWithApp(account);
      const correct = await connect(firm, await start(), { name });
      for (const [at, [make]] of mistakes.entries())
        await make(await connect(firm, await start(), { name: `Mistake ${at}` }), firm);

      const page = await firm.admin.page("/admin/connections");
      assertShown(await testOnScreen(page, name), checks);
      assert.deepEqual(
        correct.writes().filter(({ path }) => path !== "/api/auth.test"),
        [],
      );
      for (const [at, [, cause, remedy, look = testOnScreen]] of mistakes.entries())
        assertShown(await look(page, `Mistake ${at}`), [cause, remedy]);
    });
});
