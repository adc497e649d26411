// During an upgrade, the cluster may stay at the previous feature level. Calls then work without what the next one adds.

import assert from "node:assert/strict";
import { it } from "node:test";
import { sharedAccount } from "../harness/shared-account.js";
import { AT_LOOPBACK } from "../harness/voice/company.js";
import { trunkCentre } from "../harness/voice/trunk-centre.js";

const node = { args: ["--previous-level"], env: { CENTRALITA_ALLOW_TEST_FAULTS: "1" } };
const account = sharedAccount({ args: AT_LOOPBACK, node });

it("calls are taken and made at the previous feature level", async () => {
  const { hire, ring, reaches } = await trunkCentre(account, { prefixes: ["+346", "2", "112"] });
  await hire();
  await reaches(await ring("+34600111222"), "talking");
  await reaches(await (await hire("Ben", "202")).dial({ number: "+34600111333" }), "talking");
  await reaches(await (await hire("Eva", "203")).dial({ number: "112" }), "talking");
  assert.match(await account.cluster.ctl("level"), /\b18\b/);
});
