// The list of people, and that of a queue's members. The server searches, sorts and pages them.

import { queryInAddress } from "../../components/editable-table.js";
import { itemLink, rememberList } from "../../components/item-page.js";
import { listing } from "../../components/paged-table.js";
import { compare } from "../../components/searchable-choices.js";
import { truncatedTags } from "../../components/truncated-tags.js";
import { h } from "../../lib/dom.js";
import { choices, moment, t, word } from "../../lib/text.js";
import { attempt, button, iconButton } from "../../lib/ui.js";
import { askToDelete } from "../../references/deletion.js";
import { brokenMarks, NO_MARKS } from "../../references/marks.js";
import { areaOf, has, hasAny, teamName } from "../../shell/rights.js";
import { call, directory, navigate, url } from "../../shell/session.js";
import { roleChoices } from "../organisation/assignment-field.js";
import { NO_TEAM, teamChoices } from "../organisation/team-field.js";
import { addMembers, allowedChanges, chooseChange, leave } from "./bulk-actions.js";
import { holdingsAddress, openPerson, personPage, queueChoices } from "./form.js";
import { invite } from "./invitations.js";
import { roleNames } from "./roles.js";

/** @typedef {Api.ListedPerson} Person */
/** @typedef {{queue?: string, team?: string, role?: string, state?: string}} Filters */
/** @typedef {import("./bulk-actions.js").Change} Change */

/** @type {Record<Api.PersonState, string>} */
const LOOKS = { active: "", invited: "good", expired: "warm", new: "warm", no_sign_in: "", disabled: "" };
/** @type {Api.PersonState[]} */
const INVITABLE = ["new", "invited", "expired"];

/** @param {Person} person */
const signInStatus = ({ state, signed_in_at }) =>
  state === "active"
    ? h("span", "muted", moment(signed_in_at ?? 0))
    : h("span", `tag ${LOOKS[state]}`, word("person", state));

/** @param {Person} person @param {import("../../references/marks.js").Marks} marks */
function nameCell({ id, name, email }, marks) {
  const link = itemLink(url(`/admin/people/${id}`), name);
  link.onclick = () => rememberList("people");
  return [h("div", {}, has("people.manage") ? link : name, marks(id)), h("small", {}, email)];
}

/** @param {Person} person */
function queuesOf({ agent, queues }) {
  if (!queues.length) return h("span", "muted", t(agent ? "in_no_queue" : "no_desk"));
  return truncatedTags(queues.map((id) => directory.queues.find((queue) => queue.id === id)?.name ?? id).sort(compare));
}

/**
 * @param {object} kind
 * @param {string} kind.title
 * @param {Filters} kind.filters read at each query
 * @param {Api.RoleList} kind.roles
 * @param {Change[]} kind.changes those of a selection; each tells whether it was made
 * @param {boolean} [kind.hasCalls] whether the domain carries calls
 * @param {string} [kind.none] the text of a list that is empty although the user has set no filter
 * @param {(filter: Json) => void} [kind.onquery]
 * @param {Partial<import("../../components/paged-table.js").Query>} [first]
 */
function peopleList({ title, filters, roles, changes, none, onquery, hasCalls }, first) {
  const mayChange = has("people.manage");
  let marks = NO_MARKS;
  const marksLoaded = mayChange && brokenMarks("person");

  /** @param {import("../../components/paged-table.js").Query} query @returns {Json} */
  const filterOf = ({ page, ...query }) =>
    Object.fromEntries(Object.entries({ ...query, ...filters }).filter(([, value]) => value));

  /** @param {import("../../components/paged-table.js").Query} query */
  const requestOf = (query) => ({ ...filterOf(query), ...(filters.team === NO_TEAM && { team: "" }) });

  /** @param {() => unknown} change */
  const changing = (change) => async () => {
    await change();
    await list.refresh();
  };

  /** @param {Person} person */
  const removeAgent = ({ id, name }) =>
    askToDelete([{ kind: "agent", id }], {
      text: t("delete_text", { name }),
      action: () => call("people/delete", { id }),
    });

  /** @param {Person} person */
  const controls = (person) => [
    mayChange &&
      INVITABLE.includes(person.state) &&
      button(
        t("invite"),
        changing(() => invite([person.id])),
      ),
    mayChange && person.state === "disabled" && button(t("holdings"), () => navigate(holdingsAddress(person.id))),
    // Among a queue's members it would read as "remove from this queue".
    mayChange &&
      person.state === "no_sign_in" &&
      !filters.queue &&
      iconButton(
        "bin",
        t("delete"),
        changing(() => removeAgent(person)),
      ),
    button(t(mayChange ? "edit" : "open"), () => openPerson(roles, person)),
  ];

  /** @param {string[]} ids @returns {Child} */
  const bulkButtons = (ids) =>
    changes.map(([label, make]) => button(t(label), async () => (await make(ids)) && list.settle()));

  const team = { label: t("team"), order: "team", cell: (/** @type {Person} */ one) => teamName(one.team) };
  const phone = { label: t("sip.agent_phone"), cell: (/** @type {Person} */ one) => one.phone, look: "unbroken" };
  /** @type {import("../../components/paged-table.js").Kind<Person>} */
  const kind = {
    title,
    none,
    columns: [
      { label: t("name"), order: "name", cell: (person) => nameCell(person, marks) },
      { label: t("role"), order: "role", cell: (person) => roleNames(roles, person).join(", ") },
      ...(directory.teams.length ? [team] : []),
      { label: t("queues"), order: "queues", cell: queuesOf, look: "prose" },
      ...(hasCalls ? [phone] : []),
      { label: t("last_sign_in"), order: "state", cell: signInStatus, look: "unbroken" },
      { label: t("actions"), cell: controls, look: "controls" },
    ],
    async find(query) {
      marks = (await marksLoaded) || NO_MARKS;
      onquery?.({ ...filterOf(query), ...(query.page > 0 && { page: query.page }) });
      return call("people", { filter: requestOf(query), page: query.page });
    },
    findIds: async (query) => (await call("people/names", requestOf(query))).map(({ id }) => id),
    open: (person) => openPerson(roles, person),
    inBulk: changes.length ? bulkButtons : undefined,
    isFiltered: () => !none && Object.values(filters).some(Boolean),
  };
  const list = listing(kind, { order: "name", ...first });
  return { ...list, changing };
}

