// The administration: one section for each kind of setting.

import { h } from "../lib/dom.js";
import { word } from "../lib/text.js";
import { has } from "../shell/rights.js";
import { audit } from "./audit/page.js";
import { bots } from "./bots/list.js";
import { firstSteps } from "./getting-started.js";
import { failures } from "./health/failed-jobs.js";
import { mayOpen, showNavigation, titleOf } from "./navigation.js";
import { people } from "./people/list.js";
import { queues } from "./queues/list.js";
import { hours } from "./queues/opening-hours.js";
import { templates } from "./reply-templates.js";
import { dailyLimits } from "./settings/daily-limits.js";
import { settings } from "./settings/screen.js";
import { weights } from "./settings/weights.js";
import { touchpoints } from "./touchpoints/list.js";

/** @typedef {(element: HTMLElement, id: string, signal: AbortSignal, part?: string) => unknown} Section its address is /admin/SECTION/ID/PART */

/** In the order in which a new account needs them. @type {Record<string, Record<string, Section>>} */
const GROUPS = {
  centre: { queues, touchpoints, templates, bots, hours, weights },
  organisation: {
    people,
    teams: async (element) => (await import("./organisation/teams.js")).teamsPage(element),
    roles: async (element, id) => (await import("./organisation/roles.js")).rolesPage(element, id),
    statuses: async (element) => (await import("./organisation/statuses.js")).statusesPage(element),
    scorecards: async (element, id) => (await import("./scorecards/list.js")).scorecardsPage(element, id),
    "sign-in": async (element) => (await import("./organisation/sign-in-rule.js")).signInPage(element),
    provisioning: async (element, id, signal) =>
      (await import("./provisioning/page.js")).provisioningPage(element, id, signal),
  },
  calls: {
    prompts: async (element) => (await import("./calls/prompts.js")).promptsPage(element),
    "queue-audio": async (element, id) => (await import("./calls/queue-audio.js")).queueAudioPage(element, id),
    recording: async (element) => (await import("./calls/recording.js")).showRecording(element),
    speech: async (element, id) => (await import("./calls/speech.js")).speechPage(element, id),
  },
  cases: {
    cases: async (element) => (await import("./cases/settings.js")).caseSettings(element),
    sla: async (element, id, signal) => (await import("./cases/sla-list.js")).slaPolicies(element, id, signal),
    fields: async (element, _, signal) => (await import("./cases/fields.js")).customFields(element, signal),
    macros: async (element, id, signal) => (await import("../rules/view.js")).rules(element, id, signal),
  },
  integrations: {
    rules: async (element, id, signal) => (await import("../rules/view.js")).rules(element, id, signal),
    runs: async (element, id, signal) => (await import("../rules/view.js")).runs(element, id, signal),
    connections: async (...address) => (await import("./connections/list.js")).connections(...address),
    import: async (element, kind) => (await import("./imports/screen.js")).imports(element, kind),
    "api-keys": async (element, id) => (await import("./organisation/api-keys.js")).apiKeysPage(element, id),
    "report-keys": async (element, id) => (await import("./reporting-api-keys.js")).reportKeys(element, id),
  },
  general: { settings, "daily-limits": dailyLimits, failures, audit },
};
const SECTIONS = Object.fromEntries(Object.values(GROUPS).flatMap(Object.entries));
/** The addresses of earlier releases. @type {Fields} */
const FORMER = { users: "people", agents: "people" };
const WITH_FIRST_STEPS = ["queues", "people", "touchpoints"];

/** @type {View} */
export async function view(element, [wanted, id, part], signal) {
  const names = Object.keys(SECTIONS).filter(mayOpen);
  const found = names.find((name) => name === (FORMER[wanted] ?? wanted));
  const current = found ?? names[0];
  const heading = h("div", {}, h("h1", {}, titleOf(current)), h("p", "muted", word("about", current, "")));
  // The page of an item may bring its own heading.
  heading.hidden = Boolean(id);
  const skeleton = h("div", "loads");
  const content = h("div", "stack", heading, skeleton);
  element.classList.add("admin");
  element.append(content);
  showNavigation(element, GROUPS, current);
  async function showSection() {
    await SECTIONS[current](content, found ? id : "", signal, part);
    heading.hidden = false;
    skeleton.remove();
  }
  const hasFirstSteps = !id && WITH_FIRST_STEPS.includes(current) && has("routing.manage");
  await Promise.all([showSection(), hasFirstSteps && firstSteps(heading, signal)]);
}
