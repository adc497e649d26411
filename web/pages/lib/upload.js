// A file on its way to the server, with its progress.

import { Problem } from "./net.js";

/** Without progress or an answer for this long, the attempt is given up. */
const SILENCE_MS = 60_000;

export class Upload {
  /** The part that has left, from 0 to 1. */
  share = 0;
  /** The server's name for the file, once it has it. */
  token = "";
  isCancelled = false;
  onprogress = () => {};
  /** @type {XMLHttpRequest | undefined} */
  #request;

  cancel() {
    this.isCancelled = true;
    this.#request?.abort();
  }

  /** `fetch` tells nothing of an upload's progress. @param {string} path @param {File} file @param {Fields} headers */
  async send(path, file, headers = {}) {
    const request = new XMLHttpRequest();
    this.#request = request;
    let silence = 0;
    const progress = (share = 0) => {
      clearTimeout(silence);
      silence = setTimeout(() => request.abort(), SILENCE_MS);
      this.share = share;
      this.onprogress();
    };
    request.upload.onprogress = ({ loaded }) => progress(loaded / (file.size || 1));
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
      this.token = /** @type {Api.Uploaded} */ (response).upload;
      return this.onprogress();
    }
    // A file that was moved or changed since it was chosen fails like the network, but for ever.
    if (!status) await new Response(file.slice(0, 1)).arrayBuffer();
    if (status < 400) throw new Problem({});
    const waitMs = 1000 * Number(request.getResponseHeader("retry-after"));
    throw new Problem(response ?? { reason: "", message: `HTTP ${status}` }, status, waitMs);
  }
}
