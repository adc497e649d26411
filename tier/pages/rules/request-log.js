// Requests, responses and causes, as text.

import { causeOf, remedyOf } from "../admin/connections/error-texts.js";
import { h } from "../lib/dom.js";
import { t } from "./texts.js";

/** A JSON token: a string, punctuation or any other value. */
const TOKEN = /"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s"{}[\],:]+/g;
const LINE_ENDS = ["\\n", "<br>"];

/** JSON in lines. Parsing and writing it again would round long ids. @param {string} text */
export function indented(text) {
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  let depth = 0;
  const line = () => `\n${"  ".repeat(Math.min(depth, 20))}`;
  /** @param {string} token */
  function laidOut(token) {
    if (token === "{" || token === "[") depth++;
    if (token === "}" || token === "]") depth--;
    if (["{", "[", ","].includes(token)) return token + line();
    if (["}", "]"].includes(token)) return line() + token;
    return token === ":" ? ": " : token;
  }
  return (text.match(TOKEN) ?? []).map(laidOut).join("");
}

/** A transcript within JSON gets its lines, though not in a copy of the text. @param {string} text */
const bodyView = (text) =>
  text &&
  `\n${indented(text)}`
    .split(/(\\[\\n]|<br>)/)
    .map((part) => (LINE_ENDS.includes(part) ? h("span", "line-end", part) : part));

/** A box that the keyboard can scroll. @param {string} label @param {Child[]} content */
const box = (label, ...content) =>
  h("pre", { class: "traffic", tabindex: 0, role: "group", "aria-label": label }, content);

/** @param {Api.ShownRequest} request */
export const requestView = ({ method, address, headers, body }) =>
  box(
    t("request"),
    h("strong", {}, `${method} ${address}\n`),
    h(
      "span",
      "muted",
      Object.entries(headers).map(([name, value]) => `${name}: ${value}\n`),
    ),
    bodyView(body),
  );

/** @param {Api.ServiceRequest} exchange */
export const responseView = ({ status, answer }) =>
  box(t("answer"), h("strong", {}, status ? t("answered_with", { status }) : t("no_answer_came")), bodyView(answer));

/** @param {{cause: string, detail: string}} fault @param {string} [service] */
export const causeView = ({ cause, detail }, service) =>
  cause &&
  h(
    "div",
    "run-cause",
    h("strong", {}, causeOf(cause)),
    h("p", {}, remedyOf(cause, service)),
    detail && h("small", { lang: "en" }, detail),
  );
