// The rights of a role, in groups: as checkboxes, and as a list to read.

import { h } from "../../lib/dom.js";
import { word } from "../../lib/text.js";
import { has } from "../../shell/rights.js";

/** @type {Record<string, Api.Right[]>} */
export const RIGHT_GROUPS = {
  desk: ["desk.use", "contacts.search", "contacts.edit", "contacts.view", "contacts.manage"],
  supervision: [
    "live.view",
    "conversations.view",
    "conversations.manage",
    "conversations.export",
    "calls.monitor",
    "recordings.play",
    "recordings.read_transcripts",
    "agents.manage",
    "set_aside.manage",
  ],
  reports: ["reports.view_own", "reports.view", "reports.share", "reports.manage"],
  knowledge: ["knowledge.write", "knowledge.publish", "knowledge.manage"],
  planning: ["planning.view", "planning.manage"],
  quality: ["quality.review", "quality.decide_appeals", "quality.manage"],
  people: ["people.view", "people.manage", "teams.manage", "roles.manage"],
  configuration: [
    "routing.manage",
    "touchpoints.manage",
    "flows.manage",
    "templates.manage",
    "automations.manage",
    "settings.manage",
    "cases.import",
  ],
  security: [
    "api_keys.manage",
    "sign_in.manage",
    "people.provision",
    "audit_log.view",
    "customer_data.manage",
    "account.manage",
  ],
};

/** @param {Api.RoleList} list @param {Api.Right} right */
function titleOf(list, right) {
  const level = list.rights.find(({ id }) => id === right)?.level ?? "";
  const needs = word("right_level", level, "");
  return [word("right", right), " ", needs && h("span", "tag", needs)];
}

/**
 * A field's `control`. A right that the user lacks cannot be ticked.
 * @param {Api.RoleList} list @returns {NonNullable<Field["control"]>}
 */
export const rightsControl = (list) => (_, value) => {
  const chosen = new Set(value);

  /** @param {Api.Right} right */
  function checkbox(right) {
    const input = h("input", {
      type: "checkbox",
      id: `right-${right}`,
      checked: chosen.has(right),
      disabled: !has(right) && !chosen.has(right),
      "aria-describedby": `about-${right}`,
      onchange: () => chosen.delete(right) || chosen.add(right),
    });
    const label = h("label", { for: input.id }, titleOf(list, right));
    return h(
      "div",
      "right",
      input,
      h("div", {}, label, h("small", { id: `about-${right}` }, word("about_right", right))),
    );
  }

  const groups = Object.entries(RIGHT_GROUPS).map(([group, rights]) =>
    h("fieldset", "field", h("legend", {}, word("right_group", group)), rights.map(checkbox)),
  );
  return { element: h("div", "rights", groups), read: () => [...chosen] };
};

/** @param {Api.RoleList} list @param {Api.Right[]} held */
export function rightsList(list, held) {
  /** @param {Api.Right} right */
  const line = (right) => h("div", {}, h("div", {}, titleOf(list, right)), h("small", {}, word("about_right", right)));
  const groups = Object.entries(RIGHT_GROUPS).map(([group, rights]) => {
    const own = rights.filter((right) => held.includes(right));
    return own.length > 0 && h("div", "field", h("h2", {}, word("right_group", group)), own.map(line));
  });
  return h("div", "rights", groups);
}
