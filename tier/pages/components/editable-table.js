// A table whose rows can be added, edited and deleted; and helpers for the cluster's lists.

import { ask } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { fold } from "../lib/folding.js";
import { number, t, word } from "../lib/text.js";
import { button, explain, iconButton } from "../lib/ui.js";
import { askToDelete } from "../references/deletion.js";
import { brokenMarks, NO_MARKS } from "../references/marks.js";
import { CHANNELS } from "../shell/labels.js";
import { call, navigate, url } from "../shell/session.js";
import { changeAll } from "./bulk-changes.js";
import { itemLink, NEW, rememberList } from "./item-page.js";
import { listing, PAGE } from "./paged-table.js";
import { compare, matcher, searchable } from "./searchable-choices.js";

/** @typedef {import("../lib/dialog.js").Question} Question */

/**
 * All rows of a list, each with a `name`, and sorted by it.
 * @template {keyof ListRows} Kind
 * @param {Kind} kind @returns {Promise<ListRows[Kind][]>}
 */
export async function listAll(kind) {
  // Agents may be thousands, and their names are enough: the store's copy is much smaller than the cluster's list.
  const rows = kind === "Agents" ? (await call("agents")).filter(({ deleted }) => !deleted) : await fromCluster(kind);
  return (kind === "Queues" ? toldApart(rows) : rows).sort((one, other) => compare(one.name, other.name));
}

/** @param {keyof ListRows} kind @returns {Promise<Json[]>} */
async function fromCluster(kind) {
  const rows = [];
  let after = "";
  do {
    const page = await call(`Admin/List${kind}`, {
      after,
      limit: 1000,
      follows_next: kind === "Schedules" ? undefined : true,
    });
    rows.push(...Reflect.get(page, kind.toLowerCase()));
    after = page.next;
  } while (after);
  return rows.map((row) => ({ id: row.name, name: row.settings?.name ?? row.settings?.address, ...row }));
}

/** Queues that share a name get their number, as in the directory. @param {Json[]} rows */
function toldApart(rows) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const { name } of rows) counts.set(fold(name), (counts.get(fold(name)) ?? 0) + 1);
  const isShared = (/** @type {Json} */ row) => counts.get(fold(row.name)) !== 1;
  return rows.map((row) => (isShared(row) ? { ...row, name: `${row.name} #${row.id.split("_").at(-1)}` } : row));
}

/** As `ask`, with a search in each long list of choices. @param {string} title @param {Question} question */
export const askWithSearch = (title, question) => ask(title, { ...question, fields: question.fields?.map(searchable) });

/** Refuses a change if another administrator was first. @param {Json} row */
export const unchanged = (row) => ({ expected_version: row.version });

/** @param {string} channel as the cluster's API names it */
export const shortChannel = (channel) => channel.replace("CHANNEL_", "").toLowerCase();

/** @type {Choice[]} */
export const channelChoices = CHANNELS.map((name) => [`CHANNEL_${name.toUpperCase()}`, word("channel", name)]);

/** @param {Choice[]} choices @returns {Partial<Field>} */
export const optional = (choices, none = "–") => ({ type: "select", choices: [["", none], ...choices] });

/** @typedef {[label: string, cell: (row: Json) => Child, look?: string, rank?: (row: Json) => number]} Column without a rank it sorts by its text */
/** @typedef {(title: string, change: (row: Json) => Promise<unknown>) => Promise<void>} ChangeSelected */
/** @typedef {{ids: string[], reload: () => Promise<void>}} Selected for an action that makes its own batches */

/** The words that a cell shows. @param {Child} child @returns {string} */
function textOf(child) {
  if (Array.isArray(child)) return child.map(textOf).join(" ");
  if (child instanceof Element) return textOf([...child.childNodes]);
  return child instanceof Node ? (child.textContent ?? "") : String(child || (child === 0 ? 0 : ""));
}

/** The rows that a query finds, in its order. @param {Json[]} rows @param {Column[]} columns @param {import("./paged-table.js").Query} query */
function arranged(rows, columns, { search, order, descending }) {
  const fits = matcher(search);
  const found = search ? rows.filter((row) => fits(fold(textOf(columns.map(([, cell]) => cell(row)))))) : rows;
  const [, cell, , rank] = columns.find(([label]) => label === order) ?? [];
  if (!cell) return found;
  const keyed = found.map((row) => ({ row, rank: rank?.(row) ?? 0, text: textOf(cell(row)) }));
  keyed.sort((one, other) => one.rank - other.rank || compare(one.text, other.text));
  return (descending ? keyed.reverse() : keyed).map(({ row }) => row);
}

/** The page that a query asks for, or else the last. @param {Json[]} rows @param {Column[]} columns @param {import("./paged-table.js").Query} query */
function pageOf(rows, columns, query) {
  const found = arranged(rows, columns, query);
  const page = Math.max(0, Math.min(query.page, Math.ceil(found.length / PAGE) - 1));
  return { rows: found.slice(page * PAGE, (page + 1) * PAGE), total: found.length, page };
}

/**
 * A list of rows in memory, without a selection. `reload` reads them, and `changing` does so after an action.
 * @param {object} kind
 * @param {string} kind.title
 * @param {() => Promise<Json[]>} kind.load
 * @param {Column[]} kind.columns
 * @param {(row: Json) => Child} [kind.controls]
 * @param {string} [kind.none] the text of an empty list
 */
export function localListing({ title, load, columns, controls, none }) {
  /** @type {Json[]} */
  let rows = [];
  const actions = controls ? [{ label: t("actions"), cell: controls, look: "controls" }] : [];
  const list = listing({
    title,
    none,
    columns: [...columns.map(([label, cell, look]) => ({ label, cell, look, order: label })), ...actions],
    find: async (query) => pageOf(rows, columns, query),
    findIds: async () => [],
    open() {},
  });

  async function reload() {
    rows = await load();
    await list.refresh();
  }

  /** @param {() => unknown} change */
  const changing = (change) => async () => {
    await change();
    await reload();
  };

  return { ...list, reload, changing };
}

