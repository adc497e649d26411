// A trunk sends its calls to one address, behind which any of three instances may get them. sipp is the caller.

import assert from "node:assert/strict";
import { after, describe, it } from "node:test";
import { company, setUp, user } from "../harness/company.js";
import { cleanUp, folder, freeAddress, needsPostgres, postgres, start, until } from "../harness/processes.js";
import { hasCalls, nothingIsHeld, portsOf, settles, voiceLine } from "../harness/voice/company.js";
import { launchPeer, needsPhones, ownPorts } from "../harness/voice/namespace.js";
import { sipTrunk } from "../harness/voice/trunk.js";

const PORT = 5060;

/** Makes a call with sipp's own scenario, which repeats its INVITE as RFC 3261 says, and hangs up at the answer. */
async function callAt({ ip }) {
  const port = ownPorts(8);
  const ports = ["-p", port, "-cp", port + 2, "-mp", port + 4].map(String);
  const args = ["-sn", "uac", "-nostdin", "-m", "1", "-i", "127.0.0.1", ...ports, `${ip}:${PORT}`];
  const caller = launchPeer("sipp", args, { cwd: folder() });
  const [status] = await caller.ended;
  assert.equal(status, 0, caller.output.slice(-2000));
}

describe("a trunk with a fixed address", { ...needsPostgres, ...needsPhones() }, () => {
  after(cleanUp);

  it("has its calls answered at every instance, also after the loss of the active one", async (t) => {
    const [database, address, trunk] = [await postgres({ isMigrated: true }), await freeAddress(), await sipTrunk()];
    await start(["serve", "--data", folder(), "--shards", "1", "--listen", address]);
    const shared = ["--cluster", address, "--store", database.url, "--data", folder()];
    const instances = [];
    for (const ip of ["127.0.0.2", "127.0.0.3", "127.0.0.4"]) {
      const forCalls = ["--webhook-networks", "127.0.0.0/8", "--sip-listen", ip];
      // Of two instances with this flag, at least one is a standby.
      if (instances.length) forCalls.push("--sip-address", ip);
      instances.push(Object.assign(await start(["web", "--web", await freeAddress(), ...shared, ...forCalls]), { ip }));
    }
    const account = await setUp(instances[0].web, await instances[0].link());
    const firm = await company(account);
    const settings = { server: trunk.address, registers: false, port: PORT, carries_audio: true };
    const line = await voiceLine(firm, { is_enabled: true, ...settings });
    const hasPort = (instance) => portsOf(instance).includes(`udp ${PORT}`);
    await until(() => instances.every(hasPort));
    await until(() => instances.some(({ output }) => output.includes("is silent until you set media_servers")));
    await Promise.all(instances.map(callAt));
    await hasCalls(firm, ...Array(3).fill("abandoned by customer"));

    const ports = await database.sql("SELECT position FROM lease WHERE kind = 'switchboard'");
    const active = instances.find(({ ip }) => ports.includes(`${ip}:${PORT}`));
    const others = instances.filter((instance) => instance !== active);
    firm.admin = user({ ...account, web: others[0].web }, firm.domain);
    const killedAt = performance.now();
    await active.stop("SIGKILL");
    await Promise.all(others.map(callAt));
    t.diagnostic(`both calls were answered ${Math.round(performance.now() - killedAt)} ms after the kill`);
    await hasCalls(firm, ...Array(5).fill("abandoned by customer"));
    await nothingIsHeld(firm);

    await line.save({ is_enabled: false });
    await settles(() => others.map(hasPort), [false, false]);
  });
});
