// What a person still holds, each thing with a link to the screen on which it is dealt with.

import { showHeading, showMissing } from "../../components/item-page.js";
import { h } from "../../lib/dom.js";
import { Problem } from "../../lib/net.js";
import { addStyles } from "../../lib/styles.js";
import { addTexts, dateTime, language, locale, number, t, word } from "../../lib/text.js";
import { empty } from "../../lib/ui.js";
import { call, directory, url } from "../../shell/session.js";

/**
 * @typedef {object} Kind
 * @property {(thing: Api.Holding, user: string) => [path: string, query?: Fields]} place where one is dealt with
 * @property {(agent: string) => [path: string, query?: Fields]} [list] where all are
 * @property {(thing: Api.Holding) => string} [label] otherwise its name
 */

/** @param {string} path @returns {Kind} */
const listedAt = (path) => ({ place: () => [path], list: () => [path] });

/** @param {TextKey} label @returns {Kind} */
const ownLink = (label) => ({ place: (_, user) => [`/admin/people/${user}`], label: () => t(label) });

const weekday = new Intl.DateTimeFormat(locale, { dateStyle: "full" }).format;

/** @type {Record<Api.HoldingKind, Kind>} */
const KINDS = {
  api_key: listedAt("/admin/api-keys"),
  report_key: listedAt("/admin/report-keys"),
  wallboard_link: listedAt("/live/links"),
  password_link: ownLink("held_password_link"),
  sign_in_link: ownLink("held_sign_in_link"),
  calendar_link: ownLink("held_calendar_link"),
  mailed_report: listedAt("/reports"),
  case: {
    place: ({ id }) => [`/cases/${id}`],
    list: (agent) => [
      "/cases",
      { view: "all", filter: JSON.stringify({ states: ["open", "pending", "on_hold"], owners: [agent] }) },
    ],
    label: ({ id, name }) => [`#${id}`, name].filter(Boolean).join(" · "),
  },
  review: {
    place: ({ id }) => [`/quality/all/${id}`],
    list: () => ["/quality/all", { state: "to_do" }],
    label: ({ name }) => t("held_review", { name }),
  },
  calibration: {
    place: ({ id }) => [`/quality/calibrations/${id}`],
    list: () => ["/quality/calibrations"],
    label: ({ name }) => t("held_review", { name }),
  },
  shift: {
    place: ({ id }) => ["/planning/schedules", { week: id }],
    list: () => ["/planning/schedules"],
    label: ({ at }) => weekday(at ?? 0),
  },
};

/** Another workspace needs a new page. @param {string} domain @param {[string, Fields?]} place @param {string} label */
function link(domain, [path, query], label) {
  const isElsewhere = domain !== "" && domain !== directory.domain.id;
  const href = url(path, isElsewhere ? { ...query, domain } : query);
  return h("a", { href, target: isElsewhere ? "_self" : null }, label);
}

/** @param {Api.HoldingKind} kind @param {Api.Holding} thing */
function timeOf(kind, { at }) {
  if (at === null) return word("held_no_time", kind, "");
  const time = kind === "shift" ? new Date(at).toLocaleTimeString(locale, { timeStyle: "short" }) : dateTime(at);
  return t(`held_time.${kind}`, { time });
}

/** @param {Api.HoldingGroup} group @param {string} user @param {string} agent */
function groupList({ kind, domain, listed, count, is_cut }, user, agent) {
  const { place, list, label } = KINDS[kind];
  const workspace = directory.domains.length > 1 && directory.domains.find(({ id }) => id === domain);

  /** @param {Api.Holding} thing */
  function row(thing) {
    const text = label?.(thing) ?? thing.name;
    return h("li", {}, link(domain, place(thing, user), text), h("small", {}, timeOf(kind, thing)));
  }

  const all = is_cut ? t("held_show_all") : t("held_show_count", { count: number(count) });
  const more = count > listed.length && list && h("li", {}, link(domain, list(agent), all));
  return [workspace && h("h3", {}, workspace.name), h("ul", {}, listed.map(row), more)];
}

/** @param {Api.HoldingKind} kind @param {Api.Holdings} holdings @param {string} user */
function kindSection(kind, { groups, agent }, user) {
  const own = groups.filter((group) => group.kind === kind);
  const count = number(own.reduce((sum, group) => sum + group.count, 0)) + (own[0].is_cut ? "+" : "");
  // Only keys go on working after the person has left.
  const look = kind === "api_key" || kind === "report_key" ? "tag warm" : "tag";
  return h(
    "section",
    { class: "card", "aria-label": word("held", kind) },
    h("div", {}, h("h2", {}, word("held", kind), h("span", look, count)), h("p", "muted", word("held_advice", kind))),
    h(
      "div",
      {},
      own.map((group) => groupList(group, user, agent)),
    ),
  );
}

/** @param {TextKey} key @param {Api.HoldingKind[]} kinds */
const kindsLine = (key, kinds) =>
  kinds.length > 0 && h("p", "muted", t(key, { kinds: kinds.map((kind) => word("held", kind)).join(" · ") }));

/** @param {string} id */
async function findHoldings(id) {
  try {
    return await call("people/holdings", { id, language });
  } catch (error) {
    if (Problem.of(error).reason !== "UNKNOWN") throw error;
  }
}

/** @param {HTMLElement} element @param {string} id that of the user */
export async function holdingsPage(element, id) {
  const [holdings] = await Promise.all([
    findHoldings(id),
    addTexts("organisation/holdings"),
    addStyles("admin/holdings"),
  ]);
  if (!holdings) return showMissing(element, "people");
  const { name, is_disabled, groups, restricted, keys_without_creator } = holdings;
  const state = is_disabled && h("span", "tag", word("person", "disabled"));
  showHeading(element, t("held_title", { name }), url(`/admin/people/${id}`), state);

  const held = [...new Set(groups.map(({ kind }) => kind))];
  const all = /** @type {Api.HoldingKind[]} */ (Object.keys(KINDS));
  const none = all.filter((kind) => !held.includes(kind) && !restricted.includes(kind));
  element.append(
    h(
      "div",
      "stack holdings",
      held.map((kind) => kindSection(kind, holdings, id)),
      !held.length && empty("check", t("held_nothing")),
      keys_without_creator > 0 && h("p", "notice", t("held_unknown_keys", { count: keys_without_creator })),
      kindsLine("held_restricted", restricted),
      kindsLine("held_none", none),
    ),
  );
}
