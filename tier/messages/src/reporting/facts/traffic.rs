//! A row for each message, without its text.

use super::changes::{self, Fact};
use super::closed_hours;
use crate::ConversationId;
use crate::conversations::conversation::{Author, Conversation};
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::{Result, ThreadId, Tx, Write};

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

/// Follows the messages that have moved from a conversation into the next one of its thread.
pub(crate) async fn follow_move(tx: &Tx, from: &Conversation, to: &Conversation) -> Result {
    changes::note_where(tx, Fact::Traffic, "conversation = $2", &from.id).await?;
    Write::update("traffic", values![], values![conversation = to.id, part = 1, domain = to.domain])
        .only_if("conversation = $previous")
        .only_if(
            "number IN (SELECT number FROM message WHERE thread = $thread AND conversation = $conversation)",
        )
        .bind(values![previous = from.id, thread = to.thread])
        .run(tx)
        .await?;
    changes::note_all_of(tx, &[Fact::Traffic], &to.id);
    Ok(())
}
