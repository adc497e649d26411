//! The scores of the quality reviews that a sample of a day's completed conversations has had.

use super::random::Random;
use messages::reporting::facts::quality_scores::BASIS_POINTS_MAX;
use reports::history::{Facts, Leg, QualityScore};

const SAMPLED_SHARE: f64 = 0.15;
const PASS_MARK: i64 = 8_000;
const CRITICAL_SHARE: f64 = 0.025;
/// Of the reviews that did not pass.
const APPEALED_SHARE: f64 = 0.3;
/// Of the appeals.
const RESCORED_SHARE: f64 = 0.4;
/// The basis points that a missed question of the example's scorecard costs.
const QUESTION_WEIGHTS: [i64; 6] = [500, 1_000, 1_500, 2_000, 2_000, 3_000];
/// The chance of missing a question, and the higher one where the customer's rating was 3 or less.
const MISS_CHANCE: f64 = 0.07;
const MISS_CHANCE_WHEN_RATED_LOW: f64 = 0.3;

/// Adds them to the day's facts.
pub(super) fn review_sample(facts: &mut Facts, random: &mut Random) {
    for leg in &facts.legs {
        if leg.resolution_ms.is_none() || !random.chance(SAMPLED_SHARE) {
            continue;
        }
        let rating = facts.ratings.iter().find(|rating| rating.conversation == leg.conversation);
        let is_rated_low = rating.is_some_and(|rating| rating.score <= 3);
        let miss_chance = if is_rated_low { MISS_CHANCE_WHEN_RATED_LOW } else { MISS_CHANCE };
        facts.quality_scores.push(review(leg, miss_chance, random));
    }
}

fn review(leg: &Leg, miss_chance: f64, random: &mut Random) -> QualityScore {
    let lost: i64 = QUESTION_WEIGHTS.into_iter().filter(|_| random.chance(miss_chance)).sum();
    let fails_critical = random.chance(CRITICAL_SHARE);
    let first_score = if fails_critical { 0 } else { BASIS_POINTS_MAX - lost };
    let is_appealed = first_score < PASS_MARK && random.chance(APPEALED_SHARE);
    let is_rescored = is_appealed && random.chance(RESCORED_SHARE);
    let basis_points = if is_rescored { PASS_MARK } else { first_score };
    QualityScore {
        conversation: leg.conversation.clone(),
        review: leg.conversation.clone(),
        agent: leg.agent.clone(),
        queue: leg.queue.clone(),
        channel: leg.channel,
        ended_at: leg.ended_at,
        basis_points,
        is_passed: basis_points >= PASS_MARK,
        has_critical_failure: fails_critical && !is_rescored,
        is_appealed,
        is_rescored,
    }
}
