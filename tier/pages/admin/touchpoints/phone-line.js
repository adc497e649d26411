// A voice touchpoint: the state of its registration, and the last step of its set-up.

import { h, patch } from "../../lib/dom.js";
import { moment, span, t } from "../../lib/text.js";
import { attempt, button, facts } from "../../lib/ui.js";
import { adminLink } from "../../shell/admin-link.js";
import { call, unlessTemporary } from "../../shell/session.js";
import { touchpointErrorTexts } from "../health/error-texts.js";
import { testCallButton } from "../health/test-call.js";
import { reportArea } from "../health/test-report.js";
import { testTouchpoint } from "../health/touchpoint-test.js";
import { connectTime } from "../settings/calls.js";

const LOOK_MS = 2000;

/** @param {Api.TouchpointView} config @returns {{is_enabled: boolean, registers: boolean, carries_audio: boolean, prefixes: string[]}} */
const settingsOf = (config) => /** @type {Json} */ (config.settings);

/** @param {Api.Health[]} health @param {string} touchpoint */
const registrationOf = (health, touchpoint) =>
  health.find((one) => one.touchpoint === touchpoint && one.direction === "in");

/** @param {Api.TouchpointView} config @param {Api.Health[]} health */
export function lineTag(config, health) {
  const { is_enabled, registers } = settingsOf(config);
  const { cause, succeeded_at } = registrationOf(health, config.touchpoint) ?? {};
  if (!is_enabled) return h("span", "tag", t("sip.is_disabled"));
  if (config.connector === "simulated_phone") return h("span", "tag warm", t("sip.is_simulated"));
  if (cause === "first_trunk_down" || cause === "second_trunk_down")
    return h("span", "tag warm", t("sip.has_one_trunk"));
  if (cause) return h("span", "tag bad", t(registers ? "sip.is_unregistered" : "sip.is_unreached"));
  if (succeeded_at) return h("span", "tag good", t(registers ? "sip.is_registered" : "sip.is_reached"));
  return h("span", "tag warm", t("sip.is_connecting"));
}

/**
 * Warns of an agent's phone that no enabled line may dial. A hint alone: the server has the whole rule, and completes
 * national numbers.
 * @param {Api.TouchpointView[]} configs @param {string} phone as typed
 */
export function phoneWarning(configs, phone) {
  const lines = configs
    .filter(({ channel }) => channel === "voice")
    .map(settingsOf)
    .filter(({ is_enabled }) => is_enabled);
  const signs = phone.replace(/[\s().-]/g, "");
  if (!lines.length || !/^(\+\d+|\d{1,6})$/.test(signs)) return "";
  const isAllowed = lines.some(({ prefixes }) =>
    prefixes.length ? prefixes.some((prefix) => signs.startsWith(prefix)) : !signs.startsWith("+"),
  );
  return isAllowed ? "" : t("sip.phone_forbidden", { phone });
}

/** Follows the registration while it is shown. @param {Api.TouchpointView} config */
function registration(config) {
  const element = h("div", { role: "status" });
  const { is_enabled } = settingsOf(config);
  const words = touchpointErrorTexts(config);
  async function look() {
    setTimeout(() => element.isConnected && attempt(() => look().catch(unlessTemporary)), LOOK_MS);
    const health = await call("entrances/health");
    const { cause, succeeded_at } = (is_enabled && registrationOf(health, config.touchpoint)) || {};
    const said = cause ? `${words.cause(cause)}. ${words.remedy(cause)}` : succeeded_at && moment(succeeded_at);
    patch(element, lineTag(config, health), " ", is_enabled ? said : t("sip.enable_first"));
  }
  attempt(look);
  return element;
}

function connecting() {
  const element = h("div");
  attempt(async () => {
    const ms = connectTime((await call("Admin/GetDomain")).handling);
    const link = adminLink("settings", t("sip.change_connect"));
    patch(element, ms ? t("sip.connect_is", { time: span(ms) }) : t("sip.connect_is_none"), " ", link);
  });
  return element;
}

const stepsBesidePbx = () => [
  h("li", {}, t("sip.step_route")),
  h("li", {}, t("sip.step_phones"), " ", adminLink("people", t("people"))),
  h("li", {}, t("sip.step_call")),
];

const stepsWithAudio = () => [
  h("li", {}, t("sip.step_trunk")),
  h("li", {}, t("sip.step_ports")),
  h("li", {}, t("sip.step_headsets")),
  h("li", {}, t("sip.step_call_desk")),
];

/** Tests the account at once. @param {Api.TouchpointView} config @returns {Child} */
export function lineSetUp(config) {
  if (config.connector === "simulated_phone") return h("p", {}, t("about_connector.simulated_phone"));
  const { is_enabled, prefixes, carries_audio } = settingsOf(config);
  const report = reportArea();
  const retest = () => testTouchpoint(config, report);
  attempt(retest);
  return [
    h("h2", {}, t("sip.first_call")),
    h("ol", "steps", carries_audio ? stepsWithAudio() : stepsBesidePbx()),
    facts([
      [t("sip.registration"), registration(config)],
      [t("sip.prefixes"), prefixes.join(", ") || t("sip.extensions_only")],
      [t("connect_time"), is_enabled && connecting()],
    ]),
    report,
    h("div", "buttons", testCallButton(config), button(t("test"), retest)),
  ];
}
