// The bar that takes the search's place while conversations are selected, and its actions.

import "../load-styles.js";
import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { Problem, sleep } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";
import { call, command, desk, directory } from "../../shell/session.js";
import { openMenu } from "../actions/menu.js";
import { askSnooze, snooze } from "../actions/snooze.js";
import { askTags, changeTags } from "../actions/tags.js";
import { askTransfer, sendNote } from "../actions/transfer.js";
import { dispositionField, saveDisposition } from "../actions/wrap-up.js";
import { canWait } from "../case/can-wait.js";
import { askHold, updateCaseOf } from "../case/pause.js";
import { applyToMany, Selection } from "./selection.js";

/** The list is updated slightly after a command, because routing events arrive with a delay. */
const LAG_MS = 10_000;
const POLL_MS = 50;

/** @typedef {(one: Summary) => Promise<unknown>} Act */

/** @param {Summary} one */
const stageAtDesk = (one) => desk.work.find(({ id }) => id === one.id)?.stage;

/** @param {() => unknown} isShown */
async function awaitDesk(isShown) {
  for (const until = Date.now() + LAG_MS; !isShown(); await sleep(POLL_MS)) {
    if (Date.now() > until) throw new Problem({ reason: "OFFLINE" });
  }
}

/** Only its owner acts on a conversation, so a case of the inbox is taken first. Returns its conversation at the desk. @param {Summary} one */
async function take(one) {
  if (stageAtDesk(one)) return one;
  const { id } = await call("cases/take", { id: one.case_id, epoch: desk.epoch });
  const find = () => desk.work.find((other) => other.id === id);
  if (id) await awaitDesk(find);
  return find() ?? one;
}

/** Ends it, and its wrap-up too. @param {Summary} listed @param {string} chosen the disposition of those that have none */
async function close(listed, chosen) {
  const one = await take(listed);
  const about = { conversation: one.routing };
  const disposition = one.disposition || chosen || undefined;
  if (stageAtDesk(one) === "assigned") {
    if (chosen && !one.disposition) await saveDisposition(one, chosen);
    await command("EndContact", about);
    await awaitDesk(() => stageAtDesk(one) !== "assigned");
  }
  if (stageAtDesk(one) === "wrapping") await command("Complete", { ...about, disposition });
}

/** @param {Summary} one @param {"pending" | "on_hold"} state @param {number | null} [until] */
async function pause(one, state, until) {
  await take(one);
  await updateCaseOf(one, { state, until, last_text: one.last_text, failure: one.case?.failure });
}

/** Each asks for its input and returns the action, or nothing if the agent cancels. @type {Record<string, (rows: Summary[], anchor: Element) => Promise<Act | undefined>>} */
const PLANS = {
  assign: async () => take,
  async transfer(rows, anchor) {
    const chosen = await askTransfer(rows, directory.agent, anchor);
    if (!chosen) return;
    return async (listed) => {
      const one = await take(listed);
      await sendNote(one, chosen.note);
      await command("Transfer", { conversation: one.routing, target: chosen.target });
    };
  },
  async tag(rows) {
    const change = await askTags(rows);
    return change && ((one) => changeTags(one, change));
  },
  async snooze() {
    const until = await askSnooze();
    return until
      ? (one) => (canWait(one) ? pause(one, "on_hold", until) : take(one).then(() => snooze(one, until)))
      : undefined;
  },
  pending: async () => (one) => pause(one, "pending"),
  async hold() {
    const until = await askHold();
    return until === undefined ? undefined : (one) => pause(one, "on_hold", until);
  },
  async close(rows) {
    const values = await ask(t("end_many"), {
      text: t("end_many_text", { count: rows.length }),
      fields: [dispositionField(rows.filter(({ disposition }) => !disposition))],
      verb: t("end_many"),
      danger: true,
      action() {},
    });
    return values && ((one) => close(one, values.disposition));
  },
};

/** @param {() => Summary[]} listed @param {() => void} onchange */
export function bulkBar(listed, onchange) {
  const selection = new Selection(listed, onchange);
  const element = h("div", { class: "bar bulk", role: "group", "aria-label": t("selection") });

  /** Rows that failed join the current selection. @param {(typeof PLANS)[string]} plan */
  const run = (plan) => async () => {
    const { rows } = selection;
    const act = await plan(rows, element);
    if (!act) return;
    selection.set([]);
    const failed = await applyToMany(rows, act);
    selection.set([...selection.rows, ...failed]);
  };

  function showActions() {
    const hasInbox = selection.rows.some((one) => !stageAtDesk(one));
    const allCanWait = selection.rows.every(canWait);
    openMenu(element.lastElementChild ?? element, [
      hasInbox && { label: t("assign"), icon: "person", act: run(PLANS.assign) },
      { label: t("transfer"), icon: "transfer", act: run(PLANS.transfer) },
      { label: t("tags"), icon: "tag", act: run(PLANS.tag) },
      allCanWait && { label: t("set_pending"), icon: "pending", act: run(PLANS.pending) },
      allCanWait && { label: t("set_on_hold"), icon: "pause", act: run(PLANS.hold) },
      !allCanWait && { label: t("snooze"), icon: "history", act: run(PLANS.snooze) },
      { label: t("end_many"), icon: "check", act: run(PLANS.close) },
    ]);
  }

  function show() {
    const count = selection.rows.length;
    element.hidden = !count;
    patch(
      element,
      count > 0 && [
        iconButton("close", t("clear_selection"), () => selection.set([])),
        h("strong", { class: "grow clip", role: "status" }, t("selected_count", { count })),
        Object.assign(button(t("actions"), showActions, { look: "primary", keys: "Alt+X" }), { ariaHasPopup: "menu" }),
      ],
    );
  }

  return { element, selection, show };
}
