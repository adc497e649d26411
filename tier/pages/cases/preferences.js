// The dialogs for a person's notices by e-mail, and for an absence with its deputy.

import "../desk/case/load-assets.js";
import { ask } from "../lib/dialog.js";
import { field } from "../lib/form.js";
import { choices, t } from "../lib/text.js";
import { named } from "../shell/labels.js";
import { call, directory } from "../shell/session.js";

/** @type {Api.NoticeKind[]} */
const KINDS = ["assignment", "mention", "deadline", "followed"];

export async function chooseNotices() {
  const { muted, has_mailer } = await call("me/notices");
  const isOff = !directory.domain.settings.cases.sends_notices;
  await ask(t("own_notices"), {
    text: t(!has_mailer ? "notices_no_mailer" : isOff ? "notices_off" : "notices_text", {
      email: directory.user.email,
    }),
    fields: [field("notices_wanted", { name: "wanted", type: "several", choices: choices("notice_kind", KINDS) })],
    values: { wanted: KINDS.filter((kind) => !muted.includes(kind)) },
    action: ({ wanted }) => call("me/mute-notices", { muted: KINDS.filter((kind) => !wanted.includes(kind)) }),
  });
}

/** The local day of a time, as a date field has it. @param {number | null} at */
const dayOf = (at) => (at === null ? "" : new Date(at).toLocaleDateString("sv"));

/** The time at which a local day begins, or a later one. @param {string} day */
function startOf(day, daysLater = 0) {
  if (!day) return null;
  const start = new Date(`${day}T00:00`);
  return start.setDate(start.getDate() + daysLater);
}

/** @param {{id: string, name: string, agent: string}} [person] without one, the user */
export async function editAbsence(person) {
  const { id: user = "", agent = directory.agent } = person ?? {};
  const [{ absent_from, absent_until, deputy }, agents] = await Promise.all([
    call("absence", { user }),
    call("agents"),
  ]);
  const colleagues = named(agents).filter(([id]) => id !== agent);
  await ask(person ? t("absence_of", { name: person.name }) : t("own_absence"), {
    text: t("absence_text"),
    fields: [
      field("absence_first_day", { name: "first", type: "date" }),
      field("absence_last_day", { name: "last", type: "date" }),
      field("deputy", { type: "select", choices: [["", t("no_deputy")], ...colleagues], hint: t("deputy_hint") }),
    ],
    values: { first: dayOf(absent_from), last: dayOf(absent_until && absent_until - 1), deputy },
    action: ({ first, last, deputy }) =>
      call("absence/save", { user, absence: { absent_from: startOf(first), absent_until: startOf(last, 1), deputy } }),
  });
}
