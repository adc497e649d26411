//! The messages of a conversation, or of a whole case, up to a trigger event, as plain text.

use crate::automations::trigger_event::TriggerEvent;
use crate::cases::locking;
use crate::content::message::{self, Author, Body, Head, Message};
use crate::conversations::conversation;
use crate::conversations::threads::{self, Thread};
use crate::customers::contacts;
use crate::{ConversationId, Db, Result};
use flows::rule::Rating;

/// The last messages of a transcript, and the last notes.
const MESSAGES_MAX: usize = 500;
/// The most characters of either text. Salesforce takes 32,000 in a field.
const CHARS_MAX: usize = 30_000;
/// Replaces the part that is cut from the start of a long text.
const CUT: &str = "[…]";
/// The last events that a rating is sought in.
const EVENTS_MAX: usize = 20;

/// The messages of a trigger event's conversation.
pub(super) struct Transcript<'a> {
    pub(super) db: &'a Db,
    pub(super) thread: &'a Thread,
    pub(super) trigger_event: &'a TriggerEvent,
}

impl Transcript<'_> {
    /// The last messages that meet a condition, oldest first. For an event of a case, those of its earlier conversations
    /// count too, unless they were with someone else.
    async fn last(&self, condition: &str, count: usize) -> Result<Vec<Message>> {
        let Self { db, thread, trigger_event } = self;
        let own = &trigger_event.conversation;
        let mut messages = last_of(db, thread, own, trigger_event.last_number, condition, count).await?;
        if trigger_event.state.is_none() || messages.len() == count {
            return Ok(messages);
        }
        let all = locking::conversations(db, &conversation::get(db, own).await?.case_id).await?;
        let customer = contacts::get(db, &thread.contact).await?.root;
        for earlier in all.iter().rev().skip_while(|one| one.id != *own).skip(1).filter(|one| !one.is_side) {
            if messages.len() < count && contacts::get(db, &earlier.contact).await?.root == customer {
                let thread = threads::get(db, &earlier.thread).await?;
                let wanted = count - messages.len();
                messages.splice(
                    ..0,
                    last_of(db, &thread, &earlier.id, thread.last_number, condition, wanted).await?,
                );
            }
        }
        Ok(messages)
    }

    /// The customer's last message.
    pub(super) async fn message(&self) -> Result<String> {
        let last = self.last("author = 'customer' AND kind = 'text'", 1).await?.pop();
        Ok(last.map(|message| message.body.text).unwrap_or_default())
    }

    /// The dialogue with a customer of this name, which may be empty.
    pub(super) async fn transcript(&self, customer: &str) -> Result<String> {
        let messages = self.last("kind IN ('text', 'earlier')", MESSAGES_MAX + 1).await?;
        let lines = message::in_written_order(messages).iter().map(|one| line(one, customer)).collect();
        Ok(joined(lines, "\n"))
    }

    /// The notes of people. Those of rules are left out, since they may have been made from these.
    pub(super) async fn notes(&self) -> Result<String> {
        let notes = self.last("kind = 'note' AND author = 'agent'", MESSAGES_MAX + 1).await?;
        Ok(joined(notes.iter().map(|note| content(&note.body)).collect(), "\n\n"))
    }

    pub(super) async fn rating(&self) -> Result<Rating> {
        let events = self.last("kind = 'event'", EVENTS_MAX).await?;
        let rated = events.into_iter().map(|event| event.body).rfind(|body| body.rating.is_some());
        Ok(rated
            .map(|body| Rating { score: body.rating.map(i64::from), comment: body.text })
            .unwrap_or_default())
    }
}

async fn last_of(
    db: &Db,
    thread: &Thread,
    conversation: &ConversationId,
    last_number: i64,
    condition: &str,
    count: usize,
) -> Result<Vec<Message>> {
    let sql = format!(
        "SELECT {}, body FROM message WHERE thread = $1 AND number <= $2 AND conversation = $3 AND {condition}
        ORDER BY number DESC LIMIT {count}",
        Head::columns("message")
    );
    let rows: Vec<(Head, Vec<u8>)> = db.all(&sql, args![thread.id, last_number, conversation]).await?;
    let key = thread.key(db)?;
    let open = |(head, encrypted): (Head, Vec<u8>)| {
        Ok(Message { body: Body::open(&key, &thread.id, head.number, encrypted)?, head, delivery: None })
    };
    rows.into_iter().rev().map(open).collect()
}

fn line(Message { head, body, .. }: &Message, customer: &str) -> String {
    let (name, role) = match head.author {
        Author::Customer => (customer, "Customer"),
        Author::Agent => (body.name.as_str(), "Agent"),
        Author::Bot | Author::System => (body.name.as_str(), "Bot"),
    };
    format!("{}: {}", if name.is_empty() { role } else { name }, content(body))
}

/// The text, then the names of the files in brackets.
fn content(body: &Body) -> String {
    let text = if body.files.is_empty() { body.preview_text() } else { &body.text };
    let files = body.files.iter().map(|file| format!("[{}]", file.name));
    let parts: Vec<String> =
        [text.to_owned()].into_iter().chain(files).filter(|part| !part.is_empty()).collect();
    parts.join(" ")
}

/// Keeps the end of a text that is too long, because a trigger event is about the last messages.
fn joined(parts: Vec<String>, separator: &str) -> String {
    let whole = parts[parts.len().saturating_sub(MESSAGES_MAX)..].join(separator);
    match whole.char_indices().nth_back(CHARS_MAX) {
        Some((start, _)) => format!("{CUT}{}", &whole[start..]),
        None if parts.len() > MESSAGES_MAX => format!("{CUT}{separator}{whole}"),
        None => whole,
    }
}
