// A stand-in for the servers of language models. The model's name chooses whose rules apply.

import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { ROOT } from "../processes.js";
import { botServer } from "./bots.js";

const VALIDATOR = fileURLToPath(new URL("validate_openai.py", import.meta.url));
export const KEYS = { good: "sk-good", readOnly: "sk-read-only", unpaid: "sk-unpaid" };

/** The bodies of all requests in this process. */
export const modelRequests = [];

export const says = (content) => ({ choices: [{ message: { content }, finish_reason: "stop" }] });

/** OpenAI's models commonly write no text beside a call (its forum, threads 628206 and 1027565). */
export function calls(name, values, content = null) {
  const call = { id: "call_1", type: "function", function: { name, arguments: JSON.stringify(values) } };
  return { choices: [{ message: { content, tool_calls: [call] }, finish_reason: "tool_calls" }] };
}

export const refuses = (status, error, headers) => ({
  status,
  headers: { "x-request-id": "req_7", ...headers },
  body: { error: { message: "", type: "invalid_request_error", param: null, code: null, ...error } },
});

/** Each gives a refusal, or nothing. */
const MODELS = {
  "gpt-4.1": (request) =>
    "reasoning_effort" in request &&
    refuses(400, { message: "Unrecognized request argument supplied: reasoning_effort" }),
  // BerriAI/litellm#34569 and ItzCrazyKns/Vane#1173.
  "gpt-5.6"({ tools, reasoning_effort, temperature = 1 }) {
    if (tools && reasoning_effort !== "none") return refuses(400, { param: "reasoning_effort" });
    return temperature !== 1 && refuses(400, { param: "temperature", code: "unsupported_value" });
  },
  // danny-avila/LibreChat#7323.
  o3: () =>
    refuses(404, { message: "Your organization must be verified to use the model `o3`.", code: "model_not_found" }),
  // chatboxai/chatbox#646.
  "azure-missing": () => ({ status: 404, body: { error: { code: "DeploymentNotFound" } } }),
  "azure-filtered": () => refuses(400, { type: null, param: "prompt", code: "content_filter" }),
  "ollama-missing": ({ model }) => refuses(404, { message: `model "${model}" not found`, type: "api_error" }),
  // ollama/ollama#6027.
  "ollama-plain": ({ model }) => refuses(400, { message: `${model} does not support tools`, type: "api_error" }),
  "vllm-plain": () =>
    refuses(400, {
      message: '"auto" tool choice requires --enable-auto-tool-choice',
      type: "BadRequestError",
      code: 400,
    }),
};

function refusalOf({ path, headers, json }) {
  const key = headers.authorization?.replace("Bearer ", "");
  if (path !== "/v1/chat/completions") return { status: 404, body: "404 page not found" };
  if (key === KEYS.readOnly) return refuses(401, { message: "Missing scopes: model.request." });
  if (key === KEYS.unpaid) return refuses(429, { type: "insufficient_quota", code: "insufficient_quota" });
  if (key !== KEYS.good)
    return refuses(401, { message: `Incorrect API key provided: ${key}`, code: "invalid_api_key" });
  return json.model in MODELS ? MODELS[json.model](json) : refuses(404, { code: "model_not_found" });
}

/** `complete` answers the requests that pass the rules. */
export const modelServer = (complete = () => says("Hello")) =>
  botServer((json, request) => {
    modelRequests.push(json);
    return refusalOf(request) || complete(json);
  });

/** What OpenAI's own library finds wrong with these bodies. */
export function openAiSchemaErrors(bodies) {
  const python = process.env.CENTRALITA_PYTHON ?? join(ROOT, ".venv/bin/python");
  return JSON.parse(execFileSync(python, [VALIDATOR], { input: JSON.stringify(bodies) }));
}
