// The latest requests of a touchpoint or connection, and the download of its diagnostics.

import { h } from "../../lib/dom.js";
import { locale, number, t, word } from "../../lib/text.js";
import { button, table } from "../../lib/ui.js";
import { codesOf } from "./test-report.js";

const DOWNLOAD_MS = 60_000;

/** With seconds, for comparing with the provider's own log. */
export const exactTime = new Intl.DateTimeFormat(locale, { dateStyle: "short", timeStyle: "medium" }).format;

/** @param {Api.LoggedRequest} exchange */
const identifiers = ({ trace }) => [
  h("div", {}, codesOf(trace) || (!trace?.request_id && "–")),
  h("small", {}, trace?.request_id),
];

/**
 * @param {Api.LoggedRequest[]} log newest first
 * @param {import("./error-texts.js").ErrorTexts} words
 * @param {(entry: Api.LoggedRequest) => HTMLElement | false} [more] what follows an entry's identifiers
 */
export function requestLog(log, words, more) {
  const rows = log.map((one, at) => ({ ...one, id: `${at}` }));

  /** Only the newest failure of each cause has the remedy. @param {Api.LoggedRequest} exchange */
  function outcome(exchange) {
    const { cause, detail } = exchange;
    if (!cause) return t("succeeded");
    const isNewest = rows.find((one) => one.cause === cause) === exchange;
    return [
      h("div", "bad", words.cause(cause)),
      !codesOf(exchange.trace).includes(detail) && h("small", { lang: "en" }, detail),
      isNewest && h("small", {}, words.remedy(cause)),
    ];
  }

  return h(
    "section",
    "stack request-log",
    h("h2", {}, t("request_log")),
    table(t("request_log"), rows, [
      [t("made_at"), (one) => exactTime(one.made_at)],
      [t("action"), (one) => word("request_kind", one.kind)],
      [t("outcome"), outcome, "prose"],
      [t("provider_code"), (one) => [...identifiers(one), more?.(one)], "identifiers"],
      [t("request_duration"), (one) => (one.duration_ms == null ? "–" : `${number(one.duration_ms)} ms`), "unbroken"],
    ]),
  );
}

/** @param {() => Promise<Api.ProviderDiagnostics>} load */
export const diagnosticsButton = (load) =>
  button(t("download_diagnostics"), async () => {
    const diagnostics = await load();
    const text = `${JSON.stringify(diagnostics, withReadableTimes, 2)}\n`;
    saveFile(`centralita-diagnostics-${diagnostics.provider}.json`, text, "application/json");
  });

/** @param {string} name @param {string} text @param {string} type */
export function saveFile(name, text, type) {
  const href = URL.createObjectURL(new Blob([text], { type }));
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MS);
}

/** @param {string} key @param {unknown} value */
const withReadableTimes = (key, value) =>
  typeof value === "number" && /_(at|since|until)$/.test(key) ? new Date(value).toISOString() : value;
