// The list of imported history, and the page that previews and imports a file.

import { chart } from "../../charts/chart.js";
import { written } from "../../charts/units.js";
import { itemHeading } from "../../components/item-page.js";
import { returnAfterSave, showForm } from "../../components/page-form.js";
import { toBase64 } from "../../lib/base64.js";
import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { choices, moment, number, size, t } from "../../lib/text.js";
import { button, explain, facts, iconButton, table, toast } from "../../lib/ui.js";
import { CHANNELS } from "../../shell/labels.js";
import { call, navigate, url } from "../../shell/session.js";
import { dateText, daysBetween, rangeText } from "../weeks/dates.js";
import { sumOf, whole } from "../weeks/parts.js";
import { channelName, managedChoices, mayManage, queueName } from "../weeks/selection.js";

/** @typedef {import("../weeks/selection.js").WeekSelection} WeekSelection */

const FILE_BYTES_MAX = 10_000_000;
const EXAMPLE = "start,calls,aht\n2026-03-02 09:00,42,185\n2026-03-02 09:30,57,192";

/** @param {HTMLElement} element @param {Api.PlannedQueues} planned @param {WeekSelection} selection */
export async function showImports(element, planned, selection) {
  const list = h("div", { tabindex: -1 });

  /** @param {Api.HistoryImport} file */
  async function remove({ id, name }) {
    const action = () => call("planning/imports/remove", { id });
    if (!(await ask(t("history_import_remove"), { text: name, verb: t("remove"), danger: true, action }))) return;
    toast(t("forecast_needs_renewal"));
    await refresh();
  }

  async function refresh() {
    const content = table(t("history_imports"), await call("planning/imports"), [
      [t("history_import_file"), (file) => file.name],
      [t("queue"), (file) => queueName(planned, file.queue)],
      [t("channel"), (file) => channelName(file.channel)],
      [t("history_import_period"), (file) => rangeText(file.first_day, file.last_day)],
      [t("days"), (file) => number(file.days), "figure"],
      [t("conversations"), (file) => number(file.conversations), "figure"],
      [t("history_import_time"), (file) => moment(file.created_at)],
      [
        t("actions"),
        (file) => mayManage(planned, file.queue) && iconButton("bin", t("remove"), () => remove(file)),
        "controls",
      ],
    ]);
    patch(list, content);
  }

  const add = () => navigate(url("/planning/forecasts/import", selection));
  const addButton =
    managedChoices(planned).length > 0 && button(t("history_import_add"), add, { icon: "plus", look: "primary" });
  const introduction = h("div", "week-heading", h("p", "muted", t("history_imports_text")), addButton);
  element.append(itemHeading(t("history_imports"), url("/planning/forecasts", selection)), introduction, list);
  await refresh();
}

/** @param {File} file */
function contentOf(file) {
  if (file.size > FILE_BYTES_MAX) throw new Error(t("history_import_too_large", { limit: size(FILE_BYTES_MAX) }));
  return toBase64(file);
}

/** @param {Api.HistoryPreview} preview */
function previewContent({ days, interval_minutes, aht_s }) {
  const known = Object.keys(days);
  const [first, last] = [known[0], known[known.length - 1]];
  const all = daysBetween(first, last);
  const values = all.map((day) => days[day] ?? null);
  const missing = all.length - known.length;
  return [
    h("h2", {}, t("history_import_preview")),
    facts([
      [t("history_import_period"), rangeText(first, last)],
      [t("days"), number(known.length)],
      [t("history_import_missing"), missing > 0 && t("history_import_missing_text", { count: missing })],
      [t("history_import_interval"), `${interval_minutes} min`],
      [t("conversations"), whole(sumOf(values, (count) => count))],
      [t("forecast_handling_time"), aht_s === null ? t("history_import_no_aht") : written(1000 * aht_s, "ms")],
    ]),
    chart({
      kind: "line",
      title: t("conversations"),
      unit: "count",
      axis: t("date"),
      heightPx: 160,
      places: all.map((day) => ({ label: dateText(day) })),
      series: [{ name: t("conversations"), values }],
    }),
  ];
}

/** Shows how the chosen file is understood, or an example while there is none. @param {ReturnType<typeof showForm>} form */
function addPreview({ element, read }) {
  const example = () => h("pre", {}, EXAMPLE);
  const preview = h("div", "history-preview", example());

  /** @param {File} file */
  async function describe(file) {
    try {
      return previewContent(await call("planning/imports/preview", { content: await contentOf(file) }));
    } catch (error) {
      return [h("p", { class: "bad", role: "alert" }, explain(error)), example()];
    }
  }

  element.querySelector(".card")?.append(preview);
  element.querySelector("[type=file]")?.addEventListener("change", async () => {
    const { file } = read();
    if (!file) return preview.replaceChildren(example());
    preview.replaceChildren(h("p", { class: "muted", role: "status" }, t("history_import_reading")));
    const content = await describe(file);
    if (read().file === file) preview.replaceChildren(...content);
  });
}

/** @param {HTMLElement} element @param {Api.PlannedQueues} planned @param {WeekSelection} selection */
export function showImportForm(element, planned, selection) {
  const back = url("/planning/forecasts/imports", selection);
  const hint = t("history_import_file_hint", { zone: planned.zone });
  /** @type {import("../../lib/dialog.js").Question} */
  const question = {
    fields: [
      field("queue", { type: "select", choices: managedChoices(planned).filter(([id]) => id) }),
      field("channel", { type: "select", choices: choices("channel", CHANNELS) }),
      field("history_import_file", {
        name: "file",
        type: "file",
        endings: ["csv", "tsv", "txt"],
        required: true,
        hint,
      }),
    ],
    values: {
      queue: mayManage(planned, selection.queue) ? selection.queue : "",
      channel: selection.channel || "voice",
    },
    verb: t("import"),
    async action({ queue, channel, file }) {
      await call("planning/imports/add", { queue, channel, name: file.name, content: await contentOf(file) });
    },
  };
  element.append(itemHeading(t("history_import_add"), back));
  const onSaved = () => returnAfterSave(element, back, t("forecast_needs_renewal"));
  addPreview(showForm(element, question, { onSaved, cancelAddress: back }));
}
