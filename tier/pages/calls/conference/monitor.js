// A supervisor's buttons to listen, whisper and join.

import "./load-texts.js";
import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { button, once } from "../../lib/ui.js";
import { areaOf, hasForQueue } from "../../shell/rights.js";
import { call, directory } from "../../shell/session.js";

const MODES = /** @type {const} */ ([
  { mode: "listen", role: "listening" },
  { mode: "whisper", role: "whispering" },
  { mode: "join", role: "joined" },
]);

/** @param {string} conversation @param {"listen" | "whisper" | "join"} mode */
export const monitor = (conversation, mode) => call(`conferences/${mode}`, { conversation });

/** @param {Summary} one @param {string} team that of its agent @param {string} look */
export function listenButton({ id, call, owner, queue }, team, look) {
  const isConnected = call?.has_audio && call.answered_at && !call.outcome && owner && owner !== directory.agent;
  const isAllowed = hasForQueue("calls.monitor", queue) || areaOf("calls.monitor").teams.includes(team);
  if (!isConnected || !isAllowed) return null;
  return button(t("monitor.listen"), () => monitor(id, "listen"), { icon: "voice", look });
}

/** Nothing for a guest who is no supervisor. @param {string} conversation @param {Api.CallGuestRole} ownRole */
export function modeButtons(conversation, ownRole) {
  if (!MODES.some(({ role }) => role === ownRole)) return null;
  return MODES.map(({ mode, role }) => {
    const attributes = {
      type: "button",
      key: mode,
      class: role === ownRole ? "primary" : null,
      "aria-pressed": String(role === ownRole),
      onclick: once(() => monitor(conversation, mode)),
    };
    return h("button", attributes, t(`monitor.${mode}`));
  });
}
