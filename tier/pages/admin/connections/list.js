// The list of connections, with their health and their users.

import { itemLink, NEW } from "../../components/item-page.js";
import { signInOutcome } from "../../components/oauth-sign-in.js";
import { poll } from "../../components/poll.js";
import { compare } from "../../components/searchable-choices.js";
import { openMenu } from "../../desk/actions/menu.js";
import { h, patch } from "../../lib/dom.js";
import { coalesce } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { button, empty, iconButton, table, toast } from "../../lib/ui.js";
import { askToDelete } from "../../references/deletion.js";
import { has } from "../../shell/rights.js";
import { call, navigate, url } from "../../shell/session.js";
import { serviceName } from "./error-texts.js";
import { healthSummary, showConnectionHealth } from "./health.js";
import { connectionPage } from "./page.js";
import { renewSecret, signInOf } from "./setup-steps.js";

/** @typedef {import("./form.js").Connection} Connection */

const REFRESH_MS = 5000;
const USERS_SHOWN = 3;

/** The connections whose further users show, also after the list is read again. @type {Set<string>} */
const unfolded = new Set();

/** @param {Connection} connection */
const title = ({ id, name, service }) => [
  h("div", {}, itemLink(url(`/admin/connections/${id}`), name)),
  name !== serviceName(service) && h("small", {}, serviceName(service)),
];

/** @param {string} id @param {string} label */
const flowLink = (id, label) => (has("flows.manage") ? h("a", { href: url(`/flows/${id}`) }, label) : label);

/** @param {Connection} connection */
function users({ id: connection, rules, flows, shows_records }) {
  const all = [
    ...(shows_records ? [h("div", {}, t("connection_at_desk"))] : []),
    ...rules.map(({ id, name }) => h("div", {}, h("a", { href: url(`/admin/rules/${id}`) }, name))),
    ...flows.map(({ id, name }) => h("div", {}, flowLink(id, t("connection_flow", { name })))),
  ];
  if (all.length <= USERS_SHOWN + 1) return all.length ? all : "–";
  const rest = all.splice(USERS_SHOWN);
  const onclick = () => unfolded[unfolded.has(connection) ? "delete" : "add"](connection);
  const summary = h("summary", { onclick }, t("and_more", { count: rest.length }));
  return [all, h("details", { class: "more-tags", open: unfolded.has(connection) }, summary, rest)];
}

/** @param {Connection} connection */
const remove = ({ id, name }) =>
  askToDelete([{ kind: "connection", id }], {
    text: t("delete_text", { name }),
    action: () => call("connections/delete", { id }),
  });

/** @param {string} id */
const openPage = (id) => navigate(url(`/admin/connections/${id}`));

/** @type {import("../view.js").Section} */
export async function connections(element, id, signal, part) {
  if (id) return connectionPage(element, id, part);
  let found = await call("connections");
  const list = h("div", { class: "connections", tabindex: -1 });

  const load = coalesce(async () => {
    found = await call("connections");
    show();
  });

  /** @param {() => unknown} change */
  const changing = (change) => async () => {
    await change();
    await load();
  };

  /** @param {string} id */
  const moreOf = (id) => list.querySelector(`[data-connection="${CSS.escape(id)}"]`);

  /** @param {Connection} one */
  function showMore(one) {
    const signIn = signInOf(one);
    openMenu(moreOf(one.id) ?? list, [
      one.signs_in && { label: signIn.label, icon: "person", act: signIn.leave },
      one.service === "http" && { label: t("connection_renew"), icon: "keys", act: () => renewSecret(one) },
      { label: t("delete"), icon: "bin", act: changing(() => remove(one)) },
    ]);
  }

  /** @param {Connection} one */
  function controls(one) {
    const signIn = signInOf(one);
    const more = iconButton("more", t("more_actions"), () => showMore(one));
    more.ariaHasPopup = "menu";
    more.dataset.connection = one.id;
    const resume = changing(() => call("connections/resume", { id: one.id }));
    const showHealth = changing(() => showConnectionHealth(one));
    const edit = () => openPage(one.id);
    return [
      one.paused_until && button(t("resume"), resume),
      one.needs_sign_in ? button(signIn.label, signIn.leave) : button(t("health"), showHealth),
      button(t("edit"), edit),
      more,
    ];
  }

  /** @param {Connection} one */
  const runs = ({ id }) => h("a", { href: url("/admin/runs", { connection: id }) }, t("connection_runs"));

  function show() {
    const rows = found.connections.toSorted((one, other) => compare(one.name, other.name));
    patch(
      list,
      rows.length
        ? table(t("connections"), rows, [
            [t("name"), title],
            [t("health"), healthSummary, "prose health-status"],
            [t("used_by"), users, "users"],
            [t("connection_log"), runs, "unbroken"],
            [t("actions"), controls, "controls"],
          ])
        : empty("link", t("connection_none"), h("p", {}, t("connection_none_text"))),
    );
  }

  const add = button(t("connection_new"), () => openPage(NEW), { icon: "plus", look: "primary", keys: "Alt+N" });
  element.append(h("div", "buttons", add), list);
  show();
  // A warning mail and a sign-in lead to one connection.
  moreOf(new URLSearchParams(location.search).get("connection") ?? "")?.scrollIntoView({ block: "center" });
  const outcome = signInOutcome("connection");
  if (outcome) toast(t(outcome.succeeded ? "connection_signed_in" : "sign_in_failed"));
  poll(load, REFRESH_MS, signal);
}
