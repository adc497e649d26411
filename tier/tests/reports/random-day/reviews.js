// Quality reviews of the day's ended conversations, with appeals, deletions and a draft.

const YES_OR_NO = { points_max: 1 };
const SCORECARD = {
  name: "Service",
  pass_mark: 70,
  questions: [
    { text: "Solved the request", weight: 60, points_max: 4 },
    { text: "Was polite", weight: 40, ...YES_OR_NO },
    { text: "Protected the data", weight: 0, is_critical: true, ...YES_OR_NO },
  ],
};

/** They take turns, so that the day has each of them. */
const COURSES = ["critical", "submitted", "acknowledged", "appealed", "upheld", "rescored", "deleted", "draft"];
const REVIEWS = 2 * COURSES.length;

const answersOf = (points) => points.map((given) => ({ points: given }));

function resultOf([solved, polite, safe]) {
  const percent = safe ? 15 * solved + 40 * polite : 0;
  return { percent, isPassed: percent >= SCORECARD.pass_mark, hasCriticalFailure: !safe };
}

/** Takes a review through its course. Returns what reports should count of it, if anything. */
async function review(centre, id, desk, course, random) {
  const points = [random.pick([0, 1, 2, 3]), random.pick([0, 1]), course === "critical" ? 0 : 1];
  let detail = await centre.call("quality/reviews/get", { id });
  async function step(person, name, input) {
    detail = await person.call(`quality/reviews/${name}`, { id, revision: detail.review.revision, ...input });
  }

  await step(centre, course === "draft" ? "save" : "submit", { answers: answersOf(points) });
  if (course === "acknowledged") await step(desk, "acknowledge");
  if (course === "deleted") await centre.call("quality/reviews/delete", { id });
  if (course === "deleted" || course === "draft") return [];

  const isAppealed = ["appealed", "upheld", "rescored"].includes(course);
  const isRescored = course === "rescored";
  const finalPoints = isRescored ? [4, 1, 1] : points;
  if (isAppealed) await step(desk, "appeal", { reason: "Please look again" });
  if (course === "upheld") await step(centre, "decide", { answers: null, note: "It stands" });
  if (isRescored) await step(centre, "decide", { answers: answersOf(finalPoints), note: "You are right" });
  return [{ agent: desk.agent, ...resultOf(finalPoints), isAppealed, isRescored }];
}

/** Gives some visits their `reviews`. */
export async function reviewSome(centre, visits, random) {
  const scorecard = (await centre.call("quality/scorecards/save", { scorecard: SCORECARD })).id;
  const ended = visits.filter((visit) => visit.view.summary.ended_at && !visit.isErased);
  const pairs = ended.flatMap((visit) => {
    const agents = new Set(visit.events("assigned").map(({ agent }) => agent));
    return [...agents].map((agent) => ({ visit, agent }));
  });
  for (const [turn, { visit, agent }] of random.shuffled(pairs).slice(0, REVIEWS).entries()) {
    const { id } = await centre.call("quality/reviews/add", { conversation: visit.id, agent, scorecard });
    const counted = await review(centre, id, centre.desks.get(agent), COURSES[turn % COURSES.length], random);
    visit.reviews = [...(visit.reviews ?? []), ...counted];
  }
}
