// Which calls are recorded and transcribed, and how much storage the recordings use.

import "../../calls/recordings/load-assets.js";
import { failureText } from "../../calls/recordings/failure.js";
import { formHeading, showForm } from "../../components/page-form.js";
import { h, patch } from "../../lib/dom.js";
import { number, t } from "../../lib/text.js";
import { button, toast } from "../../lib/ui.js";
import { named } from "../../shell/labels.js";
import { has } from "../../shell/rights.js";
import { call, directory } from "../../shell/session.js";
import { languageField } from "./language-field.js";
import { promptControl } from "./prompt-picker.js";

/** The share of the storage limit from which the page warns. */
const NEARLY_FULL = 0.8;

/** @param {number} bytes */
const gibibytes = (bytes) => number(Math.ceil((10 * bytes) / 2 ** 30) / 10);

/** @param {Api.RecordingOverview} overview @returns {Field[]} */
const settingFields = ({ has_transcription_server }) => [
  { name: "records_outgoing", label: t("recording_outgoing"), type: "checkbox" },
  { name: "records_all_incoming", label: t("recording_all_incoming"), type: "checkbox" },
  {
    name: "queues",
    label: t("recording_queues"),
    type: "several",
    choices: named(directory.queues),
    when: ({ records_all_incoming }) => !records_all_incoming,
  },
  {
    name: "announcement",
    label: t("recording_announcement"),
    hint: t("recording_announcement_hint"),
    placeholder: t("recording_announcement_none"),
    control: promptControl,
  },
  { name: "records_hold", label: t("recording_hold"), hint: t("recording_hold_hint"), type: "checkbox" },
  formHeading("recording_access"),
  { name: "agents_play_own", label: t("recording_agents_play"), type: "checkbox" },
  {
    name: "retention_days",
    label: t("recording_retention"),
    hint: t("recording_retention_hint"),
    type: "number",
    min: 1,
    max: 36_500,
    when: () => has("customer_data.manage"),
  },
  formHeading("recording_transcripts"),
  {
    name: "transcribes_calls",
    label: t("recording_transcribes"),
    hint: t("recording_transcribes_hint"),
    type: "checkbox",
    remark: ({ transcribes_calls }) => (transcribes_calls && !has_transcription_server ? t("recording_no_server") : ""),
  },
  languageField({ label: t("recording_language"), hint: t("recording_language_hint") }, t("recording_language_detect")),
];

/** @param {HTMLElement} card @param {Api.RecordingOverview} overview */
async function showUsage(card, { used_bytes, bytes_max, transcripts: { pending, failed, failure } }) {
  async function retry() {
    await call("recordings/retry-transcripts");
    await showUsage(card, await call("recordings/settings"));
  }
  patch(
    card,
    h("p", {}, t("recording_needs_audio")),
    h("p", {}, t("recording_usage", { used: gibibytes(used_bytes), limit: gibibytes(bytes_max) })),
    used_bytes >= NEARLY_FULL * bytes_max && h("p", "bad", t("recording_usage_high")),
    pending > 0 && h("p", {}, t("transcripts_pending", { count: pending })),
    failed > 0 && h("p", "bad", t("transcripts_failed", { count: failed })),
    failure && h("p", "muted", await failureText(failure)),
    failed > 0 && button(t("transcripts_retry"), retry),
  );
}

/** @param {HTMLElement} element */
export async function showRecording(element) {
  const overview = await call("recordings/settings");
  const usage = h("div", { class: "card stack recording-usage", tabindex: -1 });
  await showUsage(usage, overview);
  element.append(usage);

  let original = overview.settings;
  const values = { ...original, retention_days: original.retention_days || null };
  /** @param {Json} wanted */
  async function action(wanted) {
    await call("recordings/save-settings", { ...wanted, retention_days: wanted.retention_days ?? 0, original });
    original = (await call("recordings/settings")).settings;
  }
  showForm(element, { fields: settingFields(overview), values, action }, { onSaved: () => toast(t("saved")) });
}
