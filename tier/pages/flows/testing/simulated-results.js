// Simulated results for the test chat, in place of a real look-up or bot.

import { ask } from "../../lib/dialog.js";
import { choices, field, t } from "../texts.js";

/** A response with every value that a step saves, for the author to fill in. @param {Step | undefined} step */
function skeleton(step) {
  /** @type {Json} */
  const root = Object.create(null);
  for (const path of step?.kind === "look_up" ? Object.values(step.save) : []) {
    const parts = ["body", ...path.split(/[$.[\]]/).filter(Boolean)];
    let holder = root;
    for (const [at, part] of parts.entries()) {
      const inner = /^\d{1,2}$/.test(parts[at + 1]) ? [] : Object.create(null);
      if (!Object.hasOwn(holder, part)) holder[part] = at + 1 < parts.length ? inner : "";
      holder = holder[part];
      if (typeof holder !== "object") break;
    }
  }
  return JSON.stringify(root.body ?? {}, null, 2);
}

/** @param {string} text */
function readJson(text) {
  try {
    return JSON.parse(text || "null");
  } catch {
    throw new Error(t("bad_json"));
  }
}

/** @param {Step | undefined} step @returns {Promise<Api.FlowInput | undefined>} */
export async function simulateResponse(step) {
  const values = await ask(t("simulate_result"), {
    fields: [
      field("response_body", { type: "textarea" }),
      field("status", { type: "number", min: 100, max: 599, required: true, hint: t("status_hint") }),
    ],
    values: { status: 200, response_body: skeleton(step) },
    verb: t("apply"),
    action: ({ response_body }) => readJson(response_body),
  });
  return values && { response: { status: values.status, body: readJson(values.response_body) } };
}

/** @returns {Promise<Api.FlowInput | undefined>} */
export async function simulateReply() {
  const values = await ask(t("simulate_result"), {
    fields: [
      field("text", { type: "textarea" }),
      field("bot_next", { type: "select", choices: choices("bot_next", ["continue", "hand_over", "close"]) }),
      field("queue", { hint: t("bot_queue_hint"), when: ({ bot_next }) => bot_next === "hand_over" }),
    ],
    verb: t("apply"),
    action() {},
  });
  if (!values) return;
  const { text, bot_next, queue } = values;
  return { bot: { messages: text ? [{ text, choices: [] }] : [], next: bot_next, queue } };
}
