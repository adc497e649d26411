// The steps of a flow that callers would not hear, on a line that carries audio.

import { h } from "../../lib/dom.js";
import { hasAny } from "../../shell/rights.js";
import { call, url } from "../../shell/session.js";
import { t } from "../texts.js";

/** @type {Api.FlowOnCall[]} */
const SILENT = ["lacks_audio", "has_placeholder", "needs_words"];

/** Their names. @param {Api.FlowReview} review */
export const silentSteps = ({ notes }) =>
  notes.filter(({ on_call }) => SILENT.includes(on_call)).map(({ step }) => step);

/** A warning for the page of a line, because a flow may have been published before it had one. @param {string} id */
export async function silentStepsNotice(id) {
  if (!hasAny("flows.manage")) return null;
  const { versions } = await call("flows/get", { id });
  const published = versions.find(({ is_published }) => is_published);
  if (!published) return null;
  const flow = await call("flows/version", { id, number: published.number });
  const steps = silentSteps(await call("flows/check", { flow }));
  if (steps.length === 0) return null;
  const link = h("a", { href: url(`/flows/${id}`) }, t("open_silent_flow"));
  return h("p", { class: "notice", role: "status" }, t("silent_steps", { steps: steps.join(", ") }), " ", link);
}
