// One case under a link that stays valid. It is the screen that the desk shows, without the lists.

import "../desk/case/load-assets.js";
import { conversationStage } from "../desk/conversation/stage.js";
import { h } from "../lib/dom.js";
import { Problem } from "../lib/net.js";
import { t } from "../lib/text.js";
import { attempt, button, empty } from "../lib/ui.js";
import { caseStateTag, caseUrl } from "../shell/case-labels.js";
import { call, directory, navigate, on, url } from "../shell/session.js";
import { takeCase, takeNext } from "./take.js";

/** A case of which the user may read nothing, or nothing until it is taken. @param {Api.CaseDetail} detail */
function withheldCase({ id, number, state, owner_name, withheld, may_change, is_waiting }) {
  const mayTake = Boolean(directory.agent) && may_change && is_waiting;
  return h(
    "div",
    "stack",
    h("h1", {}, t("case_numbered", { number })),
    h("div", "tags", caseStateTag(state), owner_name && h("bdi", "tag", owner_name)),
    h("p", "muted", mayTake ? t("assign_to_read") : t("case_parts_withheld", { count: withheld })),
    mayTake &&
      h(
        "div",
        "buttons",
        button(t("assign"), () => takeCase(id), { look: "primary", keys: "Alt+M" }),
      ),
  );
}

/** @param {HTMLElement} element @param {number | string} number @param {AbortSignal} signal */
export async function casePage(element, number, signal) {
  const read = () => call("cases/get", { number: Number(number) });
  const detail = /^\d{1,15}$/.test(`${number}`) ? await read().catch(unlessUnknown) : undefined;
  if (signal.aborted) return;
  if (!detail) {
    const all = h("a", { href: url("/cases") }, t("cases"));
    return element.append(h("h1", "unseen", t("case")), empty("inbox", t("case_unknown", { number }), all));
  }
  const latest = detail.conversations.findLast(({ is_side }) => !is_side);
  if (!latest) return element.append(withheldCase(detail));
  const heading = h("h1", "unseen");

  /** The number of a merged case leads to the case that has its conversations. @param {number} current */
  function showNumber(current) {
    heading.textContent = [t("case_numbered", { number: current }), detail?.subject].filter(Boolean).join(": ");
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
  stage.show(detail.conversations.some(({ id }) => id === detail.conversation) ? detail.conversation : latest.id);
  stage.element.focus();
}

/** @param {unknown} error @returns {undefined} */
function unlessUnknown(error) {
  if (Problem.of(error).reason !== "UNKNOWN") throw error;
}