/** @returns {import("./paged-table.js").Query} */
export function queryInAddress() {
  const { search = "", order = "", descending, page } = Object.fromEntries(new URLSearchParams(location.search));
  return { search, order, descending: Boolean(descending), page: Math.max(0, Number.parseInt(page, 10) || 0) };
}

/** A return from an item's page then finds the list as it was. @param {string} section @param {import("./paged-table.js").Query} query */
function keepInAddress(section, query) {
  const filled = Object.entries(query).flatMap(([name, value]) => (value ? [[name, String(value)]] : []));
  history.replaceState(null, "", url(`/admin/${section}`, Object.fromEntries(filled)));
  rememberList(section);
}

/**
 * @param {HTMLElement} element
 * @param {object} kind
 * @param {Api.ConfiguredKind} [kind.kind] that of its rows, if they are configured things
 * @param {TextKey} kind.add the label of the button that adds a row
 * @param {() => Promise<Json[]>} kind.load
 * @param {Column[]} kind.columns those after the name
 * @param {string} [kind.none] the text of an empty list
 * @param {string} kind.section each row has a page under this section's address
 * @param {(row: Json) => string} [kind.address] that of a row's page, if it does not end with the row's id
 * @param {(row: Json) => Promise<unknown>} [kind.remove]
 * @param {string} [kind.warning] what else a deletion does
 * @param {(row: Json) => [TextKey, () => unknown][]} [kind.actions]
 * @param {[TextKey, () => unknown][]} [kind.tools] further buttons above the list
 * @param {[TextKey, (changeSelected: ChangeSelected, selected: Selected) => unknown][]} [kind.inBulk] further buttons for a selection
 */
export async function collection(
  element,
  { kind, add, load: loadRows, columns, section, address, none, remove, warning, actions, tools = [], inBulk = [] },
) {
  const addressOf = address ?? (({ id }) => url(`/admin/${section}/${id}`));
  let marks = NO_MARKS;
  const loadMarks = async () => (kind ? brokenMarks(kind) : NO_MARKS);
  async function load() {
    const [loaded, found] = await Promise.all([loadRows(), loadMarks()]);
    marks = found;
    return loaded;
  }
  let rows = await load();
  /** @type {Column[]} */
  const shown = [[t("name"), (row) => [itemLink(addressOf(row), row.name), marks(row.id)]], ...columns];

  /** @param {() => unknown} change */
  const changing = (change) => async () => {
    await change();
    rows = await load();
    await list.refresh();
  };

  /** @param {Json} [row] nothing for a new one */
  const open = (row) => navigate(row ? addressOf(row) : url(`/admin/${section}/${NEW}`));

  /** @param {string[]} ids */
  const things = (ids) => (kind ? ids.map((id) => ({ kind, id })) : []);
  /** @param {string} question */
  const withWarning = (question) => (warning ? `${question} ${warning}` : question);
  /** @param {Json} row */
  const controls = (row) => [
    actions?.(row).map(([label, action]) => button(t(label), changing(action))),
    remove &&
      iconButton(
        "bin",
        t("delete"),
        changing(() =>
          askToDelete(things([row.id]), { text: withWarning(t("delete_text", row)), action: () => remove(row) }),
        ),
      ),
  ];

  /** Rows are read again after each change: one change may move or outdate the others. @param {string[]} ids @returns {ChangeSelected} */
  const changerOf = (ids) => async (title, change) => {
    await changeAll(title, ids, 1, async ([id]) => {
      const row = rows.find((one) => one.id === id);
      if (!row) return [];
      const leftOut = await change(row).then(
        () => [],
        (error) => [{ name: row.name, cause: explain(error) }],
      );
      rows = await loadRows();
      return leftOut;
    });
    marks = await loadMarks();
    await list.settle();
  };

  /** @param {string[]} ids @param {(row: Json) => Promise<unknown>} remove */
  async function removeAll(ids, remove) {
    const isSure = await askToDelete(things(ids), {
      text: withWarning(t("delete_selected", { count: ids.length })),
      action() {},
    });
    if (isSure) await changerOf(ids)(t("delete"), remove);
  }

  async function reload() {
    rows = await load();
    await list.settle();
  }

  /** @param {string[]} ids */
  const forSelection = (ids) => [
    inBulk.map(([label, action]) => button(t(label), () => action(changerOf(ids), { ids, reload }))),
    remove && button(t("delete"), () => removeAll(ids, remove)),
  ];

  /** @type {import("./paged-table.js").Kind<Json>} */
  const table = {
    title: element.querySelector("h1, h2")?.textContent ?? "",
    columns: [
      ...shown.map(([label, cell, look]) => ({ label, cell, look, order: label })),
      { label: t("actions"), cell: controls, look: "controls" },
    ],
    async find(query) {
      if (element.isConnected) keepInAddress(section, query);
      return pageOf(rows, shown, query);
    },
    findIds: async (query) => arranged(rows, shown, query).map(({ id }) => id),
    none,
    open,
    inBulk: remove || inBulk.length ? forSelection : undefined,
  };
  const list = listing(table, queryInAddress());

  const buttons = [
    tools.map(([label, action]) => button(t(label), changing(action))),
    button(t(add), () => open(), { icon: "plus", look: "primary", keys: "Alt+N" }),
  ];
  await list.refresh();
  element.append(h("div", "bar toolbar", list.search, h("div", "buttons", buttons)), list.element);
}
