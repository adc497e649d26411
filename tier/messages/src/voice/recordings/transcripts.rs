//! Transcripts. Their lines are messages for staff alone, so they are searched, redacted and erased like any other,
//! but they are not delivered, reopen nothing, and count in no report.

use super::row::{self, Kind, Recording, State, TranscriptState};
use crate::base::jobs::{self, Lane, Place};
use crate::base::limits::{PAGE, TEXT_MAX};
use crate::content::body::{Body, TranscriptLine};
use crate::content::message::{self, Author, Draft};
use crate::conversations::conversation;
use crate::delivery::outbox::Task;
use crate::sql::Json;
use crate::thread_cache::access as thread_cache;
use crate::voice::prompts::speech;
use crate::{ConversationId, Db, Error, Result, Store, Tx};
use bots::Failure;

/// What one side said.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Line {
    /// The time from the start of the recording.
    pub start_ms: i64,
    /// The customer, or an agent for all that the customer heard.
    pub author: Author,
    /// The words.
    pub text: String,
}

/// Whether a workspace has a server for transcripts.
pub async fn has_server(db: &Db, domain: &str) -> Result<bool> {
    Ok(speech::stored(db, domain).await?.settings.transcription.is_some())
}

/// Queues the job for a locked recording, which the caller then saves.
pub(super) async fn queue_if_possible(tx: &mut Tx, recording: &mut Recording) -> Result {
    if !has_server(tx, &recording.domain).await? {
        return Ok(());
    }
    recording.transcript = TranscriptState::Pending;
    recording.failure.0 = None;
    let place = Place {
        lane: Lane::Transcript.word().to_owned(),
        account: recording.account.clone(),
        domain: recording.domain.clone(),
        destination: recording.domain.clone(),
        thread: recording.thread.to_string(),
        subject: recording.conversation.to_string(),
    };
    match recording.kind {
        Kind::Call => jobs::push(tx, &place, &Task::TranscribeCall, None).await,
        // An agent is waiting for it.
        Kind::Voicemail => jobs::push_urgent(tx, &place, &Task::TranscribeVoicemail).await,
    }
}

/// Asks for a transcript that is missing. One that has failed continues where it stopped.
pub async fn request(store: &Store, id: &ConversationId, kind: Kind) -> Result {
    let mut tx = store.begin().await?;
    conversation::lock(&tx, id).await?;
    let recording = row::lock(&tx, id, kind).await?.filter(|recording| recording.state == State::Finished);
    let mut recording = recording.ok_or(Error::Unknown("recording"))?;
    if !has_server(&tx, &recording.domain).await? {
        return Err(Error::conflict(wording!(
            "transcript_needs_server",
            "this workspace has no server for transcripts: ask an administrator to connect one"
        )));
    }
    if matches!(recording.transcript, TranscriptState::None | TranscriptState::Failed) {
        queue_if_possible(&mut tx, &mut recording).await?;
        recording.save(&tx).await?;
    }
    tx.commit().await
}

/// Asks again for the latest failed transcripts of a workspace, up to a thousand.
pub async fn retry_failed(store: &Store, domain: &str) -> Result {
    let sql = format!(
        "SELECT conversation, kind FROM recording WHERE domain = $1 AND transcript = 'failed'
        ORDER BY started_at DESC LIMIT {}",
        10 * PAGE
    );
    for (id, kind) in store.all::<(ConversationId, Kind)>(&sql, args![domain]).await? {
        match request(store, &id, kind).await {
            // It was deleted in the meantime.
            Err(Error::Unknown(_)) => {}
            outcome => outcome?,
        }
    }
    Ok(())
}

/// Locks a recording, unless it was deleted or another instance has continued its transcript since it was read.
async fn lock_unchanged(tx: &Tx, read: &Recording) -> Result<Option<Recording>> {
    let recording = row::lock(tx, &read.conversation, read.kind).await?;
    Ok(recording.filter(|now| {
        now.transcript == TranscriptState::Pending && now.transcribed_samples == read.transcribed_samples
    }))
}

/// Stores the lines from where the transcript had got to, up to the sample `until`.
pub async fn add_lines(store: &Store, read: &Recording, lines: Vec<Line>, until: i64) -> Result {
    let tx = store.begin().await?;
    let (thread, conversation) = conversation::lock(&tx, &read.conversation).await?;
    let Some(mut recording) = lock_unchanged(&tx, read).await? else { return Ok(()) };
    for Line { start_ms, author, text } in lines {
        let line = TranscriptLine { start_ms, is_voicemail: recording.kind == Kind::Voicemail };
        let body = Body { text: format!("{text:.TEXT_MAX$}"), transcript: Some(line), ..Body::default() };
        let draft = Draft { author, kind: message::Kind::Aside, body, ..Draft::default() };
        message::insert(&tx, &thread, &conversation, &draft, tx.now()).await?;
    }
    thread_cache::change_conversation(&tx, &conversation.id, |state| state.word_changes += 1).await?;
    thread.wake(&tx);
    recording.transcribed_samples = until;
    recording.failure.0 = None;
    if until >= recording.samples {
        recording.transcript = TranscriptState::Done;
    }
    recording.save(&tx).await?;
    tx.commit().await
}

/// Stores why a transcript is delayed, or was given up.
pub async fn interrupt(
    tx: &Tx,
    read: &Recording,
    state: TranscriptState,
    failure: Option<Failure>,
) -> Result {
    let Some(mut recording) = lock_unchanged(tx, read).await? else { return Ok(()) };
    recording.transcript = state;
    recording.failure.0 = failure;
    recording.save(tx).await
}

/// A workspace's transcripts that are not done.
#[derive(Debug, Clone, serde::Serialize, ts_rs::TS)]
#[ts(rename = "TranscriptBacklog")]
#[allow(missing_docs)]
pub struct Backlog {
    pub pending: i64,
    pub failed: i64,
    /// The failure of the latest of them that has one.
    pub failure: Option<Failure>,
}

/// Counts the transcripts that are not done.
pub async fn backlog(db: &Db, domain: &str) -> Result<Backlog> {
    let unfinished = "FROM recording WHERE domain = $1 AND transcript IN ('pending', 'failed')";
    let sql = format!(
        "SELECT COUNT(*) FILTER (WHERE transcript = 'pending'), COUNT(*) FILTER (WHERE transcript = 'failed')
        {unfinished}"
    );
    let (pending, failed) = db.one(&sql, args![domain]).await?.unwrap_or_default();
    let sql = format!("SELECT failure {unfinished} AND failure <> 'null' ORDER BY started_at DESC LIMIT 1");
    let failure: Option<Json<Option<Failure>>> = db.one(&sql, args![domain]).await?;
    Ok(Backlog { pending, failed, failure: failure.and_then(|failure| failure.0) })
}
