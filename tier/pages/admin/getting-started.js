// The checklist that leads from an empty workspace to its first conversation.

import { h, patch } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { coalesce } from "../lib/net.js";
import { t, word } from "../lib/text.js";
import { attempt } from "../lib/ui.js";
import { call, on, unlessTemporary } from "../shell/session.js";
import { sectionLink } from "./navigation.js";

/** @type {{name: keyof Api.FirstSteps, section: string}[]} */
const STEPS = [
  { name: "queue", section: "queues" },
  { name: "people", section: "people" },
  { name: "touchpoint", section: "touchpoints" },
  { name: "conversation", section: "touchpoints" },
];

/** Shows the steps below a heading, while one is left. @param {HTMLElement} heading @param {AbortSignal} signal */
export async function firstSteps(heading, signal) {
  const card = h("section", { class: "card first-steps", "aria-label": t("first_steps") });
  const finished = new AbortController();

  async function show() {
    const done = await call("first-steps");
    const next = STEPS.find(({ name }) => !done[name]);
    if (!next || done.conversation) {
      finished.abort();
      return card.remove();
    }
    const items = STEPS.map(({ name, section }, at) =>
      h(
        "li",
        { class: done[name] ? "done" : null, "aria-current": name === next.name ? "step" : null },
        h("span", "mark", done[name] ? [icon("check"), h("span", "unseen", t("step_done"))] : at + 1),
        name === next.name ? sectionLink(section, word("step", name)) : word("step", name),
      ),
    );
    patch(card, h("ol", {}, items), h("p", "muted", word("step_hint", next.name)));
    if (!card.isConnected) heading.after(card);
  }

  await show();
  const refresh = coalesce(() => show().catch(unlessTemporary));
  on(["directory", "ping"], () => attempt(refresh), AbortSignal.any([signal, finished.signal]));
}
