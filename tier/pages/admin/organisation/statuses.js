// The editor of the statuses that agents choose while they are not available.

import { guardLeaving } from "../../components/leave-guard.js";
import { ask, form } from "../../lib/dialog.js";
import { focus, h } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { addStyles } from "../../lib/styles.js";
import { addTexts, choices, t, word } from "../../lib/text.js";
import { button, iconButton, toast } from "../../lib/ui.js";
import { call, directory } from "../../shell/session.js";

/** The server's limits. */
const STATUSES_MAX = 30;
const MINUTES_MAX = 24 * 60;

/** @type {Api.StatusColour[]} */
const COLOURS = ["grey", "amber", "red", "blue", "purple", "teal"];

/** @type {Api.AgentStatus} */
const NEW_STATUS = { reason: "", name: "", colour: "amber", expected_minutes: 0, is_paid: false, is_productive: false };

/** Those of a desk without own statuses. They keep their reasons, so that their reports continue. */
const defaultStatuses = () =>
  ["break", "lunch", "meeting", "away"].map((reason) => ({ ...NEW_STATUS, reason, name: word("presence", reason) }));

const statusFields = () => [
  field("name", { required: true }),
  field("status_colour", { name: "colour", type: "select", choices: choices("status_colour", COLOURS) }),
  field("status_minutes", { name: "expected_minutes", type: "number", min: 1, max: MINUTES_MAX, placeholder: "–" }),
  field("status_paid", { name: "is_paid", type: "checkbox" }),
  field("status_productive", { name: "is_productive", type: "checkbox" }),
];

/** An ordered list of statuses. Its elements hold the order. */
function statusList() {
  const list = h("ol", "status-list");
  /** @type {WeakMap<Element, () => Api.AgentStatus>} */
  const readers = new WeakMap();
  const more = button(t("add_status"), () => focus(add(NEW_STATUS).querySelector("input")), { icon: "plus" });

  function showRoom() {
    more.disabled = list.children.length >= STATUSES_MAX;
  }

  /** @param {Element} row */
  function remove(row) {
    row.remove();
    showRoom();
    more.focus();
  }

  /** @param {Api.AgentStatus} status */
  function add(status) {
    const own = fields(statusFields(), { ...status, expected_minutes: status.expected_minutes || null });
    // The neighbour moves instead of the row, so that the pressed button keeps the focus.
    const up = iconButton("down", t("status_up"), () => row.after(row.previousElementSibling ?? ""));
    const down = iconButton("down", t("status_down"), () => row.before(row.nextElementSibling ?? ""));
    up.classList.add("up");
    const controls = h(
      "div",
      "bar",
      up,
      down,
      iconButton("bin", t("remove"), () => remove(row)),
    );
    /** @type {HTMLElement} */
    const row = h("li", { class: "card", "data-colour": status.colour, onchange: showColour }, own.element, controls);
    function showColour() {
      row.dataset.colour = own.read().colour;
    }
    readers.set(row, () => ({ ...own.read(), expected_minutes: own.read().expected_minutes ?? 0 }));
    list.append(row);
    showRoom();
    return row;
  }

  return {
    element: h("div", "stack", list, h("div", {}, more)),
    read: () => [...list.children].flatMap((row) => readers.get(row)?.() ?? []),
    /** @param {Api.AgentStatus[]} statuses */
    show(statuses) {
      list.replaceChildren();
      for (const status of statuses.length ? statuses : defaultStatuses()) add(status);
    },
  };
}

/** @param {HTMLElement} element */
export async function statusesPage(element) {
  await Promise.all([addTexts("organisation/administration"), addStyles("screens"), addStyles("admin/organisation")]);
  const list = statusList();
  let saved = "";
  let original = { statuses: directory.statuses };

  /** @param {Api.AgentStatus[]} statuses none for the default ones */
  function show(statuses) {
    list.show(statuses);
    original = { statuses };
    saved = JSON.stringify(list.read());
    reset.hidden = !statuses.length;
  }

  /** The answer has the reasons of new statuses, which a later rename must keep. @param {Api.AgentStatus[]} statuses */
  async function save(statuses) {
    show(await call("statuses/save", { statuses, original }));
  }

  const reset = button(t("default_statuses"), () =>
    ask(t("default_statuses"), {
      text: t("default_statuses_text"),
      verb: t("confirm"),
      danger: true,
      action: () => save([]),
    }),
  );
  const page = form({ action: () => save(list.read()).then(() => toast(t("saved"))) }, reset);
  page.classList.add("settings", "statuses");
  page.prepend(list.element, h("p", "muted", t("statuses_hint")));
  show(directory.statuses);
  element.append(page);
  guardLeaving(page, () => JSON.stringify(list.read()) !== saved);
}
