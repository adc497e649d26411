//! A row for each message, without its text.

use super::changes::{self, Fact};
use super::closed_hours;
use crate::ConversationId;
use crate::conversations::conversation::{Author, Conversation};
use crate::sql::Value;
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::{Result, Store, ThreadId, Tx, Write};
use std::collections::BTreeSet;

/// A message as reports count it.
pub(crate) struct Message {
    pub(crate) number: i64,
    pub(crate) sent_at: i64,
    pub(crate) author: Author,
    pub(crate) is_earlier: bool,
    pub(crate) has_file: bool,
    /// Whether a provider is to carry it to the customer.
    pub(crate) has_provider: bool,
}

pub(crate) async fn add(tx: &Tx, conversation: &Conversation, message: Message) -> Result {
    let Conversation { id, domain, touchpoint, channel, .. } = conversation;
    let Message { number, sent_at, author, is_earlier, has_file, has_provider } = message;
    let (part, unanswered_since, first_replied) = thread_cache::change_conversation(tx, id, |state| {
        let unanswered_since = state.totals.unanswered_since.filter(|_| author == Author::Agent);
        let is_first_reply = author == Author::Agent && !is_earlier && state.totals.agent_messages == 0;
        state.totals.count_traffic(author, sent_at, is_earlier, true);
        (state.current_part(), unanswered_since, state.open_leg().filter(|_| is_first_reply).cloned())
    })
    .await?;
    // An open segment's first reply counts before the segment ends.
    let mut business_ms = None;
    if let Some(leg) = first_replied {
        business_ms = Some(closed_hours::since(tx, &leg.queue, leg.waiting_at).await?.open_ms(sent_at));
        changes::note(tx, domain, Fact::Leg, leg.waiting_at..=leg.waiting_at);
    }
    let reply_ms = unanswered_since.map(|since| sent_at - since);
    let row = values![
        conversation = id,
        number,
        part,
        domain,
        touchpoint,
        channel,
        sent_at,
        author,
        is_earlier,
        has_file,
        reply_ms,
        business_ms,
        has_provider
    ];
    changes::note(tx, domain, Fact::Traffic, sent_at..=sent_at);
    Write::insert("traffic", row).within("conversation").uncached().run(tx).await
}

/// Records the cause with which a provider has failed to carry a message. An empty one takes a failure back.
pub(crate) async fn set_failure(tx: &Tx, thread: &ThreadId, number: i64, failure: &str) -> Result {
    let state = thread_cache::lock(tx, Key::Id(thread)).await?;
    let conversation: Option<ConversationId> = match state.as_ref().and_then(|state| state.message(number)) {
        Some(message) => Some(message.head.conversation.clone()),
        None => {
            tx.one(
                "SELECT conversation FROM message WHERE thread = $1 AND number = $2",
                args![thread, number],
            )
            .await?
        }
    };
    let Some(conversation) = conversation else { return Ok(()) };
    changes::note_all_of(tx, &[Fact::Traffic], &conversation);
    let changes = values![has_provider = true, failure];
    Write::update("traffic", values![conversation, number], changes).uncached().run(tx).await
}

/// Follows the messages with these numbers, which have moved from a conversation into the next one of its thread.
pub(crate) async fn follow_move(tx: &Tx, from: &Conversation, to: &Conversation, numbers: &[i64]) -> Result {
    const KEPT: &str =
        "number, touchpoint, channel, sent_at, author, is_earlier, has_file, reply_ms, business_ms,
        has_provider, failure";
    changes::note_where(tx, Fact::Traffic, "conversation = $2", &from.id).await?;
    // The new rows may belong on another server, so an update will not do.
    let moved = format!("FROM traffic WHERE conversation = $1 AND number {}", tx.dialect.is_in("$2"));
    let copy =
        format!("INSERT INTO traffic (conversation, domain, part, {KEPT}) SELECT $3, $4, 1, {KEPT} {moved}");
    tx.run(&copy, args![from.id, Value::array(numbers), to.id, to.domain]).await?;
    tx.run(&format!("DELETE {moved}"), args![from.id, Value::array(numbers)]).await?;
    changes::note_all_of(tx, &[Fact::Traffic], &to.id);
    Ok(())
}

/// Deletes a domain's rows from before a time, unless their conversations are still stored.
pub(super) async fn expire(store: &Store, domain: &str, before: i64, page: usize) -> Result {
    let sql = format!(
        "SELECT sent_at, conversation FROM traffic
        WHERE domain = $1 AND sent_at < $2 AND sent_at >= $3 AND (sent_at, conversation) > ($3, $4)
        ORDER BY sent_at, conversation LIMIT {page}"
    );
    let mut after = (i64::MIN, String::new());
    loop {
        let rows: Vec<(i64, String)> = store.all(&sql, args![domain, before, after.0, after.1]).await?;
        let Some(last) = rows.last() else { return Ok(()) };
        after = last.clone();
        let mut gone: BTreeSet<String> = rows.into_iter().map(|(_, conversation)| conversation).collect();
        let sql = format!("SELECT id FROM conversation WHERE id {}", store.dialect.is_in("$1"));
        for stored in store.all::<String>(&sql, vec![Value::array(&gone)]).await? {
            gone.remove(&stored);
        }
        if !gone.is_empty() {
            delete_older(store, domain, &gone, before).await?;
        }
    }
}

async fn delete_older(store: &Store, domain: &str, conversations: &BTreeSet<String>, before: i64) -> Result {
    // Appending to the domain keeps the index by time out of the plan.
    let sql = format!(
        "DELETE FROM traffic WHERE conversation {} AND domain || '' = $2 AND sent_at < $3 RETURNING sent_at",
        store.dialect.is_in("$1")
    );
    let tx = store.begin().await?;
    // No cached thread has these conversations.
    let times: Vec<i64> = tx.all_uncached(&sql, args![Value::array(conversations), domain, before]).await?;
    if let Some((first, last)) = times.iter().min().zip(times.iter().max()) {
        changes::note(&tx, domain, Fact::Traffic, *first..=*last);
    }
    tx.commit().await
}
