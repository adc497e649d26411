// The contact's record in one CRM, beside a conversation.

import { h, webLink } from "../../lib/dom.js";
import { backOff, coalesce, Problem, sleep } from "../../lib/net.js";
import { fill, isolated, t, word } from "../../lib/text.js";
import { button, facts } from "../../lib/ui.js";
import { has } from "../../shell/rights.js";
import { call, url } from "../../shell/session.js";
import { asyncSection } from "./async-section.js";

/** @typedef {Api.Calls["conversations/records"]["answer"]} Finding */

/** A browser opens at most six connections to a server, and the desk needs the others. */
const UNDER_WAY_MAX = 2;
/** Each request waits a few seconds for the search, which can last for this many requests. */
const LOOKS_MAX = 5;

/** This window's look-ups that are under way, by connection. @type {Map<string, Promise<unknown>>} */
const underWay = new Map();

/**
 * One at a time for each CRM, so that one that hangs holds up neither the desk nor another CRM.
 * @param {string} conversation @param {string} connection @param {() => boolean} isWanted still, when its turn comes
 * @returns {Promise<Finding | undefined>} nothing for a user who may not see it
 */
async function lookUp(conversation, connection, isWanted) {
  while (underWay.has(connection) || underWay.size >= UNDER_WAY_MAX) await Promise.race(underWay.values());
  if (!isWanted()) return;
  const finding = call("conversations/records", { conversation, connection })
    .catch((error) => (Problem.of(error).passing ? /** @type {Finding} */ ({ kind: "slow" }) : undefined))
    .finally(() => underWay.delete(connection));
  underWay.set(connection, finding);
  return finding;
}

/** @param {Api.CrmOpenItem} item */
const openItem = ({ number, subject, status, url }) =>
  h(
    "li",
    {},
    webLink(url, [`#${number} `, h("bdi", {}, subject)]),
    status && h("span", "tag", word("record_status", status)),
  );

/** @param {Api.CrmRecord} record @param {string} service */
const shown = ({ name, url, fields, open }, service) => [
  h("p", "record-name", webLink(url, h("bdi", {}, name || t("record_open")))),
  fields.length > 0 && facts(fields.map(({ label, value }) => [label, h("bdi", {}, value)])),
  open.length > 0
    ? [h("small", {}, word("record_items", service)), h("ul", "open-items", open.map(openItem))]
    : h("small", {}, word("record_no_items", service)),
];

/**
 * Returns the function that returns its section, and looks again when the customer's description changes.
 * @param {string} conversation @param {Directory["crms"][number]} crm
 */
export function recordSection(conversation, { id, name, service }) {
  /** @type {Finding | {kind: "looking"} | undefined} */
  let finding = { kind: "looking" };
  let lookedFor = "";
  const { element, draw } = asyncSection(`record ${id}`, name, () => finding && [h("h3", {}, name), content(finding)]);

  const load = coalesce(async () => {
    // The section is added to the card only after the current task.
    await Promise.resolve();
    for (let look = 0; look < LOOKS_MAX; look++) {
      finding = await lookUp(conversation, id, () => element.isConnected);
      draw();
      if (finding?.kind !== "slow") return;
      await sleep(backOff(look));
    }
  });

  function again() {
    finding = { kind: "looking" };
    draw();
    return load();
  }

  /** @param {NonNullable<typeof finding>} found */
  function content(found) {
    if (found.kind === "one") return shown(found.record, service);
    const line = h("p", "muted grow", fill(word("record", found.kind), { name: isolated(name) }));
    if (!["slow", "paused", "daily_limit", "failed"].includes(found.kind)) return line;
    const mayMend = found.kind === "failed" && has("automations.manage");
    const health = mayMend && h("a", { href: url("/admin/connections") }, t("record_connection"));
    return [h("div", "bar", line, button(t("retry"), again)), health];
  }

  draw();
  return (/** @type {string} */ customer) => {
    if (customer !== lookedFor) load();
    lookedFor = customer;
    return element;
  };
}
