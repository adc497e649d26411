// The page of marked days.

import { itemHeading } from "../../components/item-page.js";
import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { choices, t, word } from "../../lib/text.js";
import { button, iconButton, table, toast } from "../../lib/ui.js";
import { call, url } from "../../shell/session.js";
import { dateText } from "../weeks/dates.js";
import { managedChoices, mayManage, queueName } from "../weeks/selection.js";

const KINDS = ["holiday", "event", "incident", "closed"];

/** @param {Api.PlannedQueues} planned */
const markFields = (planned) => [
  field("date", { name: "day", type: "date", required: true }),
  field("kind", {
    type: "select",
    choices: choices("mark_kind", KINDS),
    remark: ({ kind }) => word("mark_effect", kind),
  }),
  field("name", { required: true, hint: t("marked_day_name_hint") }),
  field("queue", { type: "select", choices: managedChoices(planned) }),
];

/** @param {HTMLElement} element @param {Api.PlannedQueues} planned @param {import("../weeks/selection.js").WeekSelection} selection */
export async function showMarkedDays(element, planned, selection) {
  const list = h("div", { tabindex: -1 });

  /** @param {string} title @param {import("../../lib/dialog.js").Question} question */
  async function change(title, question) {
    if (!(await ask(title, question))) return;
    toast(t("forecast_needs_renewal"));
    await refresh();
  }

  const add = () =>
    change(t("marked_day_add"), {
      fields: markFields(planned),
      values: { day: selection.day },
      action: (mark) => call("planning/marked-days/save", mark),
    });

  /** @param {Api.DayMark} mark */
  const remove = ({ day, queue, name }) =>
    change(t("marked_day_remove"), {
      text: `${dateText(day)}: ${name}`,
      verb: t("remove"),
      danger: true,
      action: () => call("planning/marked-days/remove", { day, queue }),
    });

  async function refresh() {
    const marks = await call("planning/marked-days");
    const rows = marks.map((mark) => ({ ...mark, id: `${mark.day} ${mark.queue}` }));
    const content = table(t("marked_days"), rows, [
      [t("date"), (mark) => dateText(mark.day)],
      [t("name"), (mark) => mark.name],
      [t("kind"), (mark) => word("mark_kind", mark.kind)],
      [t("queue"), (mark) => queueName(planned, mark.queue)],
      [
        t("actions"),
        (mark) => mayManage(planned, mark.queue) && iconButton("bin", t("remove"), () => remove(mark)),
        "controls",
      ],
    ]);
    patch(list, content);
  }

  const addButton =
    managedChoices(planned).length > 0 && button(t("marked_day_add"), add, { icon: "plus", look: "primary" });
  const introduction = h("div", "week-heading", h("p", "muted", t("marked_days_text")), addButton);
  element.append(itemHeading(t("marked_days"), url("/planning/forecasts", selection)), introduction, list);
  await refresh();
}
