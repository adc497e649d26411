// A company whose line carries audio, at the stand-in for a trunk.

import { company } from "../company.js";
import { flowOf, publish } from "../flows.js";
import { until } from "../processes.js";
import { agentAt, callsOf, PATIENT, ringing, silentDesk, voiceLine } from "./company.js";
import { sipTrunk, udpSocket } from "./trunk.js";

/** `steps` are those of the line's flow, and `rules` those of the trunk. */
export async function trunkCentre(account, { steps, rules, ...settings } = {}) {
  const [firm, trunk, socket] = await Promise.all([company(account, PATIENT), sipTrunk(rules), udpSocket()]);
  const { port } = socket.address();
  await new Promise((closed) => socket.close(closed));
  const flow = steps ? await publish(firm, flowOf(steps)) : "";
  const usual = { is_enabled: true, carries_audio: true, server: trunk.address, registers: false, port, flow };
  const line = await voiceLine(firm, { ...usual, mode: ringing(firm.billing), ...settings });
  const { touchpoint } = line;
  await until(async () => (await firm.admin.call("entrances/log", { touchpoint })).length);
  return {
    firm,
    trunk,
    line,
    port,
    /** The numbers that the trunk was asked for, without the extensions of agents. */
    dialled: () => trunk.dialled.map(({ number }) => number).filter((number) => !/^2\d\d$/.test(number)),
    setLimit: (kind, total) => firm.admin.call("daily-limits/save", { id: touchpoint, kind, limit: { total } }),
    used: async (counted) =>
      (await firm.admin.call("daily-limits")).find(({ id, kind }) => id === touchpoint && kind === counted).used,
    /** A customer calls. It returns the conversation. */
    async ring(number, dialled) {
      const known = (await callsOf(firm)).map(({ id }) => id);
      trunk.call(port, number, [], dialled);
      return until(async () => (await callsOf(firm)).find(({ id }) => !known.includes(id)));
    },
    /** Waits until a call is in a state, or has an outcome. */
    reaches: ({ id }, wanted) =>
      until(async () =>
        (await callsOf(firm)).find((one) => one.id === id && [one.call.state, one.call.outcome].includes(wanted)),
      ),
    async hire(name = "Ana", phone = "201", queues = [firm.billing]) {
      const agent = await agentAt(firm, name, phone, queues);
      const desk = await silentDesk(agent);
      return { ...agent, desk, dial: (request) => agent.call("calls/start", { epoch: desk.epoch, ...request }) };
    },
  };
}
