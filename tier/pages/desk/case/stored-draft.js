// Keeps the draft of a reply at the server too, with its case, so that it outlasts the tab and the conversation.

import { h, patch } from "../../lib/dom.js";
import { randomId } from "../../lib/net.js";
import { inTab } from "../../lib/storage.js";
import { t } from "../../lib/text.js";
import { attempt } from "../../lib/ui.js";
import { call, directory, now, on, unlessTemporary, url } from "../../shell/session.js";
import { draftKey, macroKey, moveDrafts } from "../editor/editor.js";
import { draftsOf, keepDrafts, splitAddresses } from "../email/reply-headers.js";
import { canWait } from "./can-wait.js";

/** A draft is saved after a pause in typing. A short message is usually sent before its longer one. */
const PAUSE_MS = { email: 1500, other: 6000 };
/** A browser sends no more than 64 kB when a tab closes. */
const BEACON_MAX = 60_000;
const PAGE_LOADED_AT = now();

/** The draft in this tab, as the server stores it. @param {string} conversation @returns {Omit<Api.CaseDraft, "changed_at"> | null} */
function localDraft(conversation) {
  const mail = draftsOf(conversation).find(({ isWritten }) => isWritten);
  const text = inTab.get(draftKey({ conversation })) ?? "";
  const rule = inTab.get(macroKey(conversation))?.id ?? "";
  if (!mail) return text.trim() ? { text, letter: null, file_names: [], rule } : null;
  const { heading, html, names } = mail;
  const [to, cc, bcc] = [heading.to, heading.cc, heading.bcc].map(splitAddresses);
  return { text: "", letter: { ...heading, to, cc, bcc, html }, file_names: names, rule };
}

/** @param {string} conversation @param {Api.CaseDraft} draft */
function restore(conversation, { text, letter, file_names: names }) {
  if (!letter) return inTab.set(draftKey({ conversation }), text);
  const { html, ...rest } = letter;
  const [to, cc, bcc] = [letter.to, letter.cc, letter.bcc].map((all) => all.join(", "));
  keepDrafts(conversation, [{ id: randomId(), heading: { ...rest, to, cc, bcc }, html, names, isWritten: true }]);
}

/** A chat that has just been assigned can have none, and costs no request. @param {Summary} one */
const mayHaveDraft = (one) =>
  one.channel === "email" || one.id !== one.case_id || one.stage === "ended" || one.started_at < PAGE_LOADED_AT;

/**
 * Returns the line that names the colleagues who have a draft.
 * @param {import("../conversation/reader.js").Reader} reader @param {() => void} onrestore @param {AbortSignal} signal
 */
export function storedDraft(reader, onrestore, signal) {
  const element = h("small", { class: "drafts-of-others", role: "status" });
  /** What the server has, and what this tab had a second ago, as JSON. */
  let [saved, latest] = ["null", "null"];
  let changedAt = 0;
  let isRequested = false;
  let isLoaded = false;

  /** @param {Summary} one */
  async function load(one) {
    const { own, others } = mayHaveDraft(one)
      ? await call("cases/draft", { id: one.case_id })
      : { own: null, others: [] };
    const offered = own?.rule ? await call("conversations/automations", { conversation: one.id }) : undefined;
    if (signal.aborted) return;
    patch(element, others.length > 0 && t("case_drafts_of", { count: others.length, names: others.join(", ") }));
    if (own && !localDraft(one.id)) {
      // This tab's own copy has the files.
      moveDrafts(one.continues, one.id);
      if (!localDraft(one.id)) restore(one.id, own);
      inTab.set(macroKey(one.id), offered?.rules.find(({ id }) => id === own.rule) ?? "");
      onrestore();
    }
    saved = own ? "" : "null";
    isLoaded = true;
  }

  /** The request that would bring the server up to date, if it needs one. */
  function change() {
    const one = reader.news?.summary;
    if (!one || !isLoaded) return;
    const draft = localDraft(one.id);
    const json = JSON.stringify(draft);
    if (json !== latest) [latest, changedAt] = [json, Date.now()];
    return json === saved ? undefined : { id: one.case_id, draft: draft && { ...draft, changed_at: now() } };
  }

  async function save() {
    const request = change();
    if (!request) return;
    saved = latest;
    await call("cases/save-draft", request).catch((error) => {
      unlessTemporary(error);
      saved = "";
    });
  }

  /** @param {unknown} error */
  function loadLater(error) {
    unlessTemporary(error);
    isRequested = false;
  }

  function follow() {
    const one = reader.news?.summary;
    if (!one || !canWait(one) || !directory.agent) return;
    if (!isRequested) attempt(() => load(one).catch(loadLater));
    isRequested = true;
    const request = change();
    const pauseMs = request?.draft ? PAUSE_MS[one.channel === "email" ? "email" : "other"] : 0;
    if (request && Date.now() - changedAt >= pauseMs) attempt(save);
  }

  function saveAtExit() {
    const request = change();
    if (request) navigator.sendBeacon(url("/api/cases/save-draft"), JSON.stringify(request));
  }

  /** @param {Event} event */
  function askBeforeExit(event) {
    const isTooLong = change() && latest.length > BEACON_MAX;
    if (isTooLong) event.preventDefault();
  }

  on(["second", "thread"], follow, signal);
  addEventListener("pagehide", saveAtExit, { signal });
  addEventListener("beforeunload", askBeforeExit, { signal });
  signal.addEventListener("abort", () => attempt(save));
  follow();
  return {
    element,
    /** The draft passes to another conversation of the case, whose editor saves it. */
    stop() {
      isLoaded = false;
    },
  };
}
