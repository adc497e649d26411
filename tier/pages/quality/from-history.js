// Starts a review or a calibration of one conversation that the user reads in History.

import "./assets.js";
import { searchable } from "../components/searchable-choices.js";
import { ask } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { t } from "../lib/text.js";
import { toast } from "../lib/ui.js";
import { named } from "../shell/labels.js";
import { call, navigate, url } from "../shell/session.js";
import { reviewerField, scorecardField, sortedChoices } from "./labels.js";

/** The server's limit. */
const CALIBRATION_REVIEWERS_MAX = 20;

/** The choice among a conversation's agents. @param {string} conversation */
async function agentField(conversation) {
  const agents = await call("quality/agents", { conversation });
  if (!agents.length) throw new Error(t("review_no_agent"));
  return field("agent", { type: "select", choices: named(agents) });
}

/** @param {string} conversation */
export async function addReview(conversation) {
  const [{ rows }, ...fields] = await Promise.all([
    call("quality/reviews", { filter: { list: "all", conversation } }),
    agentField(conversation),
    scorecardField(),
    reviewerField(),
  ]);
  const open = (/** @type {string} */ id) => navigate(url(`/quality/all/${id}`));
  const unreviewed = fields[0].choices?.filter(([agent]) => !rows.some((review) => review.agent === agent));
  if (rows.length && !unreviewed?.length) return open(rows[0].id);
  fields[0].choices = unreviewed;

  /** @param {Json} values */
  async function action({ agent, scorecard, reviewer }) {
    const { id } = await call("quality/reviews/add", { conversation, agent, scorecard, reviewer });
    if (reviewer) toast(h("a", { href: url(`/quality/all/${id}`) }, t("review_assigned")));
    else open(id);
  }
  await ask(t("review_conversation"), { fields, verb: t("create"), action });
}

/** @param {string} conversation */
export async function addCalibration(conversation) {
  const [reviewers, ...fields] = await Promise.all([
    call("quality/reviewers"),
    agentField(conversation),
    scorecardField(),
  ]);
  const choices = sortedChoices(reviewers);
  const several = field("reviewers", { type: "several", choices, max: CALIBRATION_REVIEWERS_MAX });

  /** @param {Json} values */
  async function action({ agent, scorecard, reviewers }) {
    const { id } = await call("quality/calibrations/create", { conversation, agent, scorecard, reviewers });
    navigate(url(`/quality/calibrations/${id}`));
  }
  await ask(t("calibration_new"), {
    text: t("calibration_new_text"),
    fields: [...fields, searchable(several)],
    verb: t("create"),
    action,
  });
}
