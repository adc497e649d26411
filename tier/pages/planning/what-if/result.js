// The result of a what-if: in total, over time and by queue.

import { compare } from "../../components/searchable-choices.js";
import { h, patch } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { choices, t, word } from "../../lib/text.js";
import { attempt } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { comparisonTable, MEASURES } from "./figures.js";
import { dayChoices, overTime } from "./over-time.js";
import { mainMeasure, summary, warnings } from "./summary.js";

/** @param {Api.WhatIfGroup} group */
const nameOf = ({ queue, name }) => (queue ? name : t("what_if_all_queues"));

/** @param {Api.WhatIfGroup} group @param {boolean} hasChanges */
function totals({ series }, hasChanges) {
  const lines = MEASURES.map((measure) => ({
    id: measure,
    label: word("what_if_measure", measure),
    measure,
    figure: series.total[measure],
  }));
  return comparisonTable(t("what_if_totals"), t("measure"), lines, hasChanges);
}

/** @param {Api.WhatIfGroup[]} groups @param {import("./figures.js").Measure} measure @param {boolean} hasChanges */
function byQueue(groups, measure, hasChanges) {
  const lines = groups.map((group) => ({
    id: group.queue ?? "all",
    label: h(
      "span",
      {},
      nameOf(group),
      " ",
      group.has_large_error && h("span", "tag warm", t("what_if_large_error_tag")),
    ),
    measure,
    figure: group.series.total[measure],
  }));
  const title = t("what_if_by_queue", { measure: word("what_if_measure", measure) });
  return [h("h3", {}, title), comparisonTable(title, t("queue"), lines, hasChanges)];
}

/** @param {Api.WhatIfGroup[]} groups @returns {Choice[]} */
const queueChoices = (groups) =>
  groups.toSorted((one, other) => compare(one.name, other.name)).map((group) => [group.queue ?? "", nameOf(group)]);

/** @param {string} id a job that is done @param {Api.WhatIfRequest} request @param {string} [firstQueue] the one to show first */
export async function resultView(id, request, firstQueue) {
  const zone = request.zone || "UTC";
  const hasChanges = request.changes.length + request.settings.length > 0;
  const result = await call("planning/what-if/result", { id });
  const { groups } = result;
  if (!groups.length) return h("p", "card none", t("what_if_no_own_queues"));

  const first = groups.find(({ queue }) => queue === firstQueue) ?? groups[0];
  const controls = fields(
    [
      field("queue", { type: "select", choices: queueChoices(groups) }),
      field("measure", { type: "select", choices: choices("what_if_measure", MEASURES) }),
      field("what_if_detail", { name: "day", type: "select", choices: dayChoices(groups[0].series, zone) }),
    ],
    { queue: first.queue ?? "", measure: mainMeasure(first) },
  );
  const head = h("div");
  const body = h("div", "stack");

  async function show() {
    const { queue } = controls.read();
    const index = groups.findIndex((group) => (group.queue ?? "") === queue);
    // The server sends the days and half hours of one queue at a time.
    if (!groups[index].series.days.length)
      groups[index] = (await call("planning/what-if/result", { id, queue })).groups[index];
    const { queue: latest, measure, day } = controls.read();
    if (latest !== queue) return;
    const group = groups[index];
    patch(head, summary(group, hasChanges));
    patch(
      body,
      h("div", "stack", overTime(group.series, { measure, day, zone, hasChanges })),
      h("h3", {}, `${t("what_if_totals")}: ${nameOf(group)}`),
      totals(group, hasChanges),
      h("small", {}, t("what_if_legend", { zone })),
      groups.length > 1 && byQueue(groups, measure, hasChanges),
    );
  }

  controls.element.addEventListener("change", () => attempt(show));
  await show();
  return h("div", "stack what-if-result", head, warnings(result, zone), controls.element, body);
}
