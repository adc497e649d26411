// The cause and the remedy of a touchpoint's failure, in its provider's own terms where we have them.

import { word } from "../../lib/text.js";
import { pbxCause } from "../../shell/labels.js";

/**
 * @typedef {object} ErrorTexts
 * @property {(cause: string) => string} cause
 * @property {(cause: string) => string} remedy
 */

/** @param {Api.TouchpointView | undefined} config @returns {ErrorTexts} */
export function touchpointErrorTexts(config) {
  /** @param {"cause" | "remedy"} group @param {string} cause @param {string} otherwise */
  function find(group, cause, otherwise) {
    const general = word(group, config?.channel === "voice" ? pbxCause(cause) : cause, otherwise);
    return config ? word(`${group}.${config.connector}`, cause, general) : general;
  }
  return { cause: (cause) => find("cause", cause, cause), remedy: (cause) => find("remedy", cause, "") };
}
