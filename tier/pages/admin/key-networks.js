// The networks from which an API key or a reporting key may be used.

import { truncatedTags } from "../components/truncated-tags.js";
import { field } from "../lib/form.js";
import { t } from "../lib/text.js";

export const networksField = () => field("networks", { type: "lines", hint: t("key_networks_hint") });

/** @param {{networks: string[]}} key */
export const networksCell = ({ networks }) => (networks.length ? truncatedTags(networks) : t("any_network"));
