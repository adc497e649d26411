//! A row for each message, without its text.

use super::changes::{self, Fact};
use super::closed_hours;
use super::legs::current_part;
use crate::conversations::conversation::{Author, Conversation};
use crate::{Result, ThreadId, Tx, Write};

/// A message as reports count it.
pub(crate) struct Message {
    pub(crate) number: i64,
    pub(crate) sent_at: i64,
    pub(crate) author: Author,
    pub(crate) is_earlier: bool,
    pub(crate) has_file: bool,
}

/// The time of the oldest message of `$conversation` that awaits a reply.
const UNANSWERED_SINCE: &str = "(SELECT sent_at FROM traffic
    WHERE conversation = $conversation AND author = 'customer' AND is_earlier = 0 AND number > COALESCE(
        (SELECT number FROM traffic WHERE conversation = $conversation AND author = 'agent'
        ORDER BY number DESC LIMIT 1), 0)
    ORDER BY number LIMIT 1)";

pub(crate) async fn add(tx: &Tx, conversation: &Conversation, message: Message) -> Result {
    let Conversation { id, domain, touchpoint, channel, .. } = conversation;
    let Message { number, sent_at, author, is_earlier, has_file } = message;
    // Not by a CASE: PostgreSQL would plan that again for each message.
    let reply_ms = if author == Author::Agent { &format!("$sent_at - {UNANSWERED_SINCE}") } else { "NULL" };
    let row = values![
        conversation = id,
        number,
        domain,
        touchpoint,
        channel,
        sent_at,
        author,
        is_earlier,
        has_file
    ]
    .computed("part", &current_part("$conversation"))
    .computed("reply_ms", reply_ms);
    Write::insert("traffic", row).run(tx).await?;
    if author == Author::Agent {
        note_if_first_reply(tx, conversation, number, sent_at).await?;
    }
    changes::note(tx, domain, Fact::Traffic, sent_at..=sent_at).await
}

/// Lets an open segment's first reply count before the segment ends.
async fn note_if_first_reply(tx: &Tx, conversation: &Conversation, number: i64, sent_at: i64) -> Result {
    let Conversation { id, domain, .. } = conversation;
    let sql = "SELECT queue, waiting_at FROM leg WHERE conversation = $1 AND ended_at IS NULL AND $2 = (SELECT MIN(number)
        FROM traffic t WHERE t.conversation = $1 AND t.part = leg.part AND author = 'agent' AND is_earlier = 0)";
    let Some((queue, waiting_at)) = tx.one::<(String, i64)>(sql, args![id, number]).await? else {
        return Ok(());
    };
    let hours = closed_hours::since(tx, &queue, waiting_at).await?;
    let sql = "UPDATE traffic SET business_ms = $3 WHERE conversation = $1 AND number = $2";
    tx.run(sql, args![id, number, hours.open_ms(sent_at)]).await?;
    changes::note(tx, domain, Fact::Leg, waiting_at..=waiting_at).await
}

/// Records that a provider carries a message, with the cause of its failure or without one.
pub(crate) async fn deliver(tx: &Tx, thread: &ThreadId, number: i64, failure: &str) -> Result {
    let sql = "UPDATE traffic SET has_provider = 1, failure = $3 WHERE number = $2
        AND conversation = (SELECT conversation FROM message WHERE thread = $1 AND number = $2) RETURNING domain, sent_at";
    match tx.one::<(String, i64)>(sql, args![thread, number, failure]).await? {
        Some((domain, sent_at)) => changes::note(tx, &domain, Fact::Traffic, sent_at..=sent_at).await,
        None => Ok(()),
    }
}

/// Follows the messages that have moved from a conversation into the next one of its thread.
pub(crate) async fn follow_move(tx: &Tx, from: &Conversation, to: &Conversation) -> Result {
    changes::note_all_of(tx, &[Fact::Traffic], &from.id).await?;
    Write::update("traffic", values![], values![conversation = to.id, part = 1, domain = to.domain])
        .only_if("conversation = $previous")
        .only_if(
            "number IN (SELECT number FROM message WHERE thread = $thread AND conversation = $conversation)",
        )
        .bind(values![previous = from.id, thread = to.thread])
        .run(tx)
        .await?;
    changes::note_all_of(tx, &[Fact::Traffic], &to.id).await
}
