// Sends a file to the server in slices. The server keeps no state between slices.

import { toBase64 } from "../../lib/base64.js";
import { backOff, Problem, post, sleep } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { url } from "../../shell/session.js";

/** A busy database may need longer for a slice than for an ordinary call. */
const SLICE_TIMEOUT_MS = 90_000;

/** As the server's `SLICE_BYTES`. */
const SLICE_BYTES = 128_000;
const ATTEMPTS_MAX = 6;
/** The number of new and changed rows kept for display. All invalid rows are kept. */
const KEPT_MAX = 1000;

/** @typedef {Api.ImportOutcome} Outcome */

/** The combined results of the slices so far. */
export class Report {
  /** @type {Record<Outcome, number>} */
  counts = { new: 0, changed: 0, unchanged: 0, bad: 0 };
  /** @type {Record<Outcome, Api.ImportRow[]>} */
  rows = { new: [], changed: [], unchanged: [], bad: [] };
  /** The rows that are imported without one of their values. @type {Api.ImportRow[]} */
  noted = [];
  /** The first note of each kind. @type {Map<string, Api.Refusal>} */
  notes = new Map();
  /** By their names in lower case. @type {Map<string, string>} */
  missingQueues = new Map();
  /** The same for teams. @type {Map<string, string>} */
  missingTeams = new Map();

  /** @param {Api.ImportPart} part */
  add({ rows, notes, missing_queues, missing_teams }) {
    for (const row of rows) {
      const count = ++this.counts[row.outcome];
      if (count <= KEPT_MAX || row.outcome === "bad") this.rows[row.outcome].push(row);
      if (row.notes.length) this.noted.push(row);
    }
    for (const note of notes) if (!this.notes.has(note.code)) this.notes.set(note.code, note);
    for (const name of missing_queues) this.missingQueues.set(name.toLowerCase(), name);
    for (const name of missing_teams) this.missingTeams.set(name.toLowerCase(), name);
  }
}

/** One file with one choice of options. */
export class FileImport {
  /** The rows of the file, once they are counted. */
  total = 0;
  /** @type {Api.ImportHeading[]} */
  headings = [];
  /** For each slice, by its offset: its keys that earlier slices had. @type {Map<number, Api.EarlierKey[]>} */
  #earlier = new Map();
  #isStopped = false;
  /** Gets the rows of the current pass so far. @type {(rows: number) => void} */
  onProgress = () => {};

  /**
   * @param {File} file @param {Api.ImportKind} kind @param {Api.ImportOptions} options
   * @param {Api.ImportAssignment[]} assigned
   */
  constructor(file, kind, options, assigned) {
    this.file = file;
    this.kind = kind;
    this.options = options;
    this.assigned = assigned;
  }

  /** Reads the file's columns, also if their titles are unknown. */
  async readHeadings() {
    const part = await send("imports/preview", { ...(await this.#slice(null)), headings_only: true });
    this.headings = part.headings;
  }

  /** @param {Api.ImportCursor | null} cursor @returns {Promise<Partial<Api.ImportSlice>>} */
  async #slice(cursor) {
    const { file, kind, options, assigned } = this;
    const data = await read(file, cursor?.offset ?? 0);
    return { kind, options, assigned, name: file.name, size: file.size, cursor, data };
  }

  /** Ends the current pass after its slice. */
  stop() {
    this.#isStopped = true;
  }

  /** Refuses a file that is broken or too long before any row is judged. */
  count() {
    return this.#pass(async (slice) => {
      const part = await send("imports/preview", { ...slice, count_only: true });
      this.total = part.next.rows;
      return part;
    });
  }

  /** @param {Report} report */
  preview(report) {
    /** The first line of each key. @type {Map<number, number>} */
    const lines = new Map();
    return this.#pass(async (slice, offset) => {
      let part = await send("imports/preview", slice);
      const earlier = part.rows.flatMap((row) => repeatedKeys(row, lines));
      if (earlier.length) {
        this.#earlier.set(offset, earlier);
        part = await send("imports/preview", { ...slice, earlier });
      }
      for (const { keys, line } of part.rows) for (const key of keys) if (!lines.has(key)) lines.set(key, line);
      report.add(part);
      return part;
    });
  }

  /** @param {Report} report */
  apply(report) {
    let entry = "";
    return this.#pass(async (slice, offset) => {
      const part = await send("imports/apply", { ...slice, earlier: this.#earlier.get(offset) ?? [], entry });
      entry = part.entry;
      report.add(part);
      return part;
    });
  }

  /**
   * @param {(slice: Partial<Api.ImportSlice>, offset: number) => Promise<Api.ImportPart>} step
   * @returns {Promise<boolean>} whether it reached the file's end
   */
  async #pass(step) {
    /** @type {Api.ImportCursor | null} */
    let cursor = null;
    while (!this.#isStopped) {
      /** @type {number} */
      const offset = cursor?.offset ?? 0;
      ({ next: cursor } = await step(await this.#slice(cursor), offset));
      this.onProgress(cursor.rows);
      if (cursor.offset >= this.file.size) return true;
    }
    return false;
  }
}

/**
 * One key is enough to refuse a row as a repeat. Without such a key, the server needs all that the row shares.
 * @param {Api.ImportRow} row @param {Map<number, number>} lines @returns {Api.EarlierKey[]}
 */
function repeatedKeys(row, lines) {
  const repeats = row.keys.filter((key) => lines.has(key)).map((key) => ({ key, line: lines.get(key) ?? 0 }));
  const decisive = repeats
    .sort((one, other) => one.line - other.line)
    .find(({ key }) => !row.shared_keys.includes(key));
  return decisive ? [decisive] : repeats;
}

/** A browser cannot read a file that was saved again after the user chose it. @param {File} file @param {number} offset */
async function read(file, offset) {
  try {
    const bytes = await file.slice(offset, offset + SLICE_BYTES).arrayBuffer();
    return bytes.byteLength ? await toBase64(new File([bytes], "")) : "";
  } catch {
    throw new Error(t("import_file_changed"));
  }
}

/**
 * A slice can be repeated: its stored rows are then unchanged.
 * @param {"imports/preview" | "imports/apply"} name @param {Partial<Api.ImportSlice>} slice
 * @returns {Promise<Api.ImportPart>}
 */
async function send(name, slice) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await post(url(`/api/${name}`), slice, {}, SLICE_TIMEOUT_MS);
    } catch (error) {
      const { passing, waitMs } = Problem.of(error);
      if (!passing || attempt === ATTEMPTS_MAX) throw error;
      await sleep(Math.max(waitMs, backOff(attempt)));
    }
  }
}
