// The SIP traces of a line's calls, which an administrator can send to the carrier.

import { dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { button, table } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { exactTime, saveFile } from "./request-log.js";

/** @param {string} touchpoint @param {string} call_id */
const downloadButton = (touchpoint, call_id) =>
  button(t("sip.download_trace"), async () => {
    const { text } = await call("calls/download-trace", { touchpoint, call_id });
    saveFile(`centralita-sip-${call_id.replace(/[^\w-]+/g, "-").slice(0, 64)}.txt`, text, "text/plain");
  });

/** @param {Api.TracedCall} traced */
function outcome({ status }) {
  if (status == null) return t("sip.trace_no_response");
  return t(status < 300 ? "sip.trace_answered" : "sip.trace_unanswered", { status: `${status}` });
}

/** @param {string} touchpoint */
async function openTraces(touchpoint) {
  const rows = (await call("calls/traces", { touchpoint })).map((one, at) => ({ ...one, id: `${at}` }));
  const list = table(t("sip.traces"), rows, [
    [t("made_at"), (one) => exactTime(one.began_at)],
    [t("sip.trace_call"), (one) => t(one.is_incoming ? "sip.trace_incoming" : "sip.trace_outgoing")],
    [t("outcome"), outcome],
    ["Call-ID", (one) => h("small", {}, one.call_id), "identifiers"],
    [t("sip.trace"), (one) => downloadButton(touchpoint, one.call_id), "unbroken"],
  ]);
  dialog(t("sip.traces"), h("div", "stack request-log", h("p", {}, t("sip.traces_text")), list), "wide");
}

/** Nothing for any other touchpoint than a SIP line. @param {Api.TouchpointView} config */
export const tracesButton = ({ connector, touchpoint }) =>
  connector === "sip" && button(t("sip.traces"), () => openTraces(touchpoint));

/** The download for an entry of the log that names a call. @param {Api.TouchpointView} config @param {Api.LoggedRequest} entry */
export const traceOfEntry = ({ connector, touchpoint }, { trace }) =>
  connector === "sip" && Boolean(trace?.request_id) && downloadButton(touchpoint, trace.request_id);
