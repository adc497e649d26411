// A message's files on their way to the server, with their progress.

import { Problem } from "../net.js";

/** Without progress or an answer for this long, the attempt is given up. */
const SILENCE_MS = 60_000;

/** @param {File[]} files */
const bytes = (files) => files.reduce((sum, { size }) => sum + size, 0);

/** @param {File[]} files */
export const namesOf = (files) => files.map(({ name }) => name).join(", ");

export class Upload {
  /** The fraction that has been sent, from 0 to 1. */
  share = 0;
  /** The server's names for the files that it has. @type {string[]} */
  tokens = [];
  isCancelled = false;
  onprogress = () => {};
  /** @type {XMLHttpRequest | undefined} */
  #request;

  /** @param {File[]} files */
  constructor(files) {
    this.files = files;
  }

  /** The first file that the server lacks. @returns {File | undefined} */
  get next() {
    return this.files[this.tokens.length];
  }

  cancel() {
    this.isCancelled = true;
    this.#request?.abort();
  }

  /** `fetch` tells nothing of an upload's progress. @param {string} path @param {File} file @param {Fields} headers */
  async send(path, file, headers = {}) {
    const request = new XMLHttpRequest();
    this.#request = request;
    let silence = 0;
    const sent = bytes(this.files.slice(0, this.tokens.length));
    const progress = (loaded = 0) => {
      clearTimeout(silence);
      silence = setTimeout(() => request.abort(), SILENCE_MS);
      this.share = (sent + loaded) / (bytes(this.files) || 1);
      this.onprogress();
    };
    request.upload.onprogress = ({ loaded }) => progress(loaded);
    request.open("POST", path);
    request.responseType = "json";
    for (const [name, value] of Object.entries(headers)) request.setRequestHeader(name, value);
    progress();
    await new Promise((ended) => {
      request.onloadend = ended;
      request.send(file);
    });
    clearTimeout(silence);
    const { status, response } = request;
    if (status === 200 && response) {
      this.tokens.push(/** @type {Api.Uploaded} */ (response).upload);
      return this.onprogress();
    }
    // A file that was moved or changed after it was chosen looks like a network error, but never recovers.
    if (!status) await new Response(file.slice(0, 1)).arrayBuffer();
    if (status < 400) throw new Problem({});
    const waitMs = 1000 * Number(request.getResponseHeader("retry-after"));
    throw new Problem(response ?? { reason: "", message: `HTTP ${status}` }, status, waitMs);
  }
}
