// Desktop notifications, while the window is hidden or another has the focus. Only a user who asked for them loads this.

import "../desk/load-styles.js";
import { t, word } from "../lib/text.js";
import { attempt } from "../lib/ui.js";
import { nameOf } from "./labels.js";
import { desk, navigate, on, url } from "./session.js";

/** @typedef {{kind: "offer" | "assigned" | "reply" | "inbox" | "mention", about?: Summary | null}} Alert */

const ICON = new URL("../styles/icon.svg", import.meta.url).href;

/** By their tags. A later one with the same tag takes the place of the previous. @type {Map<string, Notification>} */
const shown = new Map();

/** An offer rings on every screen, so its window is enough. @param {Alert} alert */
async function open({ kind, about }) {
  window.focus();
  if (kind === "mention") await (await import("../desk/lists/mentions.js")).listMentions();
  else if (about && kind !== "offer") navigate(url(`/desk/${about.id}`));
}

/** @param {Alert} alert */
function notify(alert) {
  if (window.Notification?.permission !== "granted" || (!document.hidden && document.hasFocus())) return;
  const { kind, about } = alert;
  const tag = kind === "reply" || kind === "assigned" ? `${about?.id}` : kind;
  const title = [word("alert", kind), about && nameOf(about)].filter(Boolean).join(": ");
  const body = about ? about.preview || about.subject : t("alert_open");
  close(tag);
  const notification = new Notification(title, { body, tag, icon: ICON });
  notification.onclick = () => attempt(() => open(alert));
  shown.set(tag, notification);
}

/** @param {string} tag */
function close(tag) {
  shown.get(tag)?.close();
  shown.delete(tag);
}

on(["alert"], notify);
on(["desk"], () => desk.offers.length || close("offer"));
addEventListener("focus", () => [...shown.keys()].forEach(close));
