// What the screens for prompts, queue audio and speech servers have in common.

import { post } from "../../lib/net.js";
import { addStyles } from "../../lib/styles.js";
import { addTexts } from "../../lib/text.js";
import { url } from "../../shell/session.js";

await Promise.all([addTexts("calls/prompts"), addStyles("admin/prompts")]);

/** The server's own limit for a request. */
const PATIENCE_MS = 120_000;

/** For a request that waits for a speech server, or carries minutes of audio. @type {StaffCall} */
export const patientCall = (name, input) => post(url(`/api/${name}`), input ?? {}, {}, PATIENCE_MS);
