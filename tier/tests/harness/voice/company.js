// A company with a voice touchpoint at the PBX, and agents with phones.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { isDeepStrictEqual } from "node:util";
import { until } from "../processes.js";
import { PBX } from "./pbx.js";

/** The tier's flags for a PBX on loopback. */
export const AT_LOOPBACK = ["--webhook-networks", "127.0.0.0/8", "--sip-listen", "127.0.0.1"];
export const OUR_NUMBER = "+34910000000";
/** No offer, connection or phone runs out on a slow machine. */
const PATIENCE_S = 120;
/** A domain's settings. */
export const PATIENT = {
  miss_limit: 0,
  handling: { channels: [{ channel: "CHANNEL_VOICE", connect_ms: 1000 * PATIENCE_S }] },
  callback: { attempts: 2, retry_after_ms: 1000, dial_ms: 1000 * PATIENCE_S, expires_after_ms: 3_600_000 },
};
let lastAccount = 9000;

/** A touchpoint's mode. */
export const ringing = (queue, ring_ms = 1000 * PATIENCE_S) => ({
  to_queue: { queues: [queue], accept: { manual: { ring_ms } } },
});

/** A touchpoint with an account of its own, `user`, which callers dial. `save` changes its settings. */
export async function voiceLine(firm, { mode = ringing(firm.support), ...given } = {}) {
  const user = `${++lastAccount}`;
  const { id: touchpoint } = await firm.admin.call("Admin/CreateTouchpoint", {
    settings: { address: `Line ${user}`, channel: "CHANNEL_VOICE", ...mode },
  });
  const usual = { server: PBX.address, user, number: OUR_NUMBER, prefixes: ["+346", "2"], ring_s: PATIENCE_S };
  const save = (changed) =>
    firm.admin.call("entrances/save", {
      touchpoint,
      channel: "voice",
      connector: "sip",
      settings: { ...usual, ...given, ...changed },
      credentials: { password: PBX.password },
    });
  await save();
  return { touchpoint, user, save };
}

/** A voice touchpoint that is enabled, and registered at `port`. */
export async function registeredLine(firm, exchange, settings) {
  const line = await voiceLine(firm, { is_enabled: true, ...settings });
  return { ...line, port: await exchange.registered(line.user) };
}

/** A registered line whose calls have their audio on a media server. */
export const audioLine = (firm, exchange, settings) =>
  registeredLine(firm, exchange, { carries_audio: true, ...settings });

/** An enabled line with the simulated phone: a number that ends in 486 is busy, and most others answer. */
export async function simulatedLine({ admin }, queue, { name = "Hotline", ...more } = {}) {
  const settings = { address: name, channel: "CHANNEL_VOICE", to_queue: { queues: [queue] } };
  const { id: touchpoint } = await admin.call("Admin/CreateTouchpoint", { settings });
  await admin.call("entrances/save", {
    touchpoint,
    channel: "voice",
    connector: "simulated_phone",
    settings: { is_enabled: true, number: OUR_NUMBER, country: "ES", prefixes: ["+34", "2"], ring_s: 120, ...more },
  });
  return touchpoint;
}

export async function agentAt(firm, name, number, queues) {
  const agent = await firm.agent(name, queues);
  await agent.call("phones/save", { phone: number });
  return agent;
}

/** A desk without a browser, which leaves answering to the phone. */
export const silentDesk = (agent) => agent.desk({ accepts: false });

/** A company's calls, live or ended, oldest first, as Live and the history list them. */
export async function callsOf({ admin }) {
  const rows = new Map();
  const lists = [
    async (filter) => (await admin.call("live", { filter })).conversations,
    (filter) => admin.call("conversations/history", { filter }),
  ];
  for (const list of lists)
    for (let after; after !== null; ) {
      const page = await list({ channel: "voice", after });
      for (const row of page.rows) rows.set(row.id, row);
      after = page.next ?? null;
    }
  return [...rows.values()].sort((one, other) => one.started_at - other.started_at);
}

/** Waits until `look` gives what is expected. A failure shows the difference. */
export async function settles(look, expected, seconds) {
  let seen;
  await until(async () => {
    seen = await look();
    return isDeepStrictEqual(seen, expected);
  }, seconds).catch((error) => {
    assert.deepEqual(seen, expected);
    throw error;
  });
}

/** A call's state or, once it has ended, its outcome and the side that has ended it. */
export const callOutcome = ({ call }) => (call.state === "ended" ? `${call.outcome} by ${call.ended_by}` : call.state);

/** Waits until a company has just these calls. */
export const hasCalls = (firm, ...fates) => settles(async () => (await callsOf(firm)).map(callOutcome), fates);

/** Waits until no conversation is open or waits, and no agent holds points or an offer. */
export function nothingIsHeld({ admin }) {
  async function held() {
    const { agents } = await admin.call("Admin/ListAgents", { limit: 1000 });
    const { queues } = await admin.call("Admin/ListQueues");
    return {
      open: (await admin.call("live")).conversations.rows.map(({ id, stage }) => `${id} ${stage}`),
      busy: agents.filter(({ load, offers }) => load || offers?.length).map(({ id }) => id),
      waiting: queues.filter(({ waiting }) => Number(waiting)).map(({ id }) => id),
    };
  }
  return settles(held, { open: [], busy: [], waiting: [] });
}

/** The sockets at which a process listens. */
export function socketsOf({ child }) {
  const lines = execFileSync("ss", ["-Hlnptu"], { encoding: "utf8" }).split("\n");
  const own = lines.filter((line) => line.includes(`pid=${child.pid},`)).map((line) => line.split(/\s+/));
  return own.map(([protocol, , , , address]) => ({ protocol, ...address.match(/(?<ip>.*):(?<port>\d+)/).groups }));
}

/** Their ports, such as "udp 5060". */
export const portsOf = (server) =>
  socketsOf(server)
    .map(({ protocol, port }) => `${protocol} ${port}`)
    .sort();
