// The part of a contact card that other services fill: the rules' tickets and runs, and the contact's records.

import { directory } from "../../shell/session.js";
import { recordSection } from "./crm-records.js";
import { runsSection } from "./rule-runs.js";

/** @typedef {import("./card.js").Context} Context */

/** Each section reads and draws by itself, so the card waits for none. @param {string} conversation */
export function automationSections(conversation) {
  /** By connection. @type {Map<string, ReturnType<typeof recordSection>>} */
  const records = new Map();
  const runs = runsSection(conversation);

  /** @param {Directory["crms"][number]} crm */
  function recordOf(crm) {
    const section = records.get(crm.id) ?? recordSection(conversation, crm);
    records.set(crm.id, section);
    return section;
  }

  /** @param {Card} card @param {Context} context */
  return ({ contact, addresses }, { summary, change }) => {
    // A new address or a merge may find another record, and a new owner has new rights.
    const customer = [contact.id, summary.owner, ...addresses.map(({ normal }) => normal)].join(" ");
    return [
      directory.has_rules && runs(`${change} ${summary.owner}`),
      directory.crms.map((crm) => recordOf(crm)(customer)),
    ];
  };
}
