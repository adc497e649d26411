// The administration: one section for each kind of setting.

import { h } from "../lib/dom.js";
import { word } from "../lib/text.js";
import { audit } from "./audit-log.js";
import { bots } from "./bots/list.js";
import { firstSteps } from "./getting-started.js";
import { failures } from "./health/failed-jobs.js";
import { navigation, titleOf } from "./navigation.js";
import { people } from "./people/list.js";
import { queues } from "./queues/list.js";
import { hours } from "./queues/opening-hours.js";
import { templates } from "./reply-templates.js";
import { dailyLimits } from "./settings/daily-limits.js";
import { settings } from "./settings/screen.js";
import { weights } from "./settings/weights.js";
import { touchpoints } from "./touchpoints/list.js";

/** @typedef {(element: HTMLElement, id: string, signal: AbortSignal) => unknown} Section the id is the rest of the address */

/** In the order in which a new account needs them. @type {Record<string, Record<string, Section>>} */
const GROUPS = {
  centre: { queues, people, touchpoints, templates, bots, hours, weights },
  cases: {
    cases: async (element) => (await import("./cases/settings.js")).caseSettings(element),
    sla: async (element, id, signal) => (await import("./cases/sla-list.js")).slaPolicies(element, id, signal),
    fields: async (element, _, signal) => (await import("./cases/fields.js")).customFields(element, signal),
    macros: async (element, id, signal) => (await import("../rules/view.js")).rules(element, id, signal),
  },
  integrations: {
    rules: async (element, id, signal) => (await import("../rules/view.js")).rules(element, id, signal),
    runs: async (element, id, signal) => (await import("../rules/view.js")).runs(element, id, signal),
    connections: async (element, _, signal) => (await import("./connections/list.js")).connections(element, signal),
    import: async (element, kind) => (await import("./imports/screen.js")).imports(element, kind),
    "report-keys": async (element) => (await import("./reporting-api-keys.js")).reportKeys(element),
  },
  general: { settings, "daily-limits": dailyLimits, failures, audit },
};
const SECTIONS = Object.fromEntries(Object.values(GROUPS).flatMap(Object.entries));
/** The addresses of earlier releases. @type {Fields} */
const FORMER = { users: "people", agents: "people" };
const WITH_FIRST_STEPS = ["queues", "people", "touchpoints"];

/** @type {View} */
export async function view(element, [wanted, id], signal) {
  const names = Object.keys(SECTIONS);
  const current = names.find((name) => name === (FORMER[wanted] ?? wanted)) ?? names[0];
  const heading = h("div", {}, h("h1", {}, titleOf(current)), h("p", "muted", word("about", current, "")));
  const content = h("div", "stack", heading);
  element.classList.add("admin");
  element.append(navigation(GROUPS, current), content);
  const shown = SECTIONS[current](content, id, signal);
  await Promise.all([shown, WITH_FIRST_STEPS.includes(current) && firstSteps(heading, signal)]);
}
