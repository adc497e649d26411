// The creator of a key, in both lists of keys.

import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";

/** @param {Api.KeyCreator | null} creator @param {string} [address] all that an older API key has of its creator */
export const keyCreator = (creator, address) => [
  h("small", {}, creator?.name ?? address ?? t("key_creator_unknown")),
  !creator && address && h("div", {}, h("small", {}, t("key_creator_unknown"))),
  creator?.has_left && h("div", {}, h("span", "tag warm", t("key_creator_left"))),
];
