// A conversation's run on its contact card: the answers for the agent, and its path.

import { h } from "../lib/dom.js";
import { facts } from "../lib/ui.js";
import { call } from "../shell/session.js";
import { outcomeText, t, word } from "./texts.js";

/** It holds for every conversation of this window. */
let isPathShown = false;

/** The event `toggle` would come too late: the card may be drawn again before it, and close the path. */
function togglePath() {
  isPathShown = !isPathShown;
}

/** @param {Api.FlowPlace} place */
const placeText = ({ flow, step }) => (flow ? `${flow} › ${step}` : step);

/** @param {Api.FlowPassage} passage */
const passageItem = (passage) =>
  h(
    "li",
    {},
    placeText(passage),
    passage.exit && passage.exit !== "next" && h("span", "muted", ` → ${word("exit", passage.exit)}`),
    passage.cause && h("div", {}, h("small", "bad", passage.cause)),
  );

/** @param {Api.FlowValue | undefined} value */
const valueText = (value = "") => (typeof value === "boolean" ? t(value ? "yes" : "no") : String(value));

/** Reads a run, and returns the function that draws its section. @param {string} id the conversation */
export async function loadRun(id) {
  const { flow, version, variables, path, place, outcome } = await call("conversations/run", { id });
  return () =>
    h(
      "section",
      { key: "run" },
      h("h3", {}, t("flow")),
      facts(Object.entries(variables).map(([name, value]) => [name, valueText(value)])),
      h("small", {}, `${flow} · ${t("version_number", { number: version })}`),
      h("p", {}, outcome ? outcomeText(outcome) : t("run_is_at", { step: placeText(place) || t("start") })),
      path.length > 0 &&
        h(
          "details",
          { open: isPathShown },
          h("summary", { onclick: togglePath }, t("run_path")),
          h("ol", "steps", path.map(passageItem)),
        ),
    );
}
