// What all widgets need, calculated once for each update. Nothing in this folder uses the page or a session.

import { agentStates } from "./agent-state.js";
import { queueStates } from "./queue-state.js";

/** @param {LiveSource} source @returns {LiveState} */
export const liveStateOf = (source) => ({ ...source, queues: queueStates(source), agents: agentStates(source) });
