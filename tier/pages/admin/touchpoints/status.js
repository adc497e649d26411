// Touchpoints with their settings and health, and the tag that sums these up.

import { listAll } from "../../components/editable-table.js";
import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { call } from "../../shell/session.js";
import { healthTag } from "../health/touchpoint-health.js";
import { lineTag } from "./phone-line.js";
import { connectorsOf } from "./provider-settings.js";

/**
 * @typedef {object} ProviderSide
 * @property {Api.TouchpointView | undefined} config nothing until its settings are first saved
 * @property {Api.Connector[]} offered the connectors that can be chosen for its channel
 * @property {Api.Connector | undefined} connector the one in use, or else the first that is offered
 * @property {Api.Health[]} health
 */
/** @typedef {ListRows["Touchpoints"] & ProviderSide} Touchpoint */

/** Failing ones come first. @param {Api.Connector[]} connectors @returns {Promise<Touchpoint[]>} */
export async function loadTouchpoints(connectors) {
  const [rows, configs, health] = await Promise.all([
    listAll("Touchpoints"),
    call("entrances"),
    call("entrances/health"),
  ]);
  const configsById = new Map(configs.map((one) => [one.touchpoint, one]));
  const failing = new Set(health.filter((one) => one.is_lasting).map((one) => one.touchpoint));
  rows.sort((one, other) => Number(failing.has(other.id)) - Number(failing.has(one.id)));
  return rows.map((row) => {
    const config = configsById.get(row.id);
    const offered = connectorsOf(connectors, row).filter(({ is_offered }) => is_offered);
    const connector = connectors.find(({ name }) => name === config?.connector) ?? offered[0];
    return { ...row, config, offered, connector, health: health.filter(({ touchpoint }) => touchpoint === row.id) };
  });
}

/** @param {Touchpoint} touchpoint */
export const needsProvider = ({ config, connector }) => !config && connector?.transport === "provider";

/** Nothing for a touchpoint that depends on no other server. @param {Touchpoint} touchpoint */
export function statusTag(touchpoint) {
  const { config, connector, health } = touchpoint;
  const isLine = connector?.transport === "calls";
  if (needsProvider(touchpoint)) return h("span", "tag warm", t("not_set_up"));
  // A voice touchpoint without a PBX is fully set up, because another service handles its calls.
  if (!config) return isLine ? h("span", "tag", t("sip.is_external")) : null;
  if (config.needs_sign_in) return h("span", "tag warm", t("not_signed_in"));
  // A line can be registered while all its calls are refused.
  if (health.some((one) => one.traffic_cause)) return healthTag(health);
  if (isLine) return lineTag(config, health);
  return connector?.transport === "widget" ? null : healthTag(health);
}
