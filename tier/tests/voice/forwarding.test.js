// A flow's Forward step with real phones.

import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { company } from "../harness/company.js";
import { assign, flowOf, pathOf, publish, step } from "../harness/flows.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { AT_LOOPBACK, audioLine, hasCalls, nothingIsHeld, PATIENT, settles } from "../harness/voice/company.js";
import { needsPhones } from "../harness/voice/namespace.js";
import { startPbx } from "../harness/voice/pbx.js";
import { hearEachOther, phone } from "../harness/voice/phones.js";
import { firstCall, runOf } from "../harness/voice/spoken-flows.js";

describe("a Forward step", needsPhones(), () => {
  const account = sharedAccount({ args: AT_LOOPBACK });

  let pbx;
  before(async () => {
    pbx = await startPbx();
  });

  it("stops the ringing when a supervisor takes the call out of its flow", async () => {
    const [pepe, asleep] = await Promise.all([phone("+34600111333"), phone("+34600999666")]);
    const firm = await company(account, PATIENT);
    const flow = await publish(firm, flowOf([step("out", "forward", { number: asleep.number })]));
    pepe.dial((await audioLine(firm, pbx, { flow })).user);
    await until(() => asleep.calls.length);
    await firm.admin.call("conversations/leave-flow", { id: (await firstCall(firm)).id });
    await asleep.isIdle();
    await hasCalls(firm, "waiting");
    await pepe.hangUp();
  });

  it("takes an overflow past a phone that rings out, and leaves the caller with the one that answers", async () => {
    const [rosa, asleep, onDuty] = await Promise.all([
      phone("+34600111222"),
      phone("+34600999777"),
      phone("+34600999888", { answers: true }),
    ]);
    const firm = await company(account, PATIENT);
    const steps = [
      assign("wait", "Support", { wait_s: 1 }, { timeout: "first" }),
      step("first", "forward", { number: asleep.number }, { no_answer: "second" }),
      step("second", "forward", { number: onDuty.number }),
    ];
    const line = await audioLine(firm, pbx, { ring_s: 5, flow: await publish(firm, flowOf(steps)) });
    rosa.dial(line.user);
    assert.equal(pathOf(await runOf(firm)), "wait>timeout first>no_answer second");
    await hasCalls(firm, "forwarded by system");
    await nothingIsHeld(firm);
    await asleep.isIdle();
    await hearEachOther(rosa, onDuty);

    await onDuty.hangUp();
    await rosa.isIdle();
    const minutes = async () => (await firm.admin.call("daily-limits")).find(({ kind }) => kind === "call_minutes");
    await settles(async () => (await minutes()).used, 1);
  });
});