/** A team's lead sees only the people of that team. @returns {Choice[]} */
function visibleTeams() {
  const area = areaOf("people.view");
  const seesAnyTeam = hasAny("people.manage", "teams.manage") || area.is_whole || area.queues.length > 0;
  if (seesAnyTeam) return [[NO_TEAM, t("no_team")], ...teamChoices()];
  return teamChoices().filter(([id]) => area.teams.includes(id));
}

/** The address keeps the search, the filters, the order and the page. @param {HTMLElement} element @param {string} [id] @param {AbortSignal} [_] @param {string} [part] */
export async function people(element, id, _, part) {
  if (id && part === "holdings") return (await import("./holdings.js")).holdingsPage(element, id);
  if (id) return personPage(element, id);
  const first = queryInAddress();
  const { queue, team, role, state } = Object.fromEntries(new URLSearchParams(location.search));
  /** @type {Filters} */
  const filters = { queue, team, role, state };
  /** @param {Json} filter */
  function onquery({ order, ...filter }) {
    if (!element.isConnected) return;
    history.replaceState(null, "", url(location.pathname, order === "name" ? filter : { ...filter, order }));
  }
  const hasCalls = Object.values(directory.carriage).some((one) => one?.channel === "voice");
  const roles = await call("roles");
  const { usual, more } = allowedChanges(roles);
  /** @type {Change[]} */
  const changes = more.length ? [...usual, ["more_actions", (ids) => chooseChange(more, ids)]] : usual;
  const list = peopleList(
    { title: t("people"), filters, roles, changes, onquery, hasCalls },
    { ...first, order: first.order || "name" },
  );

  /** @param {keyof Filters} name @param {TextKey} label @param {TextKey} any @param {Choice[]} all */
  function filter(name, label, any, all) {
    const options = [["", t(any)], ...all].map(([value, text]) => h("option", { value }, text));
    const select = h("select", { "aria-label": t(label), value: filters[name] ?? "" }, options);
    select.onchange = () => {
      filters[name] = select.value;
      attempt(list.narrow);
    };
    return select;
  }

  await list.refresh();
  element.append(
    h(
      "div",
      "bar toolbar",
      h(
        "div",
        "list-filters",
        list.search,
        filter("queue", "filter_queue", "any_queue", queueChoices()),
        directory.teams.length > 0 && filter("team", "filter_team", "any_team", visibleTeams()),
        filter("role", "filter_role", "any_role", [...roleChoices(roles), ["none", t("without_role")]]),
        filter("state", "filter_state", "any_state", choices("person", Object.keys(LOOKS))),
      ),
      has("people.manage") &&
        h(
          "div",
          "buttons",
          button(t("import"), () => navigate(url("/admin/import/people"))),
          button(t("new_person"), () => openPerson(roles), { icon: "plus", look: "primary", keys: "Alt+N" }),
        ),
    ),
    list.element,
  );
}

/** @param {HTMLElement} element @param {{id: string, name: string}} queue */
export async function members(element, queue) {
  const title = t("members_of", queue);
  const list = peopleList({
    title,
    filters: { queue: queue.id },
    roles: await call("roles"),
    changes: has("people.manage") ? [["leave_this_queue", (ids) => leave(ids, [queue.id])]] : [],
    none: t("no_members"),
  });
  const add = list.changing(() => addMembers(queue));
  await list.refresh();
  element.append(
    h(
      "div",
      "bar toolbar",
      list.search,
      has("people.manage") && button(t("add_members"), add, { icon: "plus", look: "primary", keys: "Alt+N" }),
    ),
    list.element,
  );
}
