// A stand-in for an OpenAI-compatible server, with a language model and embeddings.

import { createHash } from "node:crypto";
import { botServer } from "../harness/bots/bots.js";
import { until } from "../harness/processes.js";

const DIMENSIONS = 64;
export const USAGE = { prompt_tokens: 100, completion_tokens: 20 };

/** Texts are similar as far as they have the same words. */
function wordVector(text) {
  const vector = Array(DIMENSIONS).fill(0.01);
  for (const word of text.toLowerCase().match(/\p{L}+/gu) ?? []) {
    vector[createHash("sha256").update(word).digest()[0] % DIMENSIONS] += 1;
  }
  return vector;
}

async function completion(model, body) {
  model.requests.push(body);
  const content = await model.reply(body);
  if (typeof content !== "string") return content;
  return { choices: [{ message: { role: "assistant", content }, finish_reason: "stop" }], usage: USAGE };
}

function embeddings(model, { input }) {
  model.embedded.push(...input);
  const vectors = input.map((text) => model.embed(text));
  if (!vectors.every(Array.isArray)) return vectors.find((vector) => !Array.isArray(vector));
  return { data: vectors.map((embedding, index) => ({ embedding, index })), usage: { prompt_tokens: input.length } };
}

/** Tests replace `reply` and `embed`. Either may give `{ status, body }` instead, or nothing for silence. */
export async function startModelServer() {
  const model = {
    requests: [],
    embedded: [],
    authorizations: [],
    reply: () => "Hello",
    embed: wordVector,
    hang() {
      model.reply = () => undefined;
    },
    /** Refuses all further requests. The port closes when the tests end. */
    close() {
      server.answer = () => ({ status: 503, body: "" });
    },
  };
  const server = await botServer((body, { path, headers }) => {
    model.authorizations.push(headers.authorization);
    return path.endsWith("/embeddings") ? embeddings(model, body) : completion(model, body);
  });
  return Object.assign(model, { address: `${server.url}/v1` });
}

/** Changes some of the settings. `more` may have `keys` and `daily_limits`. */
export async function changeSettings(admin, changes, more) {
  const { revision, settings } = await admin.call("knowledge/settings/get");
  return admin.call("knowledge/settings/save", { revision, settings: { ...settings, ...changes }, ...more });
}

/** Makes a server the workspace's language model, and with `embeddings` also its embedding server. */
export function useModel(admin, { address }, { embeddings = false, uses, masking, ...options } = {}) {
  const server = { address, model: "test", ...options };
  return changeSettings(admin, { language_model: server, embeddings: embeddings ? server : null, uses, masking });
}

/** Waits until the embeddings are complete or have failed, and gives their progress. */
export const embeddingsSettled = (admin) =>
  until(async () => {
    const { progress } = await admin.call("knowledge/settings/progress");
    return (progress.due_at === null || progress.failure) && progress;
  });
