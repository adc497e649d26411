// The search and filters of the history. They are in the URL, so a link or a reload keeps them.

import { pickContact } from "../desk/contact/dialogs.js";
import { h, patch } from "../lib/dom.js";
import { field, fields } from "../lib/form.js";
import { coalesce } from "../lib/net.js";
import { choices, t } from "../lib/text.js";
import { attempt, button } from "../lib/ui.js";
import { anyCurrent, anyOf, CHANNELS, nameOf, period, teamFilter } from "../shell/labels.js";
import { isForTeamsOnly, readsContacts } from "../shell/rights.js";
import { call, directory, on, unlessTemporary, url } from "../shell/session.js";

const NAMES = ["search", "contact", "queue", "team", "agent", "channel", "disposition", "tag"];
const TIMES = ["from", "from_time", "until", "until_time"];

/** A team lead with a desk can switch to their own conversations. */
export const maySwitchToOwn = () =>
  isForTeamsOnly("conversations.view") && Boolean(directory.agent) && directory.domain.settings.own_history;

/** The part of the address that has that choice. @returns {Fields} */
export const ownInAddress = () =>
  maySwitchToOwn() && new URLSearchParams(location.search).has("own") ? { own: "1" } : {};

/** @returns {Fields} */
export function inAddress() {
  const query = [...new URLSearchParams(location.search)];
  return Object.fromEntries(query.filter(([name]) => NAMES.includes(name) || TIMES.includes(name)));
}

/** The server's filter for the address. */
export function chosenFilter() {
  const chosen = inAddress();
  return { ...Object.fromEntries(Object.entries(chosen).filter(([name]) => NAMES.includes(name))), ...period(chosen) };
}

/** Deleted ones too. @param {() => Resource[]} resources */
const anyEver = (resources) => anyCurrent(() => resources().map(({ id, name }) => [id, name]));

/** @param {() => string[]} names */
const anyName = (names) => anyCurrent(() => names().map((name) => [name, name]));

const dispositions = () => [...new Set(directory.queues.flatMap((queue) => queue.dispositions))];

/** @param {(() => Resource[]) | undefined} agents none in an agent's own history */
const filterFields = (agents) => [
  field(
    "queue",
    anyEver(() => directory.queues),
  ),
  ...(agents ? [teamFilter("conversations.view"), field("agent", anyEver(agents))] : []),
  field("channel", anyOf(choices("channel", CHANNELS))),
  field("disposition", dispositions().length ? anyName(dispositions) : {}),
  field("tag", {
    ...anyName(() => directory.domain.settings.tags),
    when: ({ tag }) => Boolean(tag) || directory.domain.settings.tags.length > 0,
  }),
  field("from", { type: "date" }),
  field("from_time", { type: "time" }),
  field("until", { type: "date" }),
  field("until_time", { type: "time" }),
];

/** An erased contact still filters, under no name. @param {string} id */
const contactName = (id) =>
  call("contacts/get", { id }).then(
    ({ contact }) => nameOf(contact),
    () => t("contact"),
  );

/** @param {boolean} isOwn @param {() => unknown} onchange @param {AbortSignal} signal */
export async function historyFilters(isOwn, onchange, signal) {
  /** @type {Resource[]} */
  let agents = [];
  let { contact = "" } = inAddress();
  let contactLabel = contact && (await contactName(contact));
  const build = () => fields(filterFields(isOwn ? undefined : () => agents), inAddress());
  let filters = build();
  const label = t(directory.searches_messages ? "search_history" : "search_history_without_messages");
  const search = h("input", {
    type: "search",
    value: inAddress().search,
    placeholder: label,
    "aria-label": label,
    "aria-keyshortcuts": "Alt+K",
  });
  const buttons = h("div", "bar");

  /** @param {Fields} values */
  function choose(values) {
    if (signal.aborted) return;
    const filled = Object.entries(values).filter(([, value]) => value);
    history.replaceState(null, "", url("/history", { ...Object.fromEntries(filled), ...ownInAddress() }));
    showButtons();
    return onchange();
  }

  const apply = () => choose({ ...filters.read(), search: search.value.trim(), contact });

  async function toggleContact() {
    const picked = contact ? undefined : await pickContact(t("contact"));
    contact = picked?.id ?? "";
    contactLabel = picked ? nameOf(picked) : "";
    await apply();
  }

  async function clear() {
    [search.value, contact, contactLabel] = ["", "", ""];
    const loading = choose({});
    const { element } = filters;
    filters = build();
    element.replaceWith(filters.element);
    search.focus();
    await loading;
  }

  function showButtons() {
    patch(
      buttons,
      readsContacts() &&
        button(contactLabel || t("by_contact"), toggleContact, {
          icon: contact ? "close" : "person",
          look: contact && "active",
        }),
      Object.keys(inAddress()).length > 0 && button(t("clear_filters"), clear),
    );
  }

  const loadChoices = coalesce(async () => {
    const in_teams_of = isForTeamsOnly("conversations.view") ? "conversations.view" : null;
    if (!isOwn) agents = await call("agents", { in_teams_of });
    filters.refresh();
  });
  on(["directory"], () => attempt(() => loadChoices().catch(unlessTemporary)), signal);
  await loadChoices();
  showButtons();
  return h(
    "search",
    { class: "history-filters", oninput: () => attempt(apply) },
    h("div", "bar heading", search, buttons),
    h("div", "filters", filters.element),
  );
}
