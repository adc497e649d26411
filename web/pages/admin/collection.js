// A table whose rows can be added, edited and deleted; and helpers for the cluster's lists.

import { ask } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { fold, t, word } from "../lib/text.js";
import { button, iconButton, table } from "../lib/ui.js";
import { CHANNELS } from "../shell/labels.js";
import { call } from "../shell/session.js";

const ROWS_SHOWN = 200;

/** All pages of a list, each row with a `name`. @param {"Queues" | "Agents" | "Touchpoints" | "Schedules"} kind @returns {Promise<Json[]>} */
export async function listAll(kind) {
  const rows = [];
  let after = "";
  do {
    const page = await call(`Admin/List${kind}`, {
      after,
      limit: 1000,
      follows_next: kind === "Schedules" ? undefined : true,
    });
    rows.push(...page[kind.toLowerCase()]);
    after = page.next;
  } while (after);
  return rows.map((row) => ({ id: row.name, name: row.settings?.name ?? row.settings?.address, ...row }));
}

/** Refuses a change if another administrator was first. @param {Json} row */
export const unchanged = (row) => ({ expected_version: row.version });

/** @param {string} channel as the cluster's API names it */
export const shortChannel = (channel) => channel.replace("CHANNEL_", "").toLowerCase();

/** @type {Choice[]} */
export const channelChoices = CHANNELS.map((name) => [`CHANNEL_${name.toUpperCase()}`, word("channel", name)]);

/** @param {Choice[]} choices @returns {Partial<Field>} */
export const optional = (choices, none = "–") => ({ type: "select", choices: [["", none], ...choices] });

/**
 * @param {HTMLElement} element
 * @param {object} kind
 * @param {TextKey} kind.add the label of the button that adds a row
 * @param {() => Promise<Json[]>} kind.load
 * @param {[string, (row: Json) => Child, string?][]} kind.columns
 * @param {(row?: Json) => import("../lib/dialog.js").Question} kind.edit
 * @param {(row: Json) => Promise<unknown>} [kind.remove]
 * @param {(row: Json) => [TextKey, () => unknown][]} [kind.actions]
 */
export async function collection(element, { add, load, columns, edit, remove, actions }) {
  let rows = await load();
  const search = h("input", { type: "search", placeholder: t("search"), "aria-label": t("search"), oninput: show });
  const list = h("div", "stack");

  /** @param {() => unknown} change */
  const changing = (change) => async () => {
    await change();
    rows = await load();
    show();
  };

  /** @param {Json} row */
  const controls = (row) => [
    actions?.(row).map(([label, action]) => button(t(label), changing(action))),
    button(
      t("edit"),
      changing(() => ask(row.name, edit(row))),
    ),
    remove &&
      iconButton(
        "bin",
        t("delete"),
        changing(() =>
          ask(t("delete"), { text: t("delete_text", row), verb: t("delete"), danger: true, action: () => remove(row) }),
        ),
      ),
  ];

  function show() {
    const found = rows.filter(({ name }) => fold(name).includes(fold(search.value)));
    const title = element.querySelector("h1, h2")?.textContent ?? "";
    patch(
      list,
      table(
        title,
        found.slice(0, ROWS_SHOWN),
        [[t("name"), (row) => row.name], ...columns, [t("actions"), controls, "controls"]],
        t(rows.length ? "no_match" : "nothing_yet"),
      ),
      found.length > ROWS_SHOWN && h("small", {}, t("more_rows", { count: found.length - ROWS_SHOWN })),
    );
  }

  element.append(
    h(
      "div",
      "bar toolbar",
      search,
      button(
        t(add),
        changing(() => ask(t(add), edit())),
        { icon: "plus", look: "primary" },
      ),
    ),
    list,
  );
  show();
}
