// The sections about a case beside its thread, and the one with the cases that are related to it.

import "./load-assets.js";
import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { iconButton } from "../../lib/ui.js";
import { caseLink, caseStateTag } from "../../shell/case-labels.js";
import { nameOf } from "../../shell/labels.js";
import { call } from "../../shell/session.js";

/** @typedef {import("./menu-items.js").Context} Context */

/** @param {Api.CaseDetail} detail */
export const isChangeable = ({ may_change, state }) => may_change && state !== "closed";

/** @param {string} title @param {Child} action @param {Child[]} content */
export const caseSection = (title, action, ...content) =>
  h(
    "section",
    { key: title, class: "case-section", "aria-label": title },
    h("div", "bar", h("h3", "grow", title), action),
    content,
  );

/** @param {Api.CaseDetail} detail @param {Context} context */
export function relatedSection(detail, { reload }) {
  const { id, linked, merged } = detail;
  if (!linked.length && !merged.length) return null;

  /** @param {Api.CaseRow} row */
  function line(row) {
    const unlink = () => call("cases/link", { id, other: row.id, is_linked: false }).then(reload);
    const about = [
      h("div", "tags", caseLink(row.number), caseStateTag(row.state)),
      h("bdi", "clip", row.subject || nameOf(row.latest)),
    ];
    const remove = detail.may_change && iconButton("close", t("unlink_case", { number: row.number }), unlink);
    return h("div", { class: "bar entry", key: row.id }, h("div", "grow", about), remove);
  }

  const numbers = merged.map((number) => `#${number}`).join(", ");
  return caseSection(
    t("related_cases"),
    null,
    linked.map(line),
    numbers && h("small", {}, t("merged_cases", { numbers })),
  );
}
