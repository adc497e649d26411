// A caller behind NAT, an agent whose network passes only TCP port 443, and coturn as the manual sets it up.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, describe, it } from "node:test";
import { assertAccessible, closePages, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { company, setUp } from "../harness/company.js";
import { certificate, cleanUp, folder, onPath, ROOT, run, serve, until } from "../harness/processes.js";
import { browserPhone } from "../harness/voice/browser-phone.js";
import { PATIENT, portsOf, ringing, voiceLine } from "../harness/voice/company.js";
import { addInterface, launchPeer, needsPhones, ownPorts } from "../harness/voice/namespace.js";
import { phone } from "../harness/voice/phones.js";
import {
  homeBehindFirewall,
  NAT_ADDRESS,
  networkBehindNat,
  RELAY_ADDRESS,
  SIP_ADDRESS,
} from "../harness/voice/remote-networks.js";

const SECRET = "the secret of the relay";
const needsRelay = {
  skip: needsBrowser.skip || (!(onPath("turnserver") && onPath("nft")) && "the relay and the NAT need `./test voice`"),
};

async function startRelay(mediaAddress) {
  const home = folder();
  certificate(home);
  const [, manuals] = readFileSync(join(ROOT, "docs/operate/turn.md"), "utf8").match(/```ini\n(.*?)```/s);
  const settings = manuals
    .replaceAll(/^ +/gm, "")
    .replace("=SECRET", `=${SECRET}`)
    .replaceAll("/etc/coturn/tls", join(home, "server"))
    .replace(/(allowed-peer-ip=).*/, `$1${mediaAddress}`);
  writeFileSync(join(home, "turnserver.conf"), settings);
  const places = ["-L", RELAY_ADDRESS, "-l", "stdout", "--pidfile", join(home, "pid"), "-b", join(home, "users")];
  const relay = launchPeer("turnserver", ["-c", join(home, "turnserver.conf"), ...places]);
  await until(() => portsOf(relay).includes("tcp 443"));
}

describe("an agent behind a strict firewall", needsPhones(), () => {
  after(() => closePages().finally(cleanUp));

  it("is warned before the first call, and talks through the relay with a caller behind NAT", needsRelay, async () => {
    const secretFile = join(folder(), "turn.secret");
    writeFileSync(secretFile, `${SECRET}\r\n`);
    const mediaAddress = addInterface();
    const relay = ["--turn-servers", `turns:${RELAY_ADDRESS}:443`, "--turn-secret-file", secretFile];
    const network = await networkBehindNat();
    const trunk = [
      "--sip-listen",
      SIP_ADDRESS,
      "--webhook-networks",
      NAT_ADDRESS,
      "--media-latch-networks",
      NAT_ADDRESS,
    ];
    const server = await serve({ args: [...trunk, "--media-address", mediaAddress, ...relay] });
    const firm = await company(await setUp(server.web, await server.link()), PATIENT);
    const port = ownPorts();
    const fixedAddress = { server: NAT_ADDRESS, registers: false, port, is_enabled: true, carries_audio: true };
    const line = await voiceLine(firm, { mode: ringing(firm.billing), ...fixedAddress });
    const { wrap } = await homeBehindFirewall(server.web);
    // The relay's certificate is not a public one, and it has no name here.
    const flags = [
      "--ignore-certificate-errors",
      `--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE ${RELAY_ADDRESS}`,
    ];
    const ana = await browserPhone(await firm.agent("Ana", [firm.billing]), { wrap, flags });
    await see(ana.bar, "Audio cannot reach the media server");
    await assertAccessible(ana.page);

    await startRelay(mediaAddress);
    await press(ana.bar, "Try again");
    await ana.bar.getByText("Audio cannot reach the media server").waitFor({ state: "hidden" });
    const rosa = await phone("+34600111222", { network });
    rosa.command("dial", `sip:${line.user}@${SIP_ADDRESS}:${port}`);
    await ana.answer();
    await Promise.all([ana.hearsOnly(rosa), rosa.hearsOnly(ana)]);
    assert.match(rosa.trace(), /c=IN IP4 192\.168\.1\.2/);
    await ana.bar.getByTitle("The audio passes a relay").waitFor();
    const [{ username, credential }] = await ana.page.evaluate(() => probe.peers.at(-1).getConfiguration().iceServers);
    assert.ok(Number.parseInt(username, 10) <= Date.now() / 1000 + 3600 && !credential.includes(SECRET));
    await rosa.hangUp();
  });

  it("needs a secret for its relay, and an address that browsers take", () => {
    const refusalOf = (...flags) => run("serve", "--data", folder(), "--web", "127.0.0.1:0", ...flags).stderr;
    assert.match(refusalOf("--turn-servers", "turns:turn.example.com:443"), /turn_servers needs turn_secret_file/);
    assert.match(refusalOf("--turn-servers", "turn.example.com:443"), /it looks like turns:/);
  });
});
