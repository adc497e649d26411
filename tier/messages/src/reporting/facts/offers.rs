//! Offers to agents, and their outcomes.

use super::changes::{self, Fact};
use crate::base::limits::NAME_MAX;
use crate::conversations::conversation::{self, Conversation};
use crate::thread_cache::access as thread_cache;
use crate::thread_cache::state::ConversationState;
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
    let part = thread_cache::read_conversation(tx, &conversation.id, ConversationState::current_part).await?;
    let is_owned = !conversation.owner.is_empty();
    let row = values![
        conversation = conversation.id,
        id = offer.id,
        domain = conversation.domain,
        queue,
        agent = offer.agent,
        is_from_colleague = is_owned,
        offered_at = at,
        part
    ];
    changes::note(tx, &conversation.domain, Fact::Offer, at..=at);
    Write::insert("offer", row).on_conflict_ignore().within("id").run(tx).await
}

/// The end of an offer, as the cluster reports it.
#[derive(Debug, Clone, Copy)]
pub struct End<'a> {
    /// The offer's id.
    pub id: &'a str,
    /// The cluster's id of its conversation.
    pub routing: &'a str,
    /// How it ended.
    pub outcome: Outcome,
    /// The desk's or the cluster's reason.
    pub reason: &'a str,
}

/// Ends an offer.
pub async fn end(tx: &Tx, domain: &str, End { id, routing, outcome, reason }: End<'_>, at: i64) -> Result {
    let changes = values![outcome, reason = format!("{reason:.NAME_MAX$}"), ended_at = at];
    let update = Write::update("offer", values![id, domain], changes).only_if("ended_at IS NULL");
    if let Some((_, conversation)) = conversation::lock_routed(tx, routing).await? {
        changes::note_all_of(tx, &[Fact::Offer], &conversation.id);
        return update.run(tx).await;
    }
    // Its conversation has ended, or has moved to another domain.
    for offered_at in update.returning("offered_at").all(tx).await? {
        changes::note(tx, domain, Fact::Offer, offered_at..=offered_at);
    }
    Ok(())
}

pub(super) async fn mark_all_unknown(tx: &Tx, domain: &str, at: i64) -> Result {
    let sql = "UPDATE offer SET outcome = $2, ended_at = $3 WHERE domain = $1 AND ended_at IS NULL";
    tx.run(sql, args![domain, Outcome::Unknown, at]).await
}
