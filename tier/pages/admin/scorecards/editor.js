// The form of one scorecard.

import { guardLeaving, leaveForm } from "../../components/leave-guard.js";
import { form } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { button, toast } from "../../lib/ui.js";
import { call, url } from "../../shell/session.js";
import { NEW_QUESTION, questionList } from "./question-list.js";

/** @type {Api.Scorecard} */
const NEW_SCORECARD = {
  id: "",
  name: "",
  version: 0,
  revision: 0,
  is_archived: false,
  pass_mark: 80,
  questions: [NEW_QUESTION],
};

/** @returns {Api.ScorecardQuestion[]} */
function exampleQuestions() {
  const [communication, solution] = [t("example_section_communication"), t("example_section_solution")];
  return [
    { section: communication, text: t("example_question_greeting") },
    { section: communication, text: t("example_question_tone"), weight: 20, points_max: 3 },
    { section: solution, text: t("example_question_correct"), weight: 40, points_max: 3 },
    { section: solution, text: t("example_question_next_steps"), weight: 30, allows_not_applicable: true },
    {
      section: solution,
      text: t("example_question_identity"),
      weight: 0,
      is_critical: true,
      allows_not_applicable: true,
    },
  ].map((question) => ({ ...NEW_QUESTION, ...question }));
}

/** A new one may start as the copy that the address names. @param {string} id @returns {Promise<Api.Scorecard>} */
async function startingPoint(id) {
  const wanted = id === "new" ? new URLSearchParams(location.search).get("copy") : id;
  if (!wanted) return NEW_SCORECARD;
  const found = (await call("quality/scorecards")).find((scorecard) => scorecard.id === wanted);
  if (!found) throw new Error(t("scorecard_gone"));
  if (id !== "new") return found;
  const { name, pass_mark, questions } = found;
  return { ...NEW_SCORECARD, name: t("scorecard_copy_name", { name }), pass_mark, questions };
}

/** @param {HTMLElement} element @param {string} id `new` for a new one */
export async function scorecardEditor(element, id) {
  const scorecard = await startingPoint(id);
  const general = fields(
    [
      field("name", { required: true }),
      field("scorecard_pass_mark_percent", { name: "pass_mark", type: "number", min: 0, max: 100, required: true }),
    ],
    scorecard,
  );
  const questions = questionList(scorecard.questions);
  const read = () => ({ ...general.read(), questions: questions.read() });
  const saved = JSON.stringify(read());
  const leave = () => leaveForm(url("/admin/scorecards"));

  async function action() {
    await call("quality/scorecards/save", { scorecard: read() });
    toast(t("saved"));
    leave();
  }

  const example = button(t("scorecard_example"), () => {
    questions.add(exampleQuestions());
    example.remove();
  });
  const page = form({ action }, button(t("cancel"), leave));
  page.classList.add("settings", "scorecard-editor");
  page.prepend(
    general.element,
    h("div", "bar", h("h2", "grow", t("scorecard_questions")), scorecard === NEW_SCORECARD && example),
    h("p", "muted", t("scorecard_questions_hint"), " ", scorecard.id && t("scorecard_version_hint")),
    questions.element,
  );
  element.append(page);
  guardLeaving(page, () => JSON.stringify(read()) !== saved);
}
