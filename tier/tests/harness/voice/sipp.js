// Many callers and many agents' phones, by sipp through the PBX. Both log what they see on the wire.

import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { folder, ROOT } from "../processes.js";
import { launchPeer, librariesOf, ownPorts } from "./namespace.js";
import { PBX } from "./pbx.js";

/** The digit of a caller's number by which an agent's phone knows what to do; see tests/peers/agent.xml. */
export const AGENT = { answers: 1, hangsUp: 2, ringsOn: 3 };
const SCENARIOS = join(ROOT, "tests/peers");
/** The scenarios count time in these. */
const TICK_MS = 50;
const ticks = (ms) => Math.ceil(ms / TICK_MS);

export function sipp(scenario, home, args) {
  const [port, log] = [ownPorts(8), join(home, "log")];
  const program = launchPeer(
    "sipp",
    [
      ...["-sf", resolve(SCENARIOS, scenario), "-nostdin", "-trace_logs", "-log_file", log, "-trace_err"],
      ...["-error_file", join(home, "errors"), "-i", "127.0.0.1", "-mi", "127.0.0.1", "-ci", "127.0.0.1"],
      ...["-p", port, "-cp", port + 2, "-mp", port + 4, "-buff_size", 1 << 21],
      // What crosses a message of ours is left to its repetition.
      ...["-default_behaviors", "none", ...args],
    ].map(String),
    { cwd: home },
  );
  const read = (file) => (existsSync(file) ? readFileSync(file, "utf8") : "");
  return Object.assign(program, {
    port,
    /** sipp counts each tick among them. */
    errors: () =>
      read(join(home, "errors"))
        .replace(/\d{4}-\d\d-\d\d\t.*?(jumping to label \d+?(?=\d{4}-|$))/g, "")
        .slice(-2000),
    /** The scenario's log: what happened to the call of which caller, and when. */
    events: () =>
      [...read(log).matchAll(/^(\w+) (\+\d+) .*\s(\d+\.\d+)$/gm)].map(([, what, caller, seconds]) => ({
        what,
        caller,
        ms: 1000 * Number(seconds),
      })),
  });
}

/** One program that is all these extensions. It logs `rung`, and then `cancelled`, `dropped` or `hung_up`. */
export async function agentsPhones(exchange, extensions, { ringMs, talkMs }) {
  const phones = sipp("agent.xml", folder(), ["-key", "ring", ticks(ringMs), "-key", "talk", ticks(talkMs)]);
  await Promise.all(extensions.map((extension) => exchange.register(extension, phones.port)));
  return phones;
}

/**
 * Each caller has a `number`, gives up after `waitMs` and hangs up after `talkMs`. It logs `dialled`, and at its end
 * `cancelled`, `dropped` or `hung_up`. Returns that log.
 */
export async function call(line, callers, { atOnce, perSecond }) {
  const home = folder();
  const rows = callers.map(({ number, waitMs, talkMs }) => `${number};${ticks(waitMs)};${ticks(talkMs)}\n`);
  writeFileSync(join(home, "callers"), `SEQUENTIAL\n${rows.join("")}`);
  const program = sipp("caller.xml", home, [
    ...["-inf", join(home, "callers"), "-m", callers.length, "-l", atOnce, "-r", perSecond, "-recv_timeout", 120_000],
    ...["-s", line, "-au", "caller", "-ap", PBX.password, PBX.address],
  ]);
  const [status] = await program.ended;
  assert.equal(status, 0, `${program.output.slice(-2000)}\n${program.errors()}`);
  return program.events();
}

/** The step that plays sipp's own capture of a key. A capture that is repeated sooner looks like a late copy of itself. */
function keyStep(key, index, keys) {
  const name = { "#": "pound", "*": "star" }[key] ?? key;
  const capture = join(librariesOf("sipp"), `../share/sip-tester/dtmf_2833_${name}.pcap`);
  const pauseMs = index === 0 || keys[index - 1] === key ? 1500 : 400;
  return `<pause milliseconds="${pauseMs}"/><nop><action><exec play_pcap_audio="${capture}"/></action></nop>`;
}

/** A caller presses keys without waiting for prompts, until the line hangs up. `via` is the PBX, or a relay before it. */
export async function callWithKeys(line, caller, keys, via = PBX.address) {
  const home = folder();
  const scenario = readFileSync(join(SCENARIOS, "keypad.xml"), "utf8");
  writeFileSync(join(home, "keypad.xml"), scenario.replace("<!-- keys -->", [...keys].map(keyStep).join("\n")));
  const program = sipp(join(home, "keypad.xml"), home, [
    ...["-key", "caller", caller, "-m", 1, "-recv_timeout", 60_000, "-rsa", via],
    ...["-s", line, "-au", "caller", "-ap", PBX.password, PBX.address],
  ]);
  const [status] = await program.ended;
  assert.equal(status, 0, `${program.output.slice(-2000)}\n${program.errors()}`);
}
