// The domain's settings for calls and callbacks. The cluster keeps them.

import { field } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { call } from "../../shell/session.js";

const VOICE = "CHANNEL_VOICE";
const CALLBACK = { attempts: 3, retry_after_ms: 600_000, dial_ms: 60_000, expires_after_ms: 14_400_000 };

/** @param {Cluster.Handling} [handling] */
const ofVoice = (handling) => handling?.channels.find(({ channel }) => channel === VOICE);

/** @param {Cluster.Handling} [handling] @returns {number | null} */
export const connectTime = (handling) => ofVoice(handling)?.connect_ms ?? null;

/** @returns {{title: string, fields: Field[]}[]} */
export function callGroups() {
  const when = (/** @type {Json} */ values) => values.has_callbacks;
  /** @param {TextKey} label @param {string} name @param {string} [hint] */
  const time = (label, name, hint) => field(label, { name, type: "duration", required: true, hint, when });
  return [
    {
      title: t("calls_settings"),
      fields: [field("connect_time", { name: "connect_ms", type: "duration", hint: t("connect_time_hint") })],
    },
    {
      title: t("callbacks_settings"),
      fields: [
        field("has_callbacks", { type: "checkbox", hint: t("has_callbacks_hint") }),
        field("callback_attempts", { name: "attempts", type: "number", min: 1, max: 10, required: true, when }),
        time("callback_retry", "retry_after_ms"),
        time("callback_dial", "dial_ms", t("callback_dial_hint")),
        time("callback_expiry", "expires_after_ms"),
      ],
    },
  ];
}

/** The values of those fields. @param {Cluster.Domain} domain */
export function callValues({ handling, callback }) {
  return { ...CALLBACK, ...callback, has_callbacks: Boolean(callback), connect_ms: connectTime(handling) };
}

/** Each setting is replaced as a whole, so its other parts are read again. @param {Json} before @param {Json} values
 * @param {(settings: Json) => Promise<void>} saveRouting */
export async function saveCallValues(before, values, saveRouting) {
  const hasChanged = (/** @type {string} */ name) => values[name] !== before[name];
  const changesCallback = ["has_callbacks", ...Object.keys(CALLBACK)].some(hasChanged);
  if (!hasChanged("connect_ms") && !changesCallback) return;
  const { handling, callback } = await call("Admin/GetDomain");
  /** @type {Json} */
  const settings = {};
  if (hasChanged("connect_ms")) settings.handling = withConnectTime(handling, values.connect_ms);
  if (changesCallback) {
    const typed = Object.fromEntries(Object.keys(CALLBACK).map((name) => [name, values[name]]));
    settings.callback = values.has_callbacks ? { ...callback, ...typed } : undefined;
  }
  await saveRouting(settings);
}

/** @param {Cluster.Handling | undefined} handling @param {number | null} ms */
function withConnectTime(handling, ms) {
  const others = handling?.channels.filter(({ channel }) => channel !== VOICE) ?? [];
  const voice = { ...ofVoice(handling), channel: VOICE, connect_ms: ms || undefined };
  return { ...handling, channels: ms || "idle_weight" in voice ? [...others, voice] : others };
}
