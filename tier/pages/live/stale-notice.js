// The notices that the figures are out of date or delayed.

import { h } from "../lib/dom.js";
import { moment, t } from "../lib/text.js";

const LAG_WARNING_MS = 2000;

/** @param {import("./snapshot-feed.js").Feed} feed */
export function staleNotice({ picture, isStale }) {
  if (isStale)
    return h("p", "notice", picture ? t("live_stale", { time: moment(picture.status.at) }) : t("live_none_yet"));
  return picture && !picture.status.has_routing && h("p", "notice", t("live_no_routing"));
}

/** @param {Api.LiveStatus | undefined} status */
export const delayTags = (status) =>
  status && [
    status.delayed > 0 && h("span", "tag warm", t("delayed", { count: status.delayed })),
    status.lag_ms > LAG_WARNING_MS && h("span", "tag warm", t("lag", { ms: status.lag_ms })),
  ];
