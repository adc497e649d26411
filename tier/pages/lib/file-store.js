// Files in the browser's database, so that a draft keeps them over a reload. Where that is blocked or full, they are lost.

/** Closing a tab discards its drafts without an event, so their files have to expire. */
const KEPT_MS = 2 * 86_400_000;
const NAME = "drafts";

/** @typedef {{id: string, at: number, files: File[], pictures: [source: string, file: File][]}} Kept */

/** @template Result @param {IDBRequest<Result>} request @returns {Promise<Result>} */
const outcome = (request) =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

async function open() {
  const request = indexedDB.open("centralita");
  request.onupgradeneeded = () => request.result.createObjectStore(NAME, { keyPath: "id" });
  return outcome(request);
}

const database = await open().catch(() => undefined);

/** @template Result @param {(store: IDBObjectStore) => IDBRequest<Result>} act */
async function attempt(act) {
  try {
    return database && (await outcome(act(database.transaction(NAME, "readwrite").objectStore(NAME))));
  } catch {
    return undefined;
  }
}

/** @param {Omit<Kept, "at">} kept */
export const keepFiles = (kept) => attempt((store) => store.put({ ...kept, at: Date.now() }));

/** @param {string} id */
export const dropFiles = (id) => attempt((store) => store.delete(id));

/** All that are kept. It deletes the old ones. */
export async function keptFiles() {
  /** @type {Kept[]} */
  const all = (await attempt((store) => store.getAll())) ?? [];
  const isFresh = (/** @type {Kept} */ { at }) => at > Date.now() - KEPT_MS;
  for (const { id } of all.filter((one) => !isFresh(one))) dropFiles(id);
  return all.filter(isFresh);
}
