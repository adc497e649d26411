//! Segments (the table `leg`): one wait and the work of one agent. A transfer starts the next segment.

use super::changes::{self, Fact, ONWARDS};
use super::closed_hours;
use crate::conversations::conversation::Conversation;
use crate::{ConversationId, Result, Tx, Write};

words! {
    /// The cause of a segment's end while its conversation continues. The last segment has the conversation's ending
    /// instead.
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

/// SQL for the number of the segment that a conversation is in, or is about to start. `conversation` is its parameter.
pub(super) fn current_part(conversation: &'static str) -> String {
    format!("(SELECT COUNT(*) + 1 FROM leg WHERE conversation = {conversation} AND ended_at IS NOT NULL)")
}

const IS_OPEN: &str = "conversation = $1 AND ended_at IS NULL";
/// Segments, and the facts that take a segment's queue or agent.
const WITH_KEYS_OF_LEG: [Fact; 5] = [Fact::Leg, Fact::Offer, Fact::Traffic, Fact::Journey, Fact::BotTalk];

/// Starts a segment unless one is open. True if it started one.
pub(crate) async fn begin(tx: &Tx, conversation: &Conversation, queue: &str, at: i64) -> Result<bool> {
    let Conversation { id, domain, channel, touchpoint, origin, priority, .. } = conversation;
    let row =
        values![conversation = id, domain, queue, waiting_at = at, channel, touchpoint, origin, priority]
            .computed("part", &current_part("$conversation"))
            .computed("target_ms", "resource.target_ms")
            .computed("target_percent", "resource.target_percent")
            .computed("short_abandon_ms", "resource.short_abandon_ms");
    let insert = Write::insert_select(
        "leg",
        row,
        "FROM (SELECT 1) once LEFT JOIN resource ON resource.id = $queue
            WHERE NOT EXISTS (SELECT 1 FROM leg
            WHERE conversation = $conversation AND ended_at IS NULL)",
    )
    .returning("part");
    let begins = insert.any(tx).await?;
    if begins {
        note_keys(tx, id).await?;
    }
    Ok(begins)
}

/// Records that the open segment has a new queue or agent.
async fn note_keys(tx: &Tx, conversation: &ConversationId) -> Result {
    changes::note_all_of(tx, &WITH_KEYS_OF_LEG, conversation).await
}

/// A segment that waited in several queues counts in the one that offers it, with that queue's target.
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
    tx.run(&sql, args![id, queue]).await?;
    note_keys(tx, id).await
}

pub(crate) async fn answer(tx: &Tx, conversation: &Conversation, agent: &str, at: i64) -> Result {
    let Conversation { id, domain, .. } = conversation;
    let sql = format!("SELECT queue, waiting_at FROM leg WHERE {IS_OPEN}");
    let Some((queue, waiting_at)) = tx.one::<(String, i64)>(&sql, args![id]).await? else { return Ok(()) };
    let hours = closed_hours::since(tx, &queue, waiting_at).await?;
    share_time(tx, domain, agent, at).await?;
    let changes = values![
        agent,
        answered_at = at,
        business_wait_ms = hours.open_ms(at),
        shared_ms = 0,
        shared_until = at
    ];
    Write::update("leg", values![conversation = id], changes).only_if("ended_at IS NULL").run(tx).await?;
    note_keys(tx, id).await
}

/// Divides the time since the last change of an agent's segments among them. It comes before each such change.
async fn share_time(tx: &Tx, domain: &str, agent: &str, at: i64) -> Result {
    let held = "domain = $1 AND agent = $2 AND ended_at IS NULL AND answered_at IS NOT NULL";
    let sql = format!(
        "UPDATE leg SET shared_ms = shared_ms + ($3 - shared_until + held.legs / 2) / held.legs, shared_until = $3
        FROM (SELECT COUNT(*) AS legs FROM leg WHERE {held}) held WHERE {held} AND shared_until < $3"
    );
    tx.run(&sql, args![domain, agent, at]).await?;
    changes::note(tx, domain, Fact::Presence, at..=ONWARDS).await
}

/// Records the points that a conversation takes, by the cluster's id. It comes right after its assignment.
pub async fn record_weight(tx: &Tx, routing: &str, points: i64) -> Result {
    let sql = "UPDATE leg SET points = $2 WHERE ended_at IS NULL
        AND conversation IN (SELECT id FROM conversation WHERE routing = $1 AND ended_at IS NULL)";
    tx.run(sql, args![routing, points]).await
}

