// The filters of the desk's lists.

import "../load-styles.js";
import { field, fields } from "../../lib/form.js";
import { choices } from "../../lib/text.js";
import { anyCurrent, anyOf, CHANNELS, named } from "../../shell/labels.js";
import { directory } from "../../shell/session.js";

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
