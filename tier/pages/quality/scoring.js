// The running score of a review. It follows the server's formula, whose result is the one that is stored.

/** Every scale's highest mark divides this, so that the sums are whole numbers and round as the server's do. */
const COMMON_SCALE = 2520;

/** @param {Api.ReviewAnswer} answer */
export const isAnswered = ({ points, is_not_applicable }) => is_not_applicable || points !== null;

/**
 * The result of the questions that are answered so far. Without any that count, there is no score.
 * @param {Pick<Api.Scorecard, "questions" | "pass_mark">} scorecard @param {Api.ReviewAnswer[]} answers
 * @returns {Pick<Api.ReviewRow, "score" | "is_passed" | "has_critical_failure">}
 */
export function resultOf({ questions, pass_mark }, answers) {
  let earned = 0;
  let possible = 0;
  for (const [at, { weight, points_max, is_critical }] of questions.entries()) {
    const { points, is_not_applicable } = answers[at];
    if (is_not_applicable || points === null) continue;
    if (is_critical && points === 0) return { score: 0, is_passed: false, has_critical_failure: true };
    earned += weight * points * (COMMON_SCALE / points_max);
    possible += weight * COMMON_SCALE;
  }
  if (possible === 0) return { score: null, is_passed: false, has_critical_failure: false };
  const score = Math.floor((200 * earned + possible) / (2 * possible));
  return { score, is_passed: score >= pass_mark, has_critical_failure: false };
}
