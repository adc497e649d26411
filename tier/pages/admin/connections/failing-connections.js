// The connections whose actions are late or have failed. The log of runs has each one, and its retry.

import { h } from "../../lib/dom.js";
import { addTexts, moment, t } from "../../lib/text.js";
import { table } from "../../lib/ui.js";
import { call, url } from "../../shell/session.js";
import { mayOpen, sectionLink } from "../navigation.js";
import { causeOf, remedyOf } from "./error-texts.js";

await addTexts("health", "automations/connections");

/** The server counts no further. */
const COUNTED_MAX = 1000;
const BACKLOG = "backlog";

/** A failed action is not the reason why others wait. @param {Api.ConnectionTrouble} trouble */
const reasonsOf = ({ cause, has_backlog }) => [has_backlog ? BACKLOG : "", cause].filter(Boolean);

/** @param {Api.ConnectionTrouble} one @param {number} count @param {Api.RunState} state @param {string} look */
function counted({ id }, count, state, look) {
  if (!count) return "–";
  const href = mayOpen("runs") ? url("/admin/runs", { connection: id, state }) : null;
  return h(href ? "a" : "span", { href, class: `tag ${look}` }, count < COUNTED_MAX ? count : `${COUNTED_MAX - 1}+`);
}

/** @param {Api.ConnectionTrouble[]} troubles */
export async function failingConnections(troubles) {
  const { connections } = await call("connections");
  const services = new Map(connections.map(({ id, service }) => [id, service]));
  return [
    h("h2", {}, t("failing_actions")),
    table(t("failing_actions"), troubles, [
      [t("failing_connection"), ({ name }) => sectionLink("connections", name)],
      [t("late"), (one) => counted(one, one.late, "waiting", "warm")],
      [t("failing_failed"), (one) => counted(one, one.failed, "failed", "bad")],
      [t("failing_unclear"), (one) => counted(one, one.unclear, "unclear", "warm")],
      [t("since"), (one) => moment(one.since)],
      [
        t("cause"),
        (one) => reasonsOf(one).map((cause) => h("p", {}, cause === BACKLOG ? t("cause_waiting") : causeOf(cause))),
        "prose",
      ],
      [t("remedy"), (one) => reasonsOf(one).map((cause) => h("p", {}, remedyOf(cause, services.get(one.id)))), "prose"],
      [
        t("actions"),
        ({ id }) => mayOpen("runs") && h("a", { href: url("/admin/runs", { connection: id }) }, t("failing_runs")),
        "unbroken",
      ],
    ]),
  ];
}
