// The administration: one section for each kind of setting.

import { h } from "../lib/dom.js";
import { addTexts, word } from "../lib/text.js";
import { audit } from "./audit.js";
import { bots } from "./bots/bots.js";
import { firstSteps } from "./first-steps.js";
import { failures } from "./health/failures.js";
import { navigation, titleOf } from "./navigation.js";
import { people } from "./people/people.js";
import { hours } from "./queues/hours.js";
import { queues } from "./queues/queues.js";
import { dailyLimits } from "./settings/daily-limits.js";
import { settings, weights } from "./settings/domain.js";
import { templates } from "./templates.js";
import { touchpoints } from "./touchpoints/touchpoints.js";

await addTexts("daily-limits", "report-keys", "sip");

/** @typedef {(element: HTMLElement, id: string, signal: AbortSignal) => unknown} Section the id is the rest of the address */

/** In the order in which a new account needs them. @type {Record<string, Record<string, Section>>} */
const GROUPS = {
  centre: { queues, people, touchpoints, templates, bots, hours, weights },
  integrations: {
    rules: async (element, id, signal) => (await import("../rules/view.js")).rules(element, id, signal),
    runs: async (element, id, signal) => (await import("../rules/view.js")).runs(element, id, signal),
    connections: async (element, _, signal) =>
      (await import("./connections/connections.js")).connections(element, signal),
    import: async (element, kind) => (await import("./imports/import.js")).imports(element, kind),
    "report-keys": async (element) => (await import("./report-keys.js")).reportKeys(element),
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
