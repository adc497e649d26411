// The cause and the remedy of a touchpoint's failure, in its provider's own terms where we have them.

import { word } from "../../lib/text.js";
import { pbxCause } from "../../shell/labels.js";

/**
 * @typedef {object} ErrorTexts
 * @property {(cause: string) => string} cause
 * @property {(cause: string) => string} remedy
 */

/** @param {Api.TouchpointView | undefined} entrance @returns {ErrorTexts} */
export function touchpointErrorTexts(entrance) {
  /** @param {"cause" | "remedy"} group @param {string} cause @param {string} otherwise */
  function find(group, cause, otherwise) {
    const general = word(group, entrance?.channel === "voice" ? pbxCause(cause) : cause, otherwise);
    return entrance ? word(`${group}.${entrance.connector}`, cause, general) : general;
  }
  return { cause: (cause) => find("cause", cause, cause), remedy: (cause) => find("remedy", cause, "") };
}
