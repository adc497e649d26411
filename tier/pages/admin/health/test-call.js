// A test call from a phone line to a number that the administrator types.

import { dialog, form } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { post } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { attempt, button } from "../../lib/ui.js";
import { url } from "../../shell/session.js";
import { touchpointErrorTexts } from "./error-texts.js";
import { reportArea, testReport } from "./test-report.js";

/** The server answers when the phone is picked up, or has rung for 25 s. */
const ANSWER_MS = 60_000;

/** @param {Api.TouchpointView} config @param {() => unknown} [onCalled] */
function openTestCall(config, onCalled) {
  const report = reportArea();
  /** @param {Json} values */
  async function action({ number, uses_second_trunk }) {
    patch(report, t("sip.test_calling"));
    const request = { touchpoint: config.touchpoint, number, uses_second_trunk };
    /** @type {Api.Calls["calls/test"]["answer"]} */
    const outcome = await post(url("/api/calls/test"), request, {}, ANSWER_MS).finally(() => patch(report));
    const callId = outcome.trace.request_id && h("small", {}, `Call-ID: ${outcome.trace.request_id}`);
    patch(report, testReport(outcome, touchpointErrorTexts(config), { more: callId }));
    if (onCalled) attempt(onCalled);
  }
  const number = field("sip.test_number", { name: "number", autocomplete: "tel", required: true });
  const trunk = field("sip.test_second", { name: "uses_second_trunk", type: "checkbox" });
  const fields = /** @type {Json} */ (config.settings).second_server ? [number, trunk] : [number];
  const question = form({ text: t("sip.test_call_text"), fields, verb: t("sip.test_dial"), action });
  dialog(t("sip.test_call"), h("div", "stack", question, report));
}

/** Nothing for any other touchpoint than a SIP line. @param {Api.TouchpointView} config @param {() => unknown} [onCalled] */
export const testCallButton = (config, onCalled) =>
  config.connector === "sip" && button(t("sip.test_call"), () => openTestCall(config, onCalled));
