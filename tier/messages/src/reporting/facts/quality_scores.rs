//! A row for each submitted quality review, with its current score and none of its text.

use super::changes::{self, Fact};
use crate::{ConversationId, Db, Result, Tx, Write};

/// The basis points of a perfect score.
pub const BASIS_POINTS_MAX: i64 = 10_000;

/// The columns that an appeal or its decision can change.
const CHANGING: [&str; 5] =
    ["basis_points", "is_passed", "has_critical_failure", "is_appealed", "is_rescored"];

/// What reports know of a review.
#[derive(Debug, Clone, Copy)]
pub struct QualityScore<'a> {
    /// The review's ID.
    pub review: &'a str,
    /// The domain of the conversation.
    pub domain: &'a str,
    /// The conversation that was reviewed.
    pub conversation: &'a ConversationId,
    /// The ID of the agent who was reviewed.
    pub agent: &'a str,
    /// The ID of the queue; optional.
    pub queue: &'a str,
    /// The channel's word.
    pub channel: &'a str,
    /// When the conversation ended. The review counts at this time.
    pub ended_at: i64,
    /// The score, from 0 to [`BASIS_POINTS_MAX`].
    pub basis_points: i64,
    /// Whether the score reaches the scorecard's pass mark.
    pub is_passed: bool,
    /// Whether a critical question was failed.
    pub has_critical_failure: bool,
    /// It stays true after the appeal is decided.
    pub is_appealed: bool,
    /// Whether an appeal has replaced the first score.
    pub is_rescored: bool,
}

/// Records a review's score, or replaces the one that it had.
pub async fn set(tx: &Tx, score: &QualityScore<'_>) -> Result {
    let QualityScore { review, domain, conversation, agent, queue, channel, ended_at, .. } = *score;
    let row = values![
        conversation,
        review,
        domain,
        agent,
        queue,
        channel,
        ended_at,
        basis_points = score.basis_points,
        is_passed = score.is_passed,
        has_critical_failure = score.has_critical_failure,
        is_appealed = score.is_appealed,
        is_rescored = score.is_rescored
    ];
    Write::insert("quality_score", row).on_conflict_update("conversation, review", &CHANGING).run(tx).await?;
    changes::note_all_of(tx, &[Fact::QualityScore], conversation);
    Ok(())
}

/// Takes a review's score out of the reports, if it has one.
pub async fn remove(tx: &Tx, conversation: &ConversationId, review: &str) -> Result {
    let delete = Write::delete("quality_score", values![conversation, review]).returning("domain, ended_at");
    if let Some((domain, ended_at)) = delete.one::<(String, i64)>(tx).await? {
        changes::note(tx, &domain, Fact::QualityScore, ended_at..=ended_at);
    }
    Ok(())
}

/// Whether a domain has any score.
pub async fn exist_in(db: &Db, domain: &str) -> Result<bool> {
    db.any("SELECT 1 FROM quality_score WHERE domain = $1 LIMIT 1", args![domain]).await
}
