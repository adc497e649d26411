//! Legs: one wait and the work of one agent. A transfer begins the next.

use super::closures;
use crate::conversations::Conversation;
use crate::{ConversationId, Result, Tx};

words! {
    /// The cause of a leg's end while its conversation goes on. The last leg has the conversation's ending instead.
    pub enum Cause {
        Transferred = "transferred",
        /// A queue's rule moved it.
        Overflow = "overflow",
        /// Its agent's desk stayed away beyond the grace time.
        DeskLost = "desk_lost",
        /// Its agent signed out, or was deleted.
        AgentGone = "agent_gone",
    }
}

/// The leg that a conversation `$1` is in, or about to begin.
pub(super) const PRESENT_PART: &str =
    "(SELECT COUNT(*) + 1 FROM leg WHERE conversation = $1 AND ended_at IS NOT NULL)";
const IS_OPEN: &str = "conversation = $1 AND ended_at IS NULL";

/// Begins a leg unless one is open. True if it began one.
pub(crate) async fn begin(tx: &Tx, conversation: &Conversation, queue: &str, at: i64) -> Result<bool> {
    let Conversation { id, domain, channel, touchpoint, origin, priority, .. } = conversation;
    let sql = format!(
        "INSERT INTO leg (conversation, part, domain, queue, waiting_at, channel, touchpoint, origin, priority,
            target_ms, target_percent, short_abandon_ms)
        SELECT $1, {PRESENT_PART}, $2, $3, $4, $5, $6, $7, $8, target_ms, target_percent, short_abandon_ms
        FROM (SELECT 1) once LEFT JOIN resource ON resource.id = $3
        WHERE NOT EXISTS (SELECT 1 FROM leg WHERE {IS_OPEN}) RETURNING part"
    );
    tx.any(&sql, args![id, domain, queue, at, channel, touchpoint, origin, priority]).await
}

/// A leg that waited in several queues counts in the one that offers it, with that queue's target.
pub(crate) async fn offer(tx: &Tx, conversation: &Conversation, at: i64) -> Result {
    let Conversation { id, queue, .. } = conversation;
    let sql = format!("UPDATE leg SET offered_at = COALESCE(offered_at, $2) WHERE {IS_OPEN} RETURNING queue");
    if tx.one::<String>(&sql, args![id, at]).await?.is_none_or(|former| former == *queue) {
        return Ok(());
    }
    let sql = format!(
        "UPDATE leg SET queue = $2, (target_ms, target_percent, short_abandon_ms) =
            (SELECT target_ms, target_percent, short_abandon_ms FROM resource WHERE id = $2)
        WHERE {IS_OPEN}"
    );
    tx.run(&sql, args![id, queue]).await
}

pub(crate) async fn answer(tx: &Tx, conversation: &ConversationId, agent: &str, at: i64) -> Result {
    let sql = format!("UPDATE leg SET agent = $2, answered_at = $3 WHERE {IS_OPEN}");
    tx.run(&sql, args![conversation, agent, at]).await
}

/// Notes the end of the contact with the customer. The rest of the leg is wrap-up.
pub(crate) async fn end_contact(tx: &Tx, conversation: &ConversationId, at: i64) -> Result {
    let sql = format!("UPDATE leg SET contact_ended_at = COALESCE(contact_ended_at, $2) WHERE {IS_OPEN}");
    tx.run(&sql, args![conversation, at]).await
}

record! {
    pub struct Ended {
        part: i64,
        queue: String,
        waiting_at: i64,
        answered_at: Option<i64>,
        first_reply_at: Option<i64>,
    }
}

/// Ends the open leg, if there is one, and sums up its messages and its business time.
pub(crate) async fn end(
    tx: &Tx,
    conversation: &ConversationId,
    outcome: &str,
    disposition: &str,
    at: i64,
) -> Result {
    let sql = format!(
        "UPDATE leg SET outcome = $2, disposition = $3, ended_at = $4,
            contact_ended_at = COALESCE(contact_ended_at, $4),
            (first_reply_at, agent_messages, customer_messages) = (
                SELECT MIN(sent_at) FILTER (WHERE author = 'agent'),
                    COUNT(*) FILTER (WHERE author = 'agent'), COUNT(*) FILTER (WHERE author = 'customer')
                FROM traffic WHERE traffic.conversation = $1 AND traffic.part = leg.part AND is_earlier = 0)
        WHERE {IS_OPEN} RETURNING part, queue, waiting_at, answered_at, first_reply_at"
    );
    let Some(leg) = tx.one::<Ended>(&sql, args![conversation, outcome, disposition, at]).await? else {
        return Ok(());
    };
    let hours = closures::since(tx, &leg.queue, leg.waiting_at).await?;
    let wait_ms = leg.answered_at.map(|answered_at| hours.open_ms(answered_at));
    let reply_ms = leg.first_reply_at.map(|replied_at| hours.open_ms(replied_at));
    let sql = "UPDATE leg SET business_wait_ms = $3, business_reply_ms = $4, business_ms = $5
        WHERE conversation = $1 AND part = $2";
    tx.run(sql, args![conversation, leg.part, wait_ms, reply_ms, hours.open_ms(at)]).await
}

/// Gives the leg that has just ended its true cause, which the cluster names with the next wait.
pub(crate) async fn explain(tx: &Tx, conversation: &ConversationId, cause: Cause) -> Result {
    let sql = format!("UPDATE leg SET outcome = $2 WHERE conversation = $1 AND part = {PRESENT_PART} - 1");
    tx.run(&sql, args![conversation, cause]).await
}

pub(crate) async fn mark_gap(tx: &Tx, conversation: &ConversationId) -> Result {
    tx.run(&format!("UPDATE leg SET has_gap = 1 WHERE {IS_OPEN}"), args![conversation]).await
}

/// Notes that events of a domain's open legs may be missing.
pub async fn mark_all_gaps(tx: &Tx, domain: &str) -> Result {
    let sql = "UPDATE leg SET has_gap = 1 WHERE ended_at IS NULL
        AND conversation IN (SELECT id FROM conversation WHERE domain = $1 AND ended_at IS NULL)";
    tx.run(sql, args![domain]).await
}
