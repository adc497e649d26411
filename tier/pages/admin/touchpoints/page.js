// The page of one touchpoint. Each tab has its own address, and during the set-up each leads on to the next.

import { shortChannel } from "../../components/editable-table.js";
import { listAddress, showHeading, showMissing, showTabs } from "../../components/item-page.js";
import { leaveForm, replacePage } from "../../components/leave-guard.js";
import { signIn } from "../../components/oauth-sign-in.js";
import { showForm } from "../../components/page-form.js";
import { poll } from "../../components/poll.js";
import { h, patch } from "../../lib/dom.js";
import { inTab } from "../../lib/storage.js";
import { t } from "../../lib/text.js";
import { attempt, button, explain, toast } from "../../lib/ui.js";
import { channel } from "../../shell/labels.js";
import { call, navigate, url } from "../../shell/session.js";
import { touchpointErrorTexts } from "../health/error-texts.js";
import { verdictOf } from "../health/test-report.js";
import { healthPanel } from "../health/touchpoint-health.js";
import { showProfile } from "./business-profile.js";
import { instructions } from "./install.js";
import { tabAddress, tabBar } from "./navigation.js";
import { showSettings, touchpointConfigOf } from "./provider-settings.js";
import { routingQuestion } from "./routing.js";
import { loadTouchpoints, statusTag } from "./status.js";
import { setupSteps, tabsOf } from "./tabs.js";
import { testMessage } from "./test-message.js";

/** @typedef {import("./status.js").Touchpoint} Touchpoint */
/** @typedef {import("./tabs.js").Tab} Tab */

/**
 * @typedef {object} Page
 * @property {HTMLElement} element
 * @property {Touchpoint} touchpoint
 * @property {Tab} tab
 * @property {boolean} isSetup
 * @property {AbortSignal} signal
 */

const STATUS_REFRESH_MS = 5000;
/** The storage key of the touchpoint whose set-up goes on after a sign-in at its provider. */
const IN_SETUP = "touchpoint-in-setup";

/** @param {Api.Connector | undefined} connector @param {Tab} tab @returns {Tab | undefined} */
function stepAfter(connector, tab) {
  const steps = setupSteps(connector);
  return steps[steps.indexOf(tab) + 1];
}

/** @param {Page} page */
const saveLabel = ({ isSetup }) => t(isSetup ? "save_and_continue" : "save");

/** Goes on with the set-up, or else shows the tab again with what is stored now. @param {Page} page */
function afterSave({ element, touchpoint, tab, isSetup }) {
  if (!element.isConnected) return;
  const next = isSetup && stepAfter(touchpoint.connector, tab);
  if (next) return leaveForm(tabAddress(touchpoint.id, next, true));
  toast(t("saved"));
  replacePage(tabAddress(touchpoint.id, tab));
}

/** @param {Touchpoint} touchpoint */
async function reportTest(touchpoint) {
  const config = await touchpointConfigOf(touchpoint);
  if (config?.needs_sign_in) return;
  const outcome = await call("entrances/test", { touchpoint: touchpoint.id, subscribe: false });
  const { look, text } = verdictOf(outcome, touchpointErrorTexts(config));
  toast(`${t("saved")}. ${text}`, look !== "good" && ` ${t("test_see_health")}`);
}

/** Changed credentials are tested at once. @param {Page} page */
function afterSettings(page) {
  const { element, touchpoint, isSetup } = page;
  if (!element.isConnected) return;
  const transport = touchpoint.connector?.transport;
  if (transport === "calls") return leaveForm(tabAddress(touchpoint.id, "install", isSetup));
  if (transport !== "provider" || isSetup) return afterSave(page);
  if (!touchpoint.config) return afterSave({ ...page, isSetup: true });
  afterSave(page);
  attempt(() => reportTest(touchpoint));
}

/** @param {Page} page */
function continueButton({ touchpoint, tab }) {
  const next = stepAfter(touchpoint.connector, tab);
  const address = next ? tabAddress(touchpoint.id, next, true) : url("/admin/touchpoints");
  const label = t(next ? "setup_continue" : "setup_finish");
  const goOn = () => navigate(address);
  return h("div", "buttons setup-buttons", button(label, goOn, { look: "primary" }));
}

/** The content of a tab that has no form to save. @param {Page} page @param {Api.Connector} connector */
async function panel({ touchpoint, tab, signal }, connector) {
  // A touchpoint that needs no settings gets its configuration on first use.
  const config =
    touchpoint.config ?? (await call("entrances/save", { touchpoint: touchpoint.id, channel: connector.channel }));
  if (tab === "test") return testMessage(config, connector, signal);
  const content = tab === "health" ? await healthPanel(config, connector, signal) : instructions(config, connector);
  return h("div", "card stack tab-card", content);
}

