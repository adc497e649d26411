//! Adds the messages that an imported case lacks.

use super::given::{ImportedCase, ImportedMessage};
use crate::content::attachments;
use crate::content::message::{self, Author, Draft, Kind};
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::threads::Thread;
use crate::delivery::ingest::size_limits::{self, line};
use crate::delivery::provider_ids::ProviderId;
use crate::sql::Value;
use crate::{Db, Result, Store, ThreadId, Tx};
use channels::email::aliases_of_imported;
use channels::incoming::Envelope;
use std::collections::BTreeSet;

/// A message whose long text and HTML are stored as files already.
pub(super) struct Prepared<'a> {
    pub(super) given: &'a ImportedMessage,
    draft: Draft,
}

/// Those of some fingerprints that messages of a thread have.
async fn stored_ids(db: &Db, thread: &ThreadId, ids: &[String]) -> Result<BTreeSet<String>> {
    let sql = format!(
        "SELECT sender_id FROM message WHERE thread = $1 AND sender_id <> '' AND sender_id {}",
        db.dialect.is_in("$2")
    );
    Ok(db.all(&sql, args![thread, Value::array(ids)]).await?.into_iter().collect())
}

/// The messages that a thread lacks, oldest first. A new case has no thread yet.
pub(super) async fn missing<'a>(
    store: &Store,
    thread: Option<&ThreadId>,
    case: &'a ImportedCase,
) -> Result<Vec<&'a ImportedMessage>> {
    let ids = |message: &ImportedMessage| {
        [message.identity(), message.identity_by_text()].map(|id| store.fingerprint(&id))
    };
    let mut messages = Vec::from_iter(&case.messages);
    if let Some(thread) = thread {
        let stored = stored_ids(store, thread, &Vec::from_iter(case.messages.iter().flat_map(ids))).await?;
        messages.retain(|message| !ids(message).iter().any(|id| stored.contains(id)));
    }
    messages.sort_by_key(|message| message.sent_at);
    Ok(messages)
}

/// Stores files, so call it outside any transaction.
pub(super) async fn prepare<'a>(store: &Store, given: &'a ImportedMessage) -> Result<Prepared<'a>> {
    let envelope = Envelope {
        id: bare_id(&given.message_id).to_owned(),
        from: if given.is_customers() { given.email.trim().to_lowercase() } else { String::new() },
        from_name: if given.is_customers() { given.name.clone() } else { String::new() },
        cc: given.cc.clone(),
        ..Envelope::default()
    };
    let content = size_limits::Imported {
        envelope: Some(envelope).filter(|_| !given.is_note),
        text: &given.text,
        html: &given.html,
        files: given.files.clone(),
        missing_files: &given.missing_files,
    };
    let mut draft = size_limits::imported(store, content).await?;
    draft.kind = if given.is_note { Kind::Note } else { Kind::Text };
    draft.sender_id = store.fingerprint(&given.identity());
    let author = if given.is_customers() { Author::Customer } else { Author::Agent };
    Ok(Prepared { given, draft: draft.by(author, &line(&given.name)) })
}

fn bare_id(message_id: &str) -> &str {
    message_id.trim().trim_matches(['<', '>'])
}

/// Returns those that were added. Another import may have stored some since they were found missing.
pub(super) async fn add<'a>(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    messages: Vec<Prepared<'a>>,
) -> Result<Vec<&'a ImportedMessage>> {
    let mut stored = BTreeSet::new();
    if thread.last_number > 0 && !messages.is_empty() {
        let ids = Vec::from_iter(messages.iter().map(|message| message.draft.sender_id.clone()));
        stored = stored_ids(tx, &thread.id, &ids).await?;
    }
    let mut added = Vec::new();
    for message in messages {
        if stored.insert(message.draft.sender_id.clone()) {
            added.push(message.given);
            add_one(tx, thread, conversation, message).await?;
        }
    }
    Ok(added)
}

async fn add_one(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    Prepared { given, mut draft }: Prepared<'_>,
) -> Result {
    if !given.is_note {
        let details = thread.details(tx)?;
        let envelope = draft.body.envelope.get_or_insert_default();
        envelope.subject = details.subject;
        if !given.is_customers() {
            envelope.to.extend(Some(details.reply_to).filter(|address| !address.is_empty()));
        } else if envelope.from.is_empty() {
            envelope.from = details.reply_to;
        }
    }
    let number = message::insert(tx, thread, conversation, &draft, given.sent_at).await?;
    attachments::add(tx, &thread.id, &thread.key(tx)?, number, &draft.parts).await?;
    if given.is_note {
        return Ok(());
    }
    bind(tx, thread, &given.message_id, number).await?;
    let note = |row: &mut Conversation| {
        row.last_text = number;
        let time = if given.is_customers() { &mut row.customer_wrote_at } else { &mut row.replied_at };
        *time = (*time).max(Some(given.sent_at));
    };
    conversation::note_text(tx, &conversation.id, draft.body.preview(), note).await
}

/// Lets a reply that names a `Message-ID` find a message, unless that id is known already.
pub(super) async fn bind(tx: &Tx, thread: &Thread, message_id: &str, number: i64) -> Result {
    let id = bare_id(message_id);
    if id.is_empty() || number == 0 {
        return Ok(());
    }
    let details = thread.details(tx)?;
    let participants = Vec::from_iter(details.copies.iter().chain([&details.reply_to]));
    let insert = |alias: String| ProviderId::new(tx, &thread.touchpoint, &alias).insert(&thread.id, number);
    tx.apply_all(aliases_of_imported(id, &participants).into_iter().map(insert).collect()).await
}

/// Adds a line to the history, unless it has the same one. True if it has added it.
pub(super) async fn add_event(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    mut event: Draft,
    at: i64,
) -> Result<bool> {
    let body = &event.body;
    event.sender_id = tx.fingerprint(&format!("imported {} {:?} {}", body.event, body.rating, body.text));
    if message::repeated(tx, thread, &event).await?.is_some() {
        return Ok(false);
    }
    message::insert(tx, thread, conversation, &event, at).await.map(|_| true)
}
