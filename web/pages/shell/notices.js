// The notice to administrators of touchpoints that keep failing. It goes when they work again.

import { h } from "../lib/dom.js";
import { t, word } from "../lib/text.js";
import { directory, url } from "./session.js";

export function failingTouchpoints() {
  const [first] = directory.notices;
  if (!first) return null;
  const count = new Set(directory.notices.map(({ touchpoint }) => touchpoint)).size;
  const name = directory.touchpoints.find(({ id }) => id === first.touchpoint)?.name ?? first.touchpoint;
  const text =
    count > 1
      ? t("touchpoints_failing", { count })
      : t("touchpoint_failing", { name, cause: word("cause", first.cause) });
  return h("p", "notice", text, h("a", { href: url("/admin/touchpoints") }, t("touchpoints")));
}