/** @param {Page} page @param {Api.Connector[]} connectors */
async function showTab(page, connectors) {
  const { element, touchpoint, tab, isSetup, signal } = page;
  const { connector } = touchpoint;
  const verb = saveLabel(page);
  if (tab === "general" || !connector) {
    const { question } = await routingQuestion(touchpoint.settings.channel, connectors, touchpoint);
    showForm(element, { ...question, verb }, { onSaved: () => afterSave(page) });
  } else if (tab === "settings") {
    await showSettings(element, touchpoint, connector, { verb, signal, onSaved: () => afterSettings(page) });
  } else if (tab === "profile") {
    await showProfile(element, touchpoint.id, () => afterSave(page));
  } else {
    element.append(h("div", "stack tab-panel", await panel(page, connector), isSetup && continueButton(page)));
  }
}

/** @param {Page} page */
function liveStatus({ touchpoint, signal }) {
  const element = h("span", "bar", statusTag(touchpoint));
  async function refresh() {
    const health = (await call("entrances/health")).filter((one) => one.touchpoint === touchpoint.id);
    patch(element, statusTag({ ...touchpoint, health }));
  }
  if (element.hasChildNodes()) poll(refresh, STATUS_REFRESH_MS, signal);
  return element;
}

/** @param {Api.TouchpointView | undefined} config */
function signInButton(config) {
  if (!config?.signs_in) return null;
  const [label, leave] = signIn(config);
  return button(t(label), leave, { look: config.needs_sign_in ? "primary" : undefined });
}

/** @param {Page} page */
async function warnOfSilentFlow({ element, touchpoint }) {
  const { flow, carries_audio } = /** @type {Json} */ (touchpoint.config?.settings ?? {});
  if (!flow || !carries_audio) return;
  const { silentStepsNotice } = await import("../../flows/versions/silent-steps.js");
  element.append((await silentStepsNotice(flow)) ?? "");
}

/** @param {Page} page @param {Tab[]} tabs those that can be opened */
function showFrame(page, tabs) {
  const { element, touchpoint, isSetup } = page;
  const { id, name, settings, config, connector } = touchpoint;
  const details = [channel(shortChannel(settings.channel)), liveStatus(page), signInButton(config)];
  showHeading(element, name, listAddress("touchpoints"), details);

  const shown = isSetup ? setupSteps(connector) : tabs;
  const links = shown.map((tab) => ({ tab, href: tabs.includes(tab) ? tabAddress(id, tab, isSetup) : undefined }));
  showTabs(element, tabBar(links, page.tab, connector, isSetup));
}

/**
 * @param {HTMLElement} element @param {{id: string, tab?: string}} wanted the parts of the address
 * @param {Api.Connector[]} connectors @param {AbortSignal} signal
 */
export async function touchpointPage(element, wanted, connectors, signal) {
  const query = new URLSearchParams(location.search);
  const touchpoint = (await loadTouchpoints(connectors)).find(({ id }) => id === wanted.id);
  if (signal.aborted) return;
  if (!touchpoint) return showMissing(element, "touchpoints");
  const chosen = touchpoint.offered.find(({ name }) => name === query.get("connector"));
  if (chosen && !touchpoint.config) touchpoint.connector = chosen;

  const tabs = tabsOf(touchpoint.connector, Boolean(touchpoint.config));
  const tab = tabs.find((one) => one === wanted.tab) ?? "general";
  const isSetup = query.has("setup") && setupSteps(touchpoint.connector).includes(tab);
  inTab.set(IN_SETUP, isSetup ? touchpoint.id : null);
  const page = { element, touchpoint, tab, isSetup, signal };
  showFrame(page, tabs);
  await attempt(() => warnOfSilentFlow(page));
  // If a provider does not answer, the other tabs must stay within reach.
  await showTab(page, connectors).catch((error) =>
    element.append(h("p", { class: "notice", role: "alert" }, explain(error))),
  );
}

/** Where an administrator goes on after signing in at the provider. @param {Touchpoint} touchpoint @param {boolean} succeeded */
export function addressAfterSignIn({ id, connector }, succeeded) {
  const next = succeeded && stepAfter(connector, "settings");
  return next ? tabAddress(id, next, inTab.get(IN_SETUP) === id) : tabAddress(id, "health");
}
