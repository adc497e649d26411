// Messages on their way: sent one by one with their ids until the server has them. Texts survive a reload.

import { backOff, coalesce, Problem, randomId, sleep } from "./net.js";
import { inTab } from "./storage.js";

/** @param {File} file @returns {Promise<string>} */
const base64 = (file) =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split(",")[1] ?? "");
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });

/**
 * @param {string} key its name in the storage
 * @param {{send(message: Json): Promise<unknown>, refused(message: Outgoing, problem: Problem): void, delayed?(problem: Problem): void}} on
 */
export function outbox(key, on) {
  /** @type {Outgoing[]} */
  const waiting = inTab.get(key) ?? [];
  const save = () => inTab.set(key, waiting.length && waiting.filter((message) => !message.file));

  /** @param {Outgoing} message */
  async function deliver(message) {
    const file = message.file && { name: message.file.name, data: await base64(message.file) };
    for (let attempt = 0; ; attempt++) {
      try {
        return await on.send({ ...message, file });
      } catch (error) {
        const problem = Problem.of(error);
        if (!problem.passing) throw problem;
        on.delayed?.(problem);
        await sleep(problem.waitMs || backOff(attempt));
      }
    }
  }

  const drain = coalesce(async () => {
    while (waiting.length) {
      await deliver(waiting[0]).catch((error) => on.refused(waiting[0], Problem.of(error)));
      waiting.shift();
      save();
    }
  });
  queueMicrotask(drain);

  return {
    waiting,
    /** @param {Omit<Outgoing, "id">} content */
    add(content) {
      const message = { ...content, id: randomId() };
      waiting.push(message);
      save();
      drain();
      return message;
    },
  };
}