/// Adds to the time for which a call's agent has talked to the customer, and had the customer on hold.
pub(crate) async fn add_talk(tx: &Tx, conversation: &ConversationId, talk_ms: i64, hold_ms: i64) -> Result {
    let sql = format!(
        "UPDATE leg SET talk_ms = COALESCE(talk_ms, 0) + $2, hold_ms = COALESCE(hold_ms, 0) + $3 WHERE {IS_OPEN}"
    );
    tx.run(&sql, args![conversation, talk_ms, hold_ms]).await
}

/// Records the end of the contact with the customer. The rest of the segment is wrap-up.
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

/// Ends the open segment, if there is one, and totals its messages and its business time.
pub(crate) async fn end(
    tx: &Tx,
    conversation: &ConversationId,
    outcome: &str,
    disposition: &str,
    at: i64,
) -> Result {
    let sql = format!("SELECT domain, agent FROM leg WHERE {IS_OPEN}");
    let Some((domain, agent)) = tx.one::<(String, String)>(&sql, args![conversation]).await? else {
        return Ok(());
    };
    if !agent.is_empty() {
        share_time(tx, &domain, &agent, at).await?;
    }
    let update = Write::update("leg", values![conversation], values![outcome, disposition, ended_at = at])
        .set("contact_ended_at = COALESCE(contact_ended_at, $ended_at)")
        .set(
            "(first_reply_at, agent_messages, customer_messages) = (
            SELECT MIN(sent_at) FILTER (WHERE author = 'agent'),
            COUNT(*) FILTER (WHERE author = 'agent'), COUNT(*) FILTER (WHERE author = 'customer')
            FROM traffic
            WHERE traffic.conversation = $conversation AND traffic.part = leg.part AND is_earlier = 0)",
        )
        .only_if("ended_at IS NULL")
        .returning("part, queue, waiting_at, answered_at, first_reply_at");
    let Some(leg) = update.one::<Ended>(tx).await? else {
        return Ok(());
    };
    let hours = closed_hours::since(tx, &leg.queue, leg.waiting_at).await?;
    let wait_ms = leg.answered_at.map(|answered_at| hours.open_ms(answered_at));
    let reply_ms = leg.first_reply_at.map(|replied_at| hours.open_ms(replied_at));
    let changes =
        values![business_wait_ms = wait_ms, business_reply_ms = reply_ms, business_ms = hours.open_ms(at)];
    Write::update("leg", values![conversation, part = leg.part], changes).run(tx).await?;
    changes::note(tx, &domain, Fact::Leg, leg.waiting_at..=leg.waiting_at).await
}

/// Gives the last segment, which has just ended, the time that its whole conversation took.
pub(crate) async fn resolve(tx: &Tx, conversation: &Conversation, at: i64) -> Result {
    let Conversation { id, started_at, .. } = conversation;
    let last = format!("conversation = $1 AND part = {} - 1", current_part("$1"));
    let queue: Option<String> = tx.one(&format!("SELECT queue FROM leg WHERE {last}"), args![id]).await?;
    let hours = closed_hours::since(tx, &queue.unwrap_or_default(), *started_at).await?;
    let sql = format!("UPDATE leg SET resolution_ms = $2, business_resolution_ms = $3 WHERE {last}");
    tx.run(&sql, args![id, (at - started_at).max(0), hours.open_ms(at)]).await
}

/// Gives the segment that has just ended its true cause, which the cluster names with the next wait.
pub(crate) async fn explain(tx: &Tx, conversation: &ConversationId, cause: Cause) -> Result {
    let sql =
        format!("UPDATE leg SET outcome = $2 WHERE conversation = $1 AND part = {} - 1", current_part("$1"));
    tx.run(&sql, args![conversation, cause]).await?;
    changes::note_all_of(tx, &[Fact::Leg], conversation).await
}

pub(crate) async fn mark_gap(tx: &Tx, conversation: &ConversationId) -> Result {
    tx.run(&format!("UPDATE leg SET has_gap = 1 WHERE {IS_OPEN}"), args![conversation]).await?;
    changes::note_where(tx, &[Fact::Leg], IS_OPEN, conversation).await
}

/// Records that events of a domain's open segments may be missing.
pub async fn mark_all_gaps(tx: &Tx, domain: &str) -> Result {
    let is_open = "ended_at IS NULL
        AND conversation IN (SELECT id FROM conversation WHERE domain = $1 AND ended_at IS NULL)";
    tx.run(&format!("UPDATE leg SET has_gap = 1 WHERE {is_open}"), args![domain]).await?;
    changes::note_where(tx, &[Fact::Leg], is_open, domain).await
}
