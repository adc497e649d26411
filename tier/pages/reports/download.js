// A report or a list as a file.

import { ask } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { Problem } from "../lib/net.js";
import { inBrowser } from "../lib/storage.js";
import { choices, language, t } from "../lib/text.js";
import { toast } from "../lib/ui.js";
import { url } from "../shell/session.js";
import { periodText } from "./time-labels.js";

/** Browsers read a file's address some time after the click. */
const KEPT_MS = 60_000;

/** In languages with a decimal comma, spreadsheets expect semicolons. */
export const USUAL_SEPARATOR = (0.5).toLocaleString(language).includes(",") ? "semicolon" : "comma";

/** @param {(values: Json) => boolean} when @returns {Field} */
export const separatorField = (when) => ({
  name: "separator",
  label: t("reports_separator"),
  type: "select",
  choices: choices("reports_separator", ["comma", "semicolon", "tab"]),
  when,
});

/** @param {Response} response */
function fileName({ headers }) {
  const disposition = headers.get("content-disposition") ?? "";
  const encoded = /filename\*=UTF-8''([^;]+)/i.exec(disposition)?.[1];
  return encoded ? decodeURIComponent(encoded) : (/filename="([^"]+)"/.exec(disposition)?.[1] ?? "");
}

/** Unlike a link, this can detect an error response or an incomplete file. @param {string} address @param {AbortSignal} signal */
async function save(address, signal) {
  try {
    const response = await fetch(address, { signal });
    if (!response.ok) {
      const refusal = await response.json().catch(() => ({ reason: "", message: `HTTP ${response.status}` }));
      throw new Problem(refusal, response.status);
    }
    const href = URL.createObjectURL(await response.blob());
    h("a", { href, download: fileName(response) }).click();
    setTimeout(() => URL.revokeObjectURL(href), KEPT_MS);
  } catch (error) {
    throw error instanceof Problem ? error : new Problem({});
  }
}

/**
 * @param {string} title @param {{question: Api.ReportQuestion} | Partial<Record<Api.ReportList, object>>} request
 * @param {Api.ReportPeriod} [former] the period that it compares with
 */
export async function download(title, request, former) {
  const formerText = former ? t("reports_download_previous", { days: periodText(former) }) : "";
  const closing = new AbortController();
  await ask(t("reports_download_name", { name: title }), {
    text: `${t("reports_download_text")} ${formerText}`.trim(),
    fields: [
      {
        name: "format",
        label: t("reports_format"),
        type: "select",
        choices: choices("reports_format", ["xlsx", "csv"]),
      },
      separatorField(({ format }) => format === "csv"),
    ],
    values: inBrowser.get("report-file") ?? { separator: USUAL_SEPARATOR },
    verb: t("download"),
    async action({ format, separator }) {
      inBrowser.set("report-file", { format, separator });
      toast(t("reports_download_running"));
      const query = { format, separator, language, title, request: JSON.stringify(request) };
      await save(url("/api/reports/file", query), closing.signal);
    },
  });
  closing.abort();
}
