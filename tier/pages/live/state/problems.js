// Everything that has reached a threshold or is failing.

import { touchpointsWithin } from "./filtering.js";
import { touchpointLevel } from "./levels.js";

/**
 * Worst first. Agents come last, so that many long breaks cannot hide a queue in which customers wait.
 * @param {LiveState} liveState @returns {LiveProblem[]}
 */
export function problemsOf(liveState) {
  const touchpoints = touchpointsWithin(liveState)
    .map((touchpoint) => ({ id: `touchpoint ${touchpoint.id}`, level: touchpointLevel(touchpoint), touchpoint }))
    .filter(({ level }) => level);
  const queues = liveState.queues
    .filter(({ level }) => level)
    .map((queue) => ({ id: `queue ${queue.id}`, level: queue.level, queue }));
  const agents = liveState.agents
    .filter(({ level }) => level)
    .sort((one, other) => other.level - one.level || (other.presenceMs ?? 0) - (one.presenceMs ?? 0))
    .map((agent) => ({ id: `agent ${agent.id}`, level: agent.level, agent }));
  return [...[...touchpoints, ...queues].sort((one, other) => other.level - one.level), ...agents];
}
