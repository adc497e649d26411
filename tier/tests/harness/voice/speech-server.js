// A stand-in for an OpenAI-compatible speech server, and prompts that are tones.

import { createServer } from "node:http";
import { buffer } from "node:stream/consumers";
import { listen } from "../processes.js";
import { tone } from "./tones.js";

const DEFAULT_PITCH = 700;

/**
 * A text becomes one second of a tone: `tones` maps regular expressions to pitches, and `speak` replaces both.
 * With a `key`, requests without it are refused. `requests` has the fields of each request.
 */
export async function speechServer({ tones = {}, speak, transcribe = () => ({ text: "" }), key } = {}) {
  const requests = [];
  const pitchOf = (text) => Object.entries(tones).find(([pattern]) => new RegExp(pattern).test(text))?.[1];
  const refusal = (status, message) => [status, JSON.stringify({ error: { message } })];

  async function answer({ url: path, headers }, body) {
    const { authorization } = headers;
    if (key && authorization !== `Bearer ${key}`) return refusal(401, "Incorrect API key");
    if (path === "/v1/audio/speech") {
      const fields = JSON.parse(body);
      requests.push({ path, authorization, ...fields });
      return [200, speak ? await speak(fields) : tone(pitchOf(fields.input) ?? DEFAULT_PITCH, 1)];
    }
    if (path !== "/v1/audio/transcriptions") return refusal(404, "Not found");
    const { file, ...fields } = Object.fromEntries(await new Response(body, { headers }).formData());
    requests.push({ path, authorization, ...fields });
    return [200, JSON.stringify(await transcribe(Buffer.from(await file.arrayBuffer()), fields))];
  }

  const server = createServer(async (request, response) => {
    const answered = buffer(request).then((body) => answer(request, body));
    const [status, body] = await answered.catch((error) => refusal(500, error.message));
    response.writeHead(status, { "content-type": Buffer.isBuffer(body) ? "audio/wav" : "application/json" }).end(body);
  });
  const address = `http://127.0.0.1:${await listen(server)}/v1`;
  return { address, requests, close: () => server.close().closeAllConnections() };
}

/** Uses one server for both synthesis and transcription. */
export async function connectSpeech(admin, address, { keys, ...synthesis } = {}) {
  const { revision } = await admin.call("speech/get");
  const settings = {
    synthesis: { address, model: "tts-1", voice: "alloy", ...synthesis },
    transcription: { address, model: "whisper-1" },
  };
  return admin.call("speech/save", { revision, settings, keys });
}

/** Adds a prompt, or with an `id` replaces one. */
export const uploadPrompt = (admin, { hz = DEFAULT_PITCH, seconds = 1, file = tone(hz, seconds), ...prompt }) =>
  admin.call("prompts/save", { ...prompt, content: file.toString("base64") });

/** Saves the audio of a queue, or with an empty `queue` the default. */
export async function saveQueueAudio(admin, queue, settings) {
  const { entries } = await admin.call("queue-audio/list");
  const revision = entries.find((entry) => entry.queue === queue)?.revision;
  return admin.call("queue-audio/save", { queue, revision, settings: { languages: [{ code: "en" }], ...settings } });
}
