// Messages on their way: sent one by one with their ids until the server has them. Texts survive a reload.

import { backOff, coalesce, Problem, randomId, sleep } from "./net.js";
import { inTab } from "./storage.js";
import { Upload } from "./upload.js";

/**
 * @param {string} key its name in the storage
 * @param {object} on
 * @param {(upload: Upload, file: File, message: Outgoing) => Promise<void>} on.upload
 * @param {(message: Omit<Outgoing, "file" | "upload"> & {uploads: string[]}) => Promise<unknown>} on.send
 * @param {(message: Outgoing, problem: Problem) => void} on.refused
 * @param {(problem: Problem) => void} [on.delayed]
 */
export function outbox(key, on) {
  /** @type {Outgoing[]} */
  const waiting = inTab.get(key) ?? [];
  const save = () => inTab.set(key, waiting.length && waiting.filter((message) => !message.file));

  /** @param {Outgoing} message */
  async function deliver({ file, upload, ...message }) {
    for (let attempt = 0; !upload?.isCancelled; attempt++) {
      try {
        if (file && upload && !upload.token) await on.upload(upload, file, message);
        return await on.send({ ...message, uploads: upload ? [upload.token] : [] });
      } catch (error) {
        if (upload?.isCancelled) return;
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
      const message = { ...content, id: randomId(), upload: content.file && new Upload() };
      waiting.push(message);
      save();
      drain();
      return message;
    },
  };
}
