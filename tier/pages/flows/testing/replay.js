// Replay: the last real runs against the draft.

import { dialog } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { post } from "../../lib/net.js";
import { number } from "../../lib/text.js";
import { explain, table } from "../../lib/ui.js";
import { url } from "../../shell/session.js";
import { outcomeText, t } from "../texts.js";

const TIMEOUT_MS = 60_000;

/** @typedef {Api.Calls["flows/replay"]["answer"]} Replay */

/** @param {Replay["groups"]} groups */
const total = (groups) => groups.reduce((sum, { count }) => sum + count, 0);

/** @param {string} id @param {number} at */
const example = (id, at) =>
  h("a", { href: url(`/history/${id}`), target: "_blank", title: t("conversation") }, `#${at + 1}`);

/** @param {Replay} replay */
function report({ runs, same, skipped, groups }) {
  if (!runs && !skipped) return h("p", "none", t("no_runs"));
  const unknown = total(groups.filter(({ after }) => !after));
  const rows = groups.map((group, at) => ({ id: String(at), ...group }));
  return [
    h("h3", "verdict", t("end_elsewhere", { count: total(groups) - unknown, runs: number(runs) })),
    h(
      "p",
      {},
      t("end_same", { count: same }),
      unknown > 0 && ` ${t("end_unknown", { count: unknown })}`,
      skipped > 0 && ` ${t("runs_skipped", { count: skipped })}`,
    ),
    rows.length > 0 &&
      table(t("replay"), rows, [
        [t("really"), ({ before }) => outcomeText(before)],
        [t("with_draft"), ({ after, step }) => (after ? outcomeText(after) : t("needs_input", { step })), "prose"],
        [t("runs"), ({ count }) => number(count), "figure"],
        [t("examples"), ({ conversations }) => h("span", "examples", conversations.map(example))],
      ]),
  ];
}

/** @param {FlowEditor} editor */
export async function showReplay(editor) {
  await editor.save();
  const result = h("div", { class: "stack", role: "status" }, h("p", "none", t("replaying")));
  dialog(t("replay"), h("div", "stack", h("p", "muted", t("replay_text")), result), "wide");
  try {
    patch(result, report(await post(url("/api/flows/replay"), { id: editor.draft.id }, {}, TIMEOUT_MS)));
  } catch (error) {
    patch(result, h("p", "bad", explain(error)));
  }
}
