// Messages on their way: sent one by one with their ids until the server has them. Texts survive a reload, and a lost file
// is named.

import { backOff, coalesce, Problem, randomId, sleep } from "../net.js";
import { inTab } from "../storage.js";
import { namesOf, Upload } from "./upload.js";

/** A file cannot be stored in the tab. Its name can, and its token once the server has it. @param {Outgoing} message */
const storable = ({ files, upload, mayLeave, ...message }) =>
  upload ? { ...message, former: { names: namesOf(upload.files), tokens: upload.next ? [] : upload.tokens } } : message;

/**
 * @param {string} key its name in the storage
 * @param {object} on
 * @param {(upload: Upload, file: File, message: Outgoing) => Promise<void>} on.upload
 * @param {(message: Omit<Outgoing, "files" | "upload" | "former"> & {uploads: string[]}) => Promise<unknown>} on.send
 * @param {(message: Outgoing, problem: Problem) => void} on.refused
 * @param {(problem: Problem) => void} [on.delayed]
 */
export function outbox(key, on) {
  /** @type {Outgoing[]} */
  const waiting = inTab.get(key) ?? [];
  const save = () =>
    inTab.set(key, waiting.length && waiting.filter(({ upload }) => !upload?.isCancelled).map(storable));

  /** @param {Outgoing} message */
  async function deliver({ files, upload, former, mayLeave, ...message }) {
    if (former && !former.tokens.length) throw new Problem({ reason: "FILE_LOST", about: former.names }, 400);
    for (let attempt = 0; !upload?.isCancelled; attempt++) {
      try {
        while (upload?.next) await on.upload(upload, upload.next, message).then(save);
        if ((await mayLeave) === false) return;
        return await on.send({ ...message, uploads: (upload ?? former)?.tokens ?? [] });
      } catch (error) {
        if (upload?.isCancelled) break;
        const problem = Problem.of(error);
        if (!problem.passing) throw problem;
        on.delayed?.(problem);
        await sleep(problem.waitMs || backOff(attempt));
      }
    }
    // Its text goes back into the draft.
    if (message.text) throw new Problem({ reason: "CANCELLED" }, 400);
  }

  /** @param {Outgoing} message */
  function remove(message) {
    if (waiting.includes(message)) waiting.splice(waiting.indexOf(message), 1);
    save();
  }

  const drain = coalesce(async () => {
    while (waiting.length) {
      const [message] = waiting;
      await deliver(message).catch((error) => waiting.includes(message) && on.refused(message, Problem.of(error)));
      remove(message);
    }
  });
  let draining = Promise.resolve().then(drain);

  return {
    waiting,
    remove,
    /** Resolves when nothing waits any more, or at once if the last message has joined others. */
    drained: () => draining,
    /** @param {Omit<Outgoing, "id">} content */
    add(content) {
      const message = {
        ...content,
        id: randomId(),
        upload: content.files?.length ? new Upload(content.files) : undefined,
      };
      waiting.push(message);
      save();
      draining = drain();
      return message;
    },
  };
}
