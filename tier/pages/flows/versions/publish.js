// Publishes a draft, or lists the problems that prevent it.

import { patientCall } from "../../admin/calls/requests.js";
import { ask, dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { toast } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { languageName } from "../languages/names.js";
import { progressText } from "../languages/switcher.js";
import { countUntranslated, languagesOf } from "../languages/translations.js";
import { lead, problemText } from "../problems.js";
import { mismatchText } from "../testing/cases.js";
import { t } from "../texts.js";
import { silentSteps } from "./silent-steps.js";

/**
 * The problems and the failed cases, each leading to its place in the draft.
 * @param {FlowEditor} editor @param {Api.FlowReview} review @param {string} text
 */
export function showRefusal(editor, { problems, tests }, text) {
  /** @param {() => void} action */
  const leaving = (action) => () => {
    for (const open of document.querySelectorAll("dialog")) open.close();
    action();
  };
  const faults = problems.map((problem) =>
    lead(
      problem.step || t("flow"),
      problemText(problem, editor.draft.flow),
      leaving(() => (problem.step ? editor.open(problem.step, { takesFocus: true }) : editor.show("flow"))),
    ),
  );
  const failures = tests.cases
    .filter(({ mismatches }) => mismatches.length)
    .map(({ name, mismatches }) =>
      lead(
        t("failed_case", { name }),
        mismatches.map(mismatchText).join(" "),
        leaving(() => editor.show("saved_tests")),
      ),
    );
  dialog(t("not_published"), h("div", "leads", h("p", {}, text), faults, failures));
  [...faults, ...failures][0]?.focus();
}

/** @param {FlowEditor} editor */
export async function publish(editor) {
  const { draft } = editor;
  await editor.save();
  const review = await call("flows/check", { flow: draft.flow });
  const { cases, untested } = review.tests;
  if (review.problems.length || cases.some(({ mismatches }) => mismatches.length))
    return showRefusal(editor, review, t("refused_text"));
  /** @type {Api.Calls["flows/publish"]["answer"] | undefined} */
  let answer;
  const warnings = new Set(review.opt_out_labels.map((one) => t("opt_out_label", one)));
  const silent = silentSteps(review);
  if (silent.length) warnings.add(t("silent_steps", { steps: silent.join(", ") }));
  const { steps } = draft.flow;
  const incomplete = languagesOf(steps).filter((code) => countUntranslated(steps, code));
  const asked = ask(t("publish"), {
    text: [
      ...warnings,
      ...incomplete.map((code) => `${languageName(code)}: ${progressText(steps, code)}.`),
      t("publish_text", { count: cases.length, untested: t("untested", { count: untested.length }) }),
    ].join(" "),
    verb: t("publish"),
    async action() {
      answer = await patientCall("flows/publish", { id: draft.id, revision: draft.revision });
    },
  });
  /** @type {HTMLElement | null} */ (document.querySelector("dialog[open] .primary"))?.focus();
  await asked;
  if (!answer) return;
  if (answer.number === null) return showRefusal(editor, answer.review, t("refused_text"));
  await editor.reload();
  toast(t("is_published", answer), answer.number === 1 && ` ${t("published_unused")}`);
}
