//! Offers to agents, and their outcomes.

use super::changes::{self, Fact};
use super::legs::current_part;
use crate::base::limits::NAME_MAX;
use crate::conversations::conversation::Conversation;
use crate::{Result, Tx, Write};

/// An offer that rings.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs)]
pub struct Offer {
    /// The cluster's id.
    pub id: String,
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
    let queue = offer.queue.as_deref().unwrap_or_default();
    let is_owned = !conversation.owner.is_empty();
    let row = values![
        conversation = conversation.id,
        id = offer.id,
        domain = conversation.domain,
        queue,
        agent = offer.agent,
        is_from_colleague = is_owned,
        offered_at = at
    ]
    .computed("part", &current_part("$conversation"));
    Write::insert("offer", row).on_conflict_ignore().run(tx).await?;
    changes::note(tx, &conversation.domain, Fact::Offer, at..=at).await
}

/// Ends an offer, with the desk's or the cluster's reason.
pub async fn end(tx: &Tx, domain: &str, id: &str, outcome: Outcome, reason: &str, at: i64) -> Result {
    let changes = values![outcome, reason = format!("{reason:.NAME_MAX$}"), ended_at = at];
    let update = Write::update("offer", values![domain, id], changes)
        .only_if("ended_at IS NULL")
        .returning("offered_at");
    for offered_at in update.all(tx).await? {
        changes::note(tx, domain, Fact::Offer, offered_at..=offered_at).await?;
    }
    Ok(())
}

pub(super) async fn mark_all_unknown(tx: &Tx, domain: &str, at: i64) -> Result {
    let sql = "UPDATE offer SET outcome = $2, ended_at = $3 WHERE domain = $1 AND ended_at IS NULL";
    tx.run(sql, args![domain, Outcome::Unknown, at]).await
}
