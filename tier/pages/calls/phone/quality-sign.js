// Shows the quality of a connection.

import "./load-assets.js";
import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";

/** @typedef {import("./quality.js").Quality} Quality */

/** @param {Quality} quality */
export const qualityFigures = ({ loss, jitterMs, roundTripMs, isRelayed }) =>
  t("audio_figures", { loss: Math.round(100 * loss), jitter: jitterMs, delay: roundTripMs }) +
  (isRelayed ? ` ${t("audio_relayed")}` : "");

/** Three bars, as on a mobile phone. It keeps its place while the quality is unknown. @param {Quality | undefined} quality */
export function qualitySign(quality) {
  const label = quality ? t(`audio_quality.${quality.grade}`) : t("connecting_audio");
  return h(
    "span",
    {
      class: `audio-quality is-${quality?.grade ?? "unknown"}`,
      key: "quality",
      role: "img",
      title: quality ? `${label}. ${qualityFigures(quality)}` : label,
      "aria-label": label,
      "aria-live": "off",
    },
    h("i"),
    h("i"),
    h("i"),
  );
}
