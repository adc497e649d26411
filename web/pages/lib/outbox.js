// Messages on their way: sent one by one with their ids until the server has them. Texts survive a reload, and a lost file
// is named.

import { backOff, coalesce, Problem, randomId, sleep } from "./net.js";
import { inTab } from "./storage.js";
import { Upload } from "./upload.js";

/** A file cannot be stored in the tab. Its name can, and its token once the server has it. @param {Outgoing} message */
const storable = ({ file, upload, ...message }) =>
  file ? { ...message, former: { name: file.name, token: upload?.token ?? "" } } : message;

/**
 * @param {string} key its name in the storage
 * @param {object} on
 * @param {(upload: Upload, file: File, message: Outgoing) => Promise<void>} on.upload
 * @param {(message: Omit<Outgoing, "file" | "upload" | "former"> & {uploads: string[]}) => Promise<unknown>} on.send
 * @param {(message: Outgoing, problem: Problem) => void} on.refused
 * @param {(problem: Problem) => void} [on.delayed]
 */
export function outbox(key, on) {
  /** @type {Outgoing[]} */
  const waiting = inTab.get(key) ?? [];
  const save = () =>
    inTab.set(key, waiting.length && waiting.filter(({ upload }) => !upload?.isCancelled).map(storable));

  /** @param {Outgoing} message */
  async function deliver({ file, upload, former, ...message }) {
    if (former && !former.token) throw new Problem({ reason: "FILE_LOST", about: former.name }, 400);
    for (let attempt = 0; !upload?.isCancelled; attempt++) {
      try {
        if (file && upload && !upload.token) await on.upload(upload, file, message).then(save);
        return await on.send({ ...message, uploads: [upload ?? former].flatMap((one) => one?.token ?? []) });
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
