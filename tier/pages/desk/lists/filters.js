// The filters of the desk's lists, and the part of the inbox that they leave.

import "../load-styles.js";
import { field, fields } from "../../lib/form.js";
import { Problem } from "../../lib/net.js";
import { choices } from "../../lib/text.js";
import { explain } from "../../lib/ui.js";
import { anyCurrent, anyOf, CHANNELS, named, period } from "../../shell/labels.js";
import { call, directory } from "../../shell/session.js";

/** @param {Json} chosen */
export const filterFields = (chosen) =>
  fields(
    [
      field("channel", anyOf(choices("channel", CHANNELS))),
      field(
        "touchpoint",
        anyCurrent(() => named(directory.touchpoints)),
      ),
      field(
        "queue",
        anyCurrent(() => named(directory.queues)),
      ),
      field(
        "tag",
        anyCurrent(() => directory.domain.settings.tags.map((tag) => [tag, tag])),
      ),
      field("from", { type: "date" }),
      field("from_time", { type: "time" }),
      field("until", { type: "date" }),
      field("until_time", { type: "time" }),
      field("order", { type: "select", choices: choices("order", ["", "oldest", "newest"]) }),
      field("only_waiting", { name: "waiting", type: "checkbox" }),
    ],
    chosen,
  );

/** @param {string | undefined} value */
const listOf = (value) => (value ? [value] : []);

/** @param {Json} chosen @param {number} offset */
async function readCases(chosen, offset) {
  const { from: created_from, until: created_until } = period(chosen);
  /** @type {Json} */
  const filter = {
    is_in_inbox: true,
    search: chosen.search,
    channels: listOf(chosen.channel),
    touchpoints: listOf(chosen.touchpoint),
    queues: listOf(chosen.queue),
    tag: chosen.tag,
    last_message_by: chosen.waiting ? "customer" : null,
    created_from,
    created_until,
  };
  const { rows, next } = await call("cases", { filter, order: chosen.order || "priority", offset });
  const count = next ? (await call("cases/count", { filters: [filter] }))[0] : offset + rows.length;
  // A number finds its case wherever that is.
  const waiting = rows.filter(({ inboxes }) => inboxes.length > 0);
  return { rows: waiting.map(({ latest }) => latest), next, count: count - rows.length + waiting.length };
}

/** A page of the inbox, and the agent's own conversations that match. @param {Json} chosen @param {number} offset */
export async function readInbox(chosen, offset) {
  const filter = { ...chosen, ...period(chosen), newest_first: chosen.order === "newest" };
  const [mine, page] = await Promise.all([
    call("conversations/mine", { filter }),
    readCases(chosen, offset).catch((error) => {
      if (Problem.of(error).code !== "search_too_wide") throw error;
      return { rows: [], next: null, count: 0, problem: explain(error) };
    }),
  ]);
  return { ...page, mine };
}
