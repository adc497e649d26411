// The administration: one section for each kind of setting.

import { h } from "../lib/dom.js";
import { t, word } from "../lib/text.js";
import { url } from "../shell/session.js";
import { agents } from "./agents.js";
import { audit } from "./audit.js";
import { bots } from "./bots.js";
import { settings, weights } from "./domain.js";
import { failures } from "./failures.js";
import { hours } from "./hours.js";
import { queues } from "./queues.js";
import { templates } from "./templates.js";
import { touchpoints } from "./touchpoints.js";
import { users } from "./users.js";

/** In the order in which a new account needs them. */
const SECTIONS = { queues, agents, users, touchpoints, templates, bots, hours, weights, settings, failures, audit };

/** @type {View} */
export function view(element, [wanted, id]) {
  const names = /** @type {(keyof typeof SECTIONS)[]} */ (Object.keys(SECTIONS));
  const current = names.find((name) => name === wanted) ?? names[0];
  const links = names.map((name) =>
    h("a", { href: url(`/admin/${name}`), "aria-current": name === current ? "page" : null }, t(name)),
  );
  const content = h("div", "stack", h("div", {}, h("h1", {}, t(current)), h("p", "muted", word("about", current))));
  element.classList.add("admin");
  element.append(h("nav", { "aria-label": t("admin") }, links), content);
  return current === "bots" ? bots(content, id) : SECTIONS[current](content);
}
