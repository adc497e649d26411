// What the screen shows once a case is loaded: its thread, its side panel, and its place and buttons while it is at no desk.

import "./load-assets.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { dateTime, t } from "../../lib/text.js";
import { button } from "../../lib/ui.js";
import { directory } from "../../shell/session.js";
import { openMenu } from "../actions/menu.js";
import { editTags } from "../actions/tags.js";
import { canWait } from "./can-wait.js";
import { completeFields } from "./edit.js";
import { caseFacts } from "./facts.js";
import { fieldInputs } from "./field-inputs.js";
import { caseMenuItems } from "./menu-items.js";
import { isChangeable, relatedSection } from "./side-panel.js";
import { caseThread } from "./thread.js";

/** @param {Api.CaseDetail} detail */
const isWithColleague = ({ latest }) => Boolean(latest.owner) && latest.owner !== directory.agent;

/** @param {Api.CaseDetail} detail */
const isReservedForColleague = ({ reservation, owner }) => Boolean(reservation) && owner !== directory.agent;

/** The sentence that says which of its places a case is in. @param {Api.CaseDetail} detail */
function placeOf(detail) {
  const { state, removal, latest, reminder_at } = detail;
  if (removal) return t(`case_place.${removal}`);
  if (state !== "open") {
    const place = t(`case_place.${state}`);
    return reminder_at ? `${place} ${t("case_place.returns", { time: dateTime(reminder_at) })}` : place;
  }
  if (isWithColleague(detail)) return t("case_place.at_desk", { name: latest.agent_name });
  if (isReservedForColleague(detail)) return t("case_place.reserved", { name: detail.owner_name });
  if (detail.reservation) return t("case_place.yours");
  return t(detail.is_waiting ? "case_place.waiting" : "case_place.in_flow");
}

/**
 * @param {import("../conversation/reader.js").Reader} reader
 * @param {import("./menu-items.js").Context} context @param {AbortSignal} signal
 */
export function caseDetails(reader, context, signal) {
  /** @type {Api.CaseDetail} */
  let detail;
  const { update } = context;
  const thread = caseThread(context, signal, reader);
  const fields = fieldInputs(context);

  /** @param {Summary} one */
  const isFree = (one) => isChangeable(detail) && !one.owner && detail.state !== "solved";

  /** @param {Summary} one */
  const mayTake = (one) =>
    Boolean(directory.agent) &&
    isChangeable(detail) &&
    !one.owner &&
    !one.call &&
    !isReservedForColleague(detail) &&
    (one.stage === "ended" ? one.origin !== "external" : one.stage === "inbox" || (canWait(one) && detail.is_waiting));

  const close = () =>
    ask(t("case_close"), {
      text: t("case_close_text"),
      verb: t("case_close"),
      danger: true,
      action: () => update({ state: "closed" }),
    });

  async function solve() {
    if (await completeFields(detail, context)) await update({ state: "solved" });
  }

  /** @param {Summary} one */
  function showMore(one) {
    const note = async () => (await import("../../history/conversation.js")).addNote(one.id);
    openMenu(reader.actions.firstElementChild ?? reader.actions, [
      { label: t("add_note"), icon: "edit", act: note },
      directory.domain.settings.tags.length > 0 && { label: t("tags"), icon: "tag", act: () => editTags(one) },
      detail.state !== "open" && { label: t("case_reopen"), icon: "history", act: () => update({ state: "open" }) },
      ...caseMenuItems(async () => detail, context, true),
      { label: t("case_close"), icon: "close", act: close },
    ]);
  }

  /** @param {Summary} one */
  function callBackButton({ call, ended_at, root, id }) {
    if (!call || !ended_at || !directory.agent || !directory.lines.length) return null;
    const callBack = async () => (await import("../../calls/dial.js")).callCustomer({ contact: root, continues: id });
    return button(t("return_call"), callBack, { icon: "phone", look: "primary", keys: "Alt+M" });
  }

  return {
    isFree,
    mayTake,
    /** Returns the side panel's sections. @param {Api.CaseDetail} current @param {boolean} hasFacts */
    show(current, hasFacts) {
      detail = current;
      thread.show(detail);
      const copies = reader.news?.details.copies ?? [];
      return [hasFacts && caseFacts(detail, copies, context), fields.show(detail), relatedSection(detail, context)];
    },
    /** @param {Summary} one @param {() => Promise<void>} hold */
    actions(one, hold) {
      if (detail.removal && detail.may_change) return button(t("case_restore"), () => update({ removal: "" }));
      if (!isChangeable(detail)) return null;
      const more = button(t("more_actions"), () => showMore(one), { icon: "more", look: "icon more", keys: "Alt+X" });
      more.ariaHasPopup = "menu";
      const setPending = () => update({ state: "pending" });
      return [
        more,
        button(t("set_on_hold"), hold, { icon: "pause", look: "shrinks", keys: "Alt+L" }),
        detail.state !== "pending" &&
          button(t("set_pending"), setPending, { icon: "pending", look: "shrinks-last", keys: "Alt+S" }),
        detail.state !== "solved" && button(t("solve"), solve, { icon: "check", keys: "Alt+W" }),
        callBackButton(one),
      ];
    },
    /** @param {Summary} one @param {HTMLElement} takeButton */
    standing(one, takeButton) {
      const hint = mayTake(one) && one.origin !== "external" && ` ${t("case_place.type_to_take")}`;
      return h("p", "notice calm", h("span", {}, placeOf(detail), hint), mayTake(one) && takeButton);
    },
  };
}
