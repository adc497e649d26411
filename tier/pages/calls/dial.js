// Calls that an agent starts. The screen stays as it is: the bar shows the rest.

import "./load-styles.js";
import { ask } from "../lib/dialog.js";
import { field } from "../lib/form.js";
import { isolated, t } from "../lib/text.js";
import { nameOf } from "../shell/labels.js";
import { call, desk, directory } from "../shell/session.js";
import { askPhone, usesBrowser } from "./agent-phone.js";
import { follow } from "./call-tracker.js";

/**
 * @typedef {object} Callee
 * @property {string} contact
 * @property {string} [continues] the written conversation that the call belongs to
 * @property {string} [suggested] a number that nobody has confirmed, which the agent sees before it is dialled
 */

/** @typedef {{number: string, touchpoint: string}} Way */

const hasPhone = async () => Boolean(directory.phone) || usesBrowser() || askPhone("own_phone_save");

/** Without a contact, the server finds one by the number. @param {Partial<Callee>} callee @param {string} name @param {Way} way */
export async function dial(callee, name, way) {
  const { contact, continues } = callee;
  const start = () => call("calls/start", { ...(continues ? { continues } : { contact }), ...way, epoch: desk.epoch });
  const phone = usesBrowser(way.touchpoint) && (await import("./phone/phone.js"));
  const { id } = await (phone ? phone.startCall(way.touchpoint, start) : start());
  follow(id, name);
}

/** @returns {Choice[]} */
const lineChoices = () =>
  directory.lines.map(({ touchpoint, is_simulated }) => {
    const name = directory.touchpoints.find(({ id }) => id === touchpoint)?.name ?? touchpoint;
    return [touchpoint, is_simulated ? `${name} (${t("simulated_phone")})` : name];
  });

const lineField = () =>
  field("call_line", { type: "select", choices: lineChoices(), when: () => directory.lines.length > 1 });

/** The dial pad. @param {string} [number] as typed so far */
export async function askNumber(number) {
  if (!(await hasPhone())) return;
  await ask(t("dial_pad"), {
    fields: [field("call_number", { type: "tel", required: true, hint: t("dial_pad_hint") }), lineField()],
    values: { call_number: number },
    verb: t("call"),
    action: ({ call_number, call_line }) => dial({}, call_number, { number: call_number, touchpoint: call_line }),
  });
}

/** @param {Callee} callee @param {string} name @param {Address[]} numbers @param {boolean} wantsOther */
function askWay(callee, name, numbers, wantsOther) {
  /** @type {Choice[]} */
  const known = numbers.map(({ normal, typed }) => [normal, typed]);
  const hasKnown = known.length > 0;
  const onPhone = hasKnown ? "call_whom" : "call_whom_without_number";
  return ask(t("call"), {
    text: t(usesBrowser() ? "call_whom_in_browser" : onPhone, { name: isolated(name) }),
    fields: [
      ...(hasKnown ? [field("call_number", { type: "select", choices: [...known, ["", t("call_another")]] })] : []),
      field("call_typed", {
        label: t(hasKnown ? "call_typed" : "call_number"),
        required: true,
        hint: t(callee.suggested ? "call_typed_by_visitor" : "call_typed_hint"),
        when: ({ call_number }) => !call_number,
      }),
      lineField(),
    ],
    values: { call_number: wantsOther ? "" : known[0]?.[0], call_typed: callee.suggested },
    verb: t("call"),
    action: ({ call_number, call_typed, call_line }) =>
      dial(callee, name, { number: call_number || call_typed, touchpoint: call_line }),
  });
}

/** At once where there is one number and one line, unless the agent wants another number. @param {Callee} callee */
export async function callCustomer(callee, wantsOther = false) {
  if (!(await hasPhone())) return;
  const { contact, addresses } = await call("contacts/get", { id: callee.contact });
  const numbers = addresses.filter(({ kind }) => kind === "phone");
  const isPlain = numbers.length === 1 && directory.lines.length === 1 && !wantsOther;
  if (!isPlain) return askWay(callee, nameOf(contact), numbers, wantsOther);
  await dial(callee, nameOf(contact), { number: numbers[0].normal, touchpoint: directory.lines[0].touchpoint });
}
