// One case under a link that stays valid. It is the screen that the desk shows, without the lists.

import "../desk/case/load-assets.js";
import { conversationStage } from "../desk/conversation/stage.js";
import { h } from "../lib/dom.js";
import { Problem } from "../lib/net.js";
import { t } from "../lib/text.js";
import { attempt, empty } from "../lib/ui.js";
import { caseUrl } from "../shell/case-labels.js";
import { call, navigate, on, url } from "../shell/session.js";
import { takeNext } from "./take.js";

/** @param {HTMLElement} element @param {number | string} number @param {AbortSignal} signal */
export async function casePage(element, number, signal) {
  const read = () => call("cases/get", { number: Number(number) });
  const detail = /^\d{1,15}$/.test(`${number}`) ? await read().catch(unlessUnknown) : undefined;
  if (signal.aborted) return;
  if (!detail) {
    const all = h("a", { href: url("/cases") }, t("cases"));
    return element.append(h("h1", "unseen", t("case")), empty("inbox", t("case_unknown", { number }), all));
  }
  const heading = h("h1", "unseen");

  /** The number of a merged case leads to the case that has its conversations. @param {number} current */
  function showNumber(current) {
    heading.textContent = t("case_numbered", { number: current });
    if (current !== Number(number)) history.replaceState(null, "", caseUrl(current));
    number = current;
  }

  let shown = "";
  const stage = conversationStage(
    {
      back: () => navigate(url("/cases")),
      next: (wantsCase) => void (wantsCase && attempt(() => takeNext(true))),
      onshow(id) {
        shown = id;
      },
      showsFacts: true,
    },
    signal,
  );
  on(["thread"], ({ summary }) => summary.id === shown && summary.case && showNumber(summary.case.number), signal);
  element.className = "case-page";
  element.append(heading, stage.element);
  showNumber(detail.number);
  stage.show(detail.conversation);
  stage.element.focus();
}

/** @param {unknown} error @returns {undefined} */
function unlessUnknown(error) {
  if (Problem.of(error).reason !== "UNKNOWN") throw error;
}
