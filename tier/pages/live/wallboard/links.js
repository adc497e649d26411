// The screen that creates, lists and revokes wallboard links.

import { ask, form } from "../../lib/dialog.js";
import { focus, h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { choices, language, moment, t, word } from "../../lib/text.js";
import { attempt, button, copy, iconButton, table } from "../../lib/ui.js";
import { brokenMarks } from "../../references/marks.js";
import { anyOf, CHANNELS, named } from "../../shell/labels.js";
import { has, hasAny, hasForQueue, teamChoices, teamName } from "../../shell/rights.js";
import { call, directory, navigate } from "../../shell/session.js";
import { address, chosenFilter } from "../filter.js";
import { periodName } from "../queue-labels.js";
import { searchableBoxes } from "../searchable-boxes.js";
import { BROWSER_ZONE } from "../staff-feed.js";
import { PERIODS, periodOf } from "../state/filtering.js";
import { annotated } from "../widget-parts.js";

/** @typedef {{id: string, name: string, url: string}} NewLink */

export const managesLinks = () => hasAny("reports.share", "api_keys.manage");

/** @param {string} name @param {TextKey} label @param {Choice[]} options @returns {Field} */
const someOf = (name, label, options) => ({
  name,
  label: t(label),
  when: () => options.length > 1,
  control({ label }, chosen) {
    const { element, read } = searchableBoxes(label, options, new Set(chosen));
    const hint = h("small", {}, t("live_link_all_hint"));
    return { element: h("fieldset", "field link-scope", h("legend", {}, label, " ", hint), element), read };
  },
});

const linkFields = () => [
  field("name", { required: true, hint: t("live_link_name_hint") }),
  someOf("queues", "queues", named(directory.queues.filter(({ id }) => hasForQueue("live.view", id)))),
  someOf("teams", "live_widget.teams", teamChoices("live.view")),
  field("channel", anyOf(choices("channel", CHANNELS))),
  field("live_link_period", { name: "period", type: "select", choices: PERIODS.map((one) => [one, periodName(one)]) }),
  field("live_link_names", { name: "shows_names", type: "checkbox" }),
  field("live_link_dark", { name: "isDark", type: "checkbox" }),
];

/** The secret is in the fragment, which reaches no proxy's log. @param {string} secret @param {boolean} isDark */
function linkUrl(secret, isDark) {
  const query = new URLSearchParams(isDark ? { language, theme: "dark" } : { language });
  return `${directory.public_url ?? location.origin}/wallboard?${query}#${secret}`;
}

/** It starts with Live's filter. @param {(link: NewLink) => Promise<void>} oncreated */
function creationForm(oncreated) {
  const filter = chosenFilter();
  return form({
    fields: linkFields(),
    values: {
      queues: [filter.queue].filter(Boolean),
      teams: [filter.team].filter(Boolean),
      channel: filter.channel,
      period: periodOf(filter),
      isDark: true,
    },
    verb: t("live_link_create"),
    async action({ name, isDark, channel, ...chosen }) {
      const view = { ...chosen, channel: channel || null, zone: BROWSER_ZONE };
      const { id, secret } = await call("wallboard-links/create", { name, view });
      await oncreated({ id, name, url: linkUrl(secret, isDark) });
    },
  });
}

/** @param {NewLink} link */
const newLinkCard = ({ id, name, url }) =>
  h(
    "div",
    { class: "card padded stack new-link", key: id },
    h("h2", {}, t("live_link_ready", { name })),
    h("p", {}, t("live_link_once")),
    h("code", {}, url),
    h(
      "div",
      "bar",
      button(t("copy"), () => copy(url), { icon: "copy", look: "primary" }),
      h("a", { class: "button", href: url, target: "_blank", rel: "noopener" }, t("live_link_open")),
    ),
  );

/** @param {Api.WallboardLink} link */
function scopeOf({ view }) {
  const queues = view.queues.map((id) => directory.queues.find((queue) => queue.id === id)?.name ?? id);
  const details = [
    ...view.teams.map(teamName),
    view.channel && word("channel", view.channel),
    periodName(view.period),
    t(view.shows_names ? "live_link_with_names" : "live_link_without_names"),
  ];
  return annotated(queues.join(", ") || t("live_backlog_all_queues"), details.filter(Boolean).join(" · "));
}

/** @param {Api.WallboardLink[]} links @param {(link: Api.WallboardLink) => unknown} revoke
 * @param {import("../../references/marks.js").Marks} marks */
function linkTable(links, revoke, marks) {
  /** @type {[string, (link: Api.WallboardLink) => Child, string?][]} */
  const columns = [
    [
      t("name"),
      (link) => annotated([link.name, marks(link.id)], !link.is_working && h("span", "bad", t("live_link_broken"))),
    ],
    [t("live_link_shows"), scopeOf, "prose"],
    [t("live_link_creator"), (link) => annotated(link.created_by, moment(link.created_at))],
    [t("live_link_used"), (link) => (link.used_at ? moment(link.used_at) : t("live_link_unused"))],
    [t("actions"), (link) => button(t("live_link_revoke"), () => revoke(link)), "controls"],
  ];
  return table(t("live_links"), links, columns, t("live_no_links"));
}

/** @param {HTMLElement} element */
export async function showLinks(element) {
  /** Their secrets are known only until this screen is left. @type {NewLink[]} */
  let newLinks = [];
  const cards = h("div", "stack");
  const list = h("div");
  const creation = h("section", "card padded stack");

  async function refresh() {
    patch(cards, newLinks.map(newLinkCard));
    const [links, marks] = await Promise.all([call("wallboard-links"), brokenMarks("wallboard_link")]);
    patch(list, linkTable(links, askRevoke, marks));
  }

  /** @param {Api.WallboardLink} link */
  function askRevoke({ id, name }) {
    return ask(t("live_link_revoke_title", { name }), {
      text: t("live_link_revoke_text"),
      verb: t("live_link_revoke"),
      danger: true,
      async action() {
        await call("wallboard-links/revoke", { id });
        newLinks = newLinks.filter((link) => link.id !== id);
        await refresh();
      },
    });
  }

  /** @param {NewLink} link */
  async function showCreated(link) {
    newLinks = [link, ...newLinks];
    await attempt(refresh);
    resetForm();
    element.scrollTop = 0;
    focus(cards.querySelector("button"));
  }

  function resetForm() {
    creation.replaceChildren(h("h2", {}, t("live_link_new")), creationForm(showCreated));
  }

  await refresh();
  resetForm();
  const back = iconButton("back", t("back"), () => navigate(address("/live")));
  element.append(
    h("div", "bar", back, h("h1", {}, t("live_links"))),
    h("p", "muted", t("live_links_text")),
    h("div", "wallboard-links", h("div", "stack", cards, list), has("reports.share") && creation),
  );
}
