// One conversation away from the desk: live or ended, under a link that stays valid.

import { listenButton } from "../calls/conference/monitor.js";
import { block } from "../desk/actions/block-customer.js";
import { openMenu } from "../desk/actions/menu.js";
import { redact, selectedPassage } from "../desk/actions/redact.js";
import { editTags } from "../desk/actions/tags.js";
import { Reader } from "../desk/conversation/reader.js";
import { mentionedIn, offerColleagues } from "../desk/editor/key-handlers.js";
import { ask } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { randomId } from "../lib/net.js";
import { t } from "../lib/text.js";
import { button, iconButton } from "../lib/ui.js";
import { has } from "../shell/rights.js";
import { call, directory, navigate, url } from "../shell/session.js";
import { highlightWords } from "./search-highlights.js";
import { changePriority, isRouted, supervisorActions } from "./supervisor-actions.js";

/** @param {string} conversation */
export function addNote(conversation) {
  const id = randomId();
  const asked = ask(t("note"), {
    fields: [field("text", { type: "textarea", required: true, hint: t("note_mentions_hint") })],
    action: ({ text }) =>
      call("conversations/send", { conversation, id, text, note: true, mentions: mentionedIn(text) }),
  });
  if (document.activeElement instanceof HTMLTextAreaElement) offerColleagues(document.activeElement);
  return asked;
}

/** A supervisor's rarer actions. @param {Element} anchor @param {Summary} one @param {Reader} reader */
function showMore(anchor, one, reader) {
  const passage = selectedPassage(reader);
  openMenu(anchor, [
    { label: t("tags"), icon: "tag", act: () => editTags(one) },
    isRouted(one) && !one.owner && { label: t("priority"), icon: "flag", act: () => changePriority(one) },
    directory.has_manual_rules && { label: t("run_rule"), icon: "next", act: () => reader.runRule() },
    { label: t(passage ? "redact_selection" : "redact_message"), icon: "bin", act: () => redact(reader, passage) },
    { label: t("block_customer"), icon: "block", act: () => block(one) },
  ]);
}

/** The buttons that start a quality review or a calibration. @param {Summary} one */
function qualityActions({ id, ended_at, agent }) {
  if (!directory.has_scorecards || ended_at === null || !agent || agent === directory.agent) return [];
  const review = async () => (await import("../quality/from-history.js")).addReview(id);
  const calibrate = async () => (await import("../quality/from-history.js")).addCalibration(id);
  return [
    has("quality.review") && button(t("review_conversation"), review, { icon: "quality", look: "shrinks" }),
    has("quality.manage") && iconButton("people", t("calibrate_conversation"), calibrate),
  ];
}

/**
 * @param {HTMLElement} element @param {string} conversation
 * @param {{back: string, words?: string}} list the address of the way back, and the words that were searched there
 * @param {AbortSignal} signal
 */
export function showConversation(element, conversation, { back, words = "" }, signal) {
  const reader = new Reader(conversation, signal);
  const mark = highlightWords(reader.thread, words, signal);
  const download = () => h("a", { href: url("/api/download/transcript", { conversation }), download: true }).click();

  /** @param {Summary} one */
  function actions(one) {
    const transcript = iconButton("download", t("download"), download);
    if (!reader.news?.is_supervised) {
      const isOwn = Boolean(directory.agent) && one.agent === directory.agent;
      const mayTag = isOwn || !has("conversations.view");
      return [qualityActions(one), mayTag && iconButton("tag", t("tags"), () => editTags(one)), transcript];
    }
    const more = iconButton(
      "more",
      t("more_actions"),
      () => showMore(reader.actions.lastElementChild ?? element, one, reader),
      "Alt+X",
    );
    more.ariaHasPopup = "menu";
    const note = iconButton("edit", t("note"), () => addNote(conversation), "Alt+O");
    const listen = listenButton(one, "", "shrinks");
    return [listen, qualityActions(one), supervisorActions(one, "shrinks", true), note, transcript, more];
  }

  reader.onchange = () => {
    patch(reader.actions, reader.news && actions(reader.news.summary));
    mark(reader.news?.messages ?? []);
  };
  reader.before.append(iconButton("back", t("back"), () => navigate(back)));
  element.className = "stage";
  element.append(h("h1", "unseen", t("conversation")), reader.element);
}
