// The report of a test, for touchpoints, phone lines and connections alike.

import { h } from "../../lib/dom.js";
import { addStyles } from "../../lib/styles.js";
import { addTexts, t, word } from "../../lib/text.js";

await Promise.all([addTexts("health", "touchpoints"), addStyles("admin/health")]);

/** @typedef {import("./error-texts.js").ErrorTexts} ErrorTexts */
/** @typedef {Omit<Api.TestResult, "unresolved"> & {unresolved?: Api.JobError[]}} Outcome */

/** @type {Record<Api.CheckResult, string>} */
const LOOKS = { verified: "good", not_verified: "", warning: "warm", failed: "bad" };

/** The element that holds a report. @param {Child} [content] */
export const reportArea = (content) => h("div", { class: "test-report", role: "status" }, content);

/** The status and the provider's own code. @param {Api.RequestTrace | null | undefined} trace */
export const codesOf = (trace) => [trace?.status, trace?.code].filter(Boolean).join(" · ");

/** The provider's answer, and the remedy. @param {Api.JobError} failure @param {ErrorTexts} words @param {Api.RequestTrace | null} [trace] */
export const advice = ({ cause, detail }, words, trace) => [
  detail && h("small", { lang: "en" }, detail),
  codesOf(trace) && h("small", {}, `${t("provider_code")}: ${codesOf(trace)}`),
  h("p", {}, words.remedy(cause)),
];

/** A statement with its result. @param {string} look @param {string} result @param {Child[]} content */
export const reportLine = (look, result, ...content) =>
  h("li", {}, h("span", `tag ${look}`, result), h("div", {}, content));

/** @param {string} look @param {string} text @param {Child[]} more */
export const verdictBox = (look, text, ...more) => h("div", `test-verdict is-${look}`, h("strong", {}, text), more);

/** @param {Api.SetupCheck} check */
const checkLine = ({ name, result, detail }) =>
  reportLine(
    LOOKS[result],
    word("check_result", result),
    word("check", name),
    detail && h("small", { dir: "auto" }, detail),
    (result === "not_verified" || result === "warning") && h("small", {}, word("unverified", name, "")),
  );

/** The outcome in a sentence or two. @param {Outcome} outcome @param {ErrorTexts} words @param {string} failed the words for a failure */
export function verdictOf({ failure, checks, unresolved = [] }, words, failed = t("test_failed")) {
  if (failure) return { look: "bad", text: `${failed}: ${words.cause(failure.cause)}.` };
  if (unresolved.length) return { look: "bad", text: t("test_unresolved") };
  if (checks.some(({ result }) => result === "warning")) return { look: "warm", text: t("test_warnings") };
  const count = checks.filter(({ result }) => result === "not_verified").length;
  if (count && count === checks.length) return { look: "warm", text: t("test_inconclusive") };
  if (count) return { look: "warm", text: t("test_incomplete", { count, total: checks.length }) };
  return { look: "good", text: t("test_passed") };
}

/** @param {Outcome} outcome @param {ErrorTexts} words @param {{failed?: string, more?: Child}} options `more` follows the verdict */
export function testReport(outcome, words, { failed, more } = {}) {
  const { failure, checks, trace, unresolved = [] } = outcome;
  const { look, text } = verdictOf(outcome, words, failed);
  return [
    checks.length > 0 && h("ul", { "aria-label": t("test_checks") }, checks.map(checkLine)),
    verdictBox(
      look,
      text,
      failure && advice(failure, words, trace),
      unresolved.map((one) => [h("p", "bad", `${words.cause(one.cause)}.`), advice(one, words)]),
      unresolved.length > 0 && h("small", {}, t("test_unresolved_until")),
      more,
    ),
  ];
}
