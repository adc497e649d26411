//! Offers to agents, and their outcomes.

use super::changes::{self, Fact};
use super::legs::PRESENT_PART;
use crate::base::limits::NAME_MAX;
use crate::conversations::conversation::Conversation;
use crate::{Result, Tx};

/// An offer that rings.
#[derive(Debug, Clone, Default)]
pub struct Offer {
    /// The cluster's id.
    pub id: String,
    /// The agent.
    pub agent: String,
    /// The queue; none for dedicated work and for a colleague's offer.
    pub queue: Option<String>,
}

words! {
    /// The end of an offer.
    pub enum Outcome {
        /// The event of its end was lost.
        Unknown = "unknown",
        Accepted = "accepted",
        Declined = "declined",
        /// Its time ran out.
        Missed = "missed",
        /// The cluster took it back, as when the customer left.
        Withdrawn = "withdrawn",
        /// It was accepted, and the call did not reach the agent.
        NotConnected = "not_connected",
    }
}

pub(crate) async fn begin(tx: &Tx, conversation: &Conversation, offer: &Offer, at: i64) -> Result {
    let sql = format!(
        "INSERT INTO offer (conversation, id, part, domain, queue, agent, is_from_colleague, offered_at)
        VALUES ($1, $2, {PRESENT_PART}, $3, $4, $5, $6, $7) ON CONFLICT DO NOTHING"
    );
    let queue = offer.queue.as_deref().unwrap_or_default();
    let is_owned = !conversation.owner.is_empty();
    tx.run(&sql, args![conversation.id, offer.id, conversation.domain, queue, offer.agent, is_owned, at])
        .await?;
    changes::note(tx, &conversation.domain, Fact::Offer, at..=at).await
}

/// Ends an offer, with the desk's or the cluster's reason.
pub async fn end(tx: &Tx, domain: &str, id: &str, outcome: Outcome, reason: &str, at: i64) -> Result {
    let sql = "UPDATE offer SET outcome = $3, reason = $4, ended_at = $5
        WHERE domain = $1 AND id = $2 AND ended_at IS NULL RETURNING offered_at";
    for offered_at in tx.all(sql, args![domain, id, outcome, format!("{reason:.NAME_MAX$}"), at]).await? {
        changes::note(tx, domain, Fact::Offer, offered_at..=offered_at).await?;
    }
    Ok(())
}

pub(super) async fn lose_all(tx: &Tx, domain: &str, at: i64) -> Result {
    let sql = "UPDATE offer SET outcome = $2, ended_at = $3 WHERE domain = $1 AND ended_at IS NULL";
    tx.run(sql, args![domain, Outcome::Unknown, at]).await
}
