// The list of people, and that of a queue's members. The server searches, sorts and pages them.

import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { choices, moment, t, word } from "../../lib/text.js";
import { attempt, button, iconButton } from "../../lib/ui.js";
import { call, directory, navigate, url } from "../../shell/session.js";
import { listing } from "../components/paged-table.js";
import { compare } from "../components/searchable-choices.js";
import { truncatedTags } from "../components/truncated-tags.js";
import { addMembers, changesOf, leave } from "./bulk-actions.js";
import { editPerson, queueChoices, ROLES } from "./form.js";
import { invite } from "./invitations.js";

/** @typedef {Api.ListedPerson} Person */
/** @typedef {{queue?: string, role?: string, state?: string}} Filters */

/** @type {Record<Api.PersonState, string>} */
const LOOKS = { active: "", invited: "good", expired: "warm", new: "warm", no_sign_in: "", disabled: "" };
/** @type {Api.PersonState[]} */
const INVITABLE = ["new", "invited", "expired"];

/** @param {Person} person */
const signInStatus = ({ state, signed_in_at }) =>
  state === "active"
    ? h("span", "muted", moment(signed_in_at ?? 0))
    : h("span", `tag ${LOOKS[state]}`, word("person", state));

/** @param {Person} person */
function queuesOf({ agent, queues }) {
  if (!queues.length) return h("span", "muted", t(agent ? "in_no_queue" : "no_desk"));
  return truncatedTags(queues.map((id) => directory.queues.find((queue) => queue.id === id)?.name ?? id).sort(compare));
}

/**
 * @param {object} kind
 * @param {string} kind.title
 * @param {Filters} kind.filters read at each query
 * @param {(ids: string[]) => [TextKey, () => Promise<unknown>][]} kind.changes those of a selection; each tells whether it was made
 * @param {boolean} [kind.hasCalls] whether the domain carries calls
 * @param {string} [kind.none] the text of a list that is empty although the user has set no filter
 * @param {(filter: Json) => void} [kind.onquery]
 * @param {Partial<import("../components/paged-table.js").Query>} [first]
 */
function peopleList({ title, filters, changes, none, onquery, hasCalls }, first) {
  /** @param {import("../components/paged-table.js").Query} query @returns {Json} */
  const filterOf = ({ page, ...query }) =>
    Object.fromEntries(Object.entries({ ...query, ...filters }).filter(([, value]) => value));

  /** @param {() => unknown} change */
  const changing = (change) => async () => {
    await change();
    await list.refresh();
  };

  /** @param {Person} person */
  const removeAgent = ({ id, name }) =>
    ask(t("delete"), {
      text: t("delete_text", { name }),
      verb: t("delete"),
      danger: true,
      action: () => call("people/delete", { id }),
    });

  /** @param {Person} person */
  const controls = (person) => [
    INVITABLE.includes(person.state) &&
      button(
        t("invite"),
        changing(() => invite([person.id])),
      ),
    // Among a queue's members it would read as "remove from this queue".
    person.state === "no_sign_in" &&
      !filters.queue &&
      iconButton(
        "bin",
        t("delete"),
        changing(() => removeAgent(person)),
      ),
    button(
      t("edit"),
      changing(() => editPerson(person)),
    ),
  ];

  const phone = { label: t("sip.agent_phone"), cell: (/** @type {Person} */ one) => one.phone, look: "unbroken" };
  /** @type {import("../components/paged-table.js").Kind<Person>} */
  const kind = {
    title,
    none,
    columns: [
      { label: t("name"), order: "name", cell: ({ name, email }) => [h("div", {}, name), h("small", {}, email)] },
      { label: t("role"), order: "role", cell: ({ role }) => role && word("role", role) },
      { label: t("queues"), order: "queues", cell: queuesOf, look: "prose" },
      ...(hasCalls ? [phone] : []),
      { label: t("last_sign_in"), order: "state", cell: signInStatus, look: "unbroken" },
      { label: t("actions"), cell: controls, look: "controls" },
    ],
    find(query) {
      onquery?.(filterOf(query));
      return call("people", { filter: filterOf(query), page: query.page });
    },
    findIds: async (query) => (await call("people/names", filterOf(query))).map(({ id }) => id),
    open: (person) => changing(() => editPerson(person))(),
    inBulk: (ids) =>
      changes(ids).map(([label, change]) => button(t(label), async () => (await change()) && list.settle())),
    isFiltered: () => !none && Object.values(filters).some(Boolean),
  };
  const list = listing(kind, { order: "name", ...first });
  return { ...list, changing };
}

/** The address keeps the search, the filters and the order. @param {HTMLElement} element */
export async function people(element) {
  const {
    search = "",
    order = "name",
    descending,
    queue,
    role,
    state,
  } = Object.fromEntries(new URLSearchParams(location.search));
  /** @type {Filters} */
  const filters = { queue, role, state };
  /** @param {Json} filter */
  function onquery({ order, ...filter }) {
    if (!element.isConnected) return;
    history.replaceState(null, "", url(location.pathname, order === "name" ? filter : { ...filter, order }));
  }
  const hasCalls = (await call("entrances")).some(({ channel }) => channel === "voice");
  const list = peopleList(
    { title: t("people"), filters, changes: changesOf, onquery, hasCalls },
    { search, order, descending: Boolean(descending) },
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
        filter("role", "filter_role", "any_role", choices("role", ROLES)),
        filter("state", "filter_state", "any_state", choices("person", Object.keys(LOOKS))),
      ),
      h(
        "div",
        "buttons",
        button(t("import"), () => navigate(url("/admin/import/people"))),
        button(t("new_person"), list.changing(editPerson), { icon: "plus", look: "primary", keys: "Alt+N" }),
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
    changes: (ids) => [["leave_this_queue", () => leave(ids, [queue.id])]],
    none: t("no_members"),
  });
  const add = list.changing(() => addMembers(queue));
  await list.refresh();
  element.append(
    h("div", "bar", h("h2", "grow", title), h("a", { href: url("/admin/queues") }, t("all_queues"))),
    h(
      "div",
      "bar toolbar",
      list.search,
      button(t("add_members"), add, { icon: "plus", look: "primary", keys: "Alt+N" }),
    ),
    list.element,
  );
}
