// The names of services, and a connection's failures in words.

import { h } from "../../lib/dom.js";
import { addTexts, word } from "../../lib/text.js";

await addTexts("health", "automations/connections");

/** @param {string} service */
export const serviceName = (service) => word("service", service);

/** Touchpoints share some causes, but describe them differently. @param {string} cause */
export const causeOf = (cause) => word("connection_cause", cause, word("cause", cause));

/** A service's own wording comes first. @param {string} cause @param {string} service */
export const remedyOf = (cause, service = "") =>
  word(`remedy.${service}`, cause, word("connection_remedy", cause, word("remedy", cause, "")));

/** @param {string} service @returns {import("../health/error-texts.js").ErrorTexts} */
export const connectionErrorTexts = (service) => ({ cause: causeOf, remedy: (cause) => remedyOf(cause, service) });

/** Our description of a failure, how to fix it, and the service's own message. @param {Api.JobError} failure @param {string} service */
export const explained = ({ cause, detail }, service) => [
  h("div", {}, `${causeOf(cause)}. ${remedyOf(cause, service)}`),
  detail && h("small", { lang: "en" }, detail),
];
