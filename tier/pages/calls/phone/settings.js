// The dialog in which a user chooses between the browser and a phone number, picks devices and tests them.

import "./load-assets.js";
import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { call, directory } from "../../shell/session.js";
import { phoneField, savePhone } from "../agent-phone.js";
import {
  availableChoice,
  canChooseSpeaker,
  chooseDevice,
  chosenDevice,
  listDevices,
  onDeviceChange,
} from "./devices.js";
import { EchoTest } from "./echo-test.js";

/** A device that is unplugged stays chosen. @param {import("./devices.js").DeviceKind} kind */
async function deviceField(kind) {
  const devices = await listDevices(kind);
  const available = await availableChoice(kind);
  const missing = available ? null : chosenDevice(kind);
  /** @param {Event} event */
  function onchange({ target }) {
    const { value } = /** @type {HTMLSelectElement} */ (target);
    chooseDevice(
      kind,
      devices.find(({ deviceId }) => deviceId === value),
    );
  }
  const options = [
    { deviceId: "", label: t("phone_default_device") },
    ...devices,
    ...(missing ? [{ ...missing, label: t("phone_missing_device", { name: missing.label }) }] : []),
  ];
  return h(
    "div",
    "field is-select",
    h("label", { for: kind }, t(`phone_device.${kind}`)),
    h(
      "select",
      { id: kind, onchange, value: missing?.deviceId ?? available },
      options.map(({ deviceId, label }) => h("option", { key: deviceId, value: deviceId }, label)),
    ),
  );
}

/** A choice of device applies at once, so that it can be tried, also in a call. @param {AbortSignal} closing */
function devicesControl(closing) {
  // The class `chooser` keeps them from counting as unsaved changes.
  const lists = h("div", "chooser phone-devices");
  const show = async () =>
    patch(lists, await deviceField("audioinput"), canChooseSpeaker() && (await deviceField("audiooutput")));
  const test = new EchoTest(show);
  onDeviceChange(show, closing);
  closing.addEventListener("abort", () => test.stop());
  show();
  return { element: h("fieldset", { class: "field phone-audio", role: "none" }, lists, test.element), read() {} };
}

/** @param {{phone_place: string, phone: string, phone_auto_answer: boolean}} values */
async function save({ phone_place, phone, phone_auto_answer }) {
  if (phone !== directory.phone) await savePhone(phone);
  await call("browser-phone/save", { is_chosen: phone_place === "browser", answers_automatically: phone_auto_answer });
}

export async function openPhoneSettings() {
  const closing = new AbortController();
  const { is_chosen, answers_automatically } = directory.browser_phone;
  const isBrowser = (/** @type {Json} */ values) => values.phone_place === "browser";
  const hasOtherLines = directory.lines.some(({ carries_audio }) => !carries_audio);
  await ask(t("own_phone"), {
    fields: [
      field("phone_place", {
        type: "select",
        choices: [
          ["browser", t("phone_place_browser")],
          ["number", t("phone_place_number")],
        ],
      }),
      {
        ...phoneField(),
        label: t("phone_own_number"),
        when: (values) => hasOtherLines || !isBrowser(values),
        remark: (values) => (hasOtherLines && isBrowser(values) ? t("phone_other_lines") : ""),
      },
      field("phone_auto_answer", {
        type: "checkbox",
        hint: t("phone_auto_answer_hint"),
        when: (values) => isBrowser(values) && Boolean(directory.agent),
      }),
      field("own_phone", { name: "devices", control: () => devicesControl(closing.signal), when: isBrowser }),
    ],
    values: {
      phone_place: is_chosen ? "browser" : "number",
      phone: directory.phone,
      phone_auto_answer: answers_automatically,
    },
    action(values) {
      if (!isBrowser(values) && !values.phone) throw new Error(t("phone_number_needed"));
      return save(values);
    },
  });
  closing.abort();
}
