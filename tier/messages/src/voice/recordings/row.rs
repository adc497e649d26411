//! A recording as it is stored.

use crate::accounts::domains;
use crate::conversations::conversation::Conversation;
use crate::sql::Json;
use crate::{ConversationId, Db, Error, Result, ThreadId, Tx, Write};
use std::collections::BTreeMap;

/// The rate of each channel.
pub const SAMPLES_PER_SECOND: i64 = 8_000;

/// The duration of a number of samples.
#[must_use]
pub fn to_ms(samples: i64) -> i64 {
    samples * 1_000 / SAMPLES_PER_SECOND
}

words! {
    /// What was recorded. A conversation has at most one recording of each kind.
    #[derive(ts_rs::TS)]
    #[ts(rename = "RecordingKind")]
    pub enum Kind { Call = "call", Voicemail = "voicemail" }
}

impl Kind {
    /// The first channel has what the customer said, and the second what the customer heard.
    #[must_use]
    pub fn channels(self) -> usize {
        match self {
            Self::Call => 2,
            Self::Voicemail => 1,
        }
    }
}

words! {
    /// The state of a recording's audio.
    #[derive(ts_rs::TS)]
    #[ts(rename = "RecordingState")]
    pub enum State {
        /// Parts are still added.
        Open = "open",
        Finished = "finished",
        /// The retention period has passed.
        Expired = "expired",
        /// A user has deleted it.
        Deleted = "deleted",
    }
}

words! {
    /// How far a recording's transcript has got.
    #[derive(ts_rs::TS)]
    #[ts(rename = "RecordingTranscriptState")]
    pub enum TranscriptState { None = "", Pending = "pending", Done = "done", Failed = "failed" }
}

record! {
    /// A recording.
    pub struct Recording in "recording" {
        pub conversation: ConversationId,
        pub kind: Kind,
        pub thread: ThreadId,
        pub domain: String,
        pub account: String,
        pub state: State,
        pub started_at: i64,
        pub samples: i64,
        pub lost_samples: i64,
        pub(super) saved_bytes: i64,
        pub(super) tracks: Json<BTreeMap<u64, u64>>,
        pub transcript: TranscriptState,
        pub transcribed_samples: i64,
        pub failure: Json<Option<bots::Failure>>,
    }
}

impl Recording {
    /// The size of its stored audio.
    #[must_use]
    pub fn bytes(&self) -> i64 {
        self.samples * self.kind.channels() as i64 - self.saved_bytes
    }

    pub(super) async fn save(&self, tx: &Tx) -> Result {
        let changed = [
            "state",
            "samples",
            "lost_samples",
            "saved_bytes",
            "tracks",
            "transcript",
            "transcribed_samples",
            "failure",
        ];
        Write::update_record(self, &["conversation", "kind"], &changed).run(tx).await
    }
}

fn select(rest: &str) -> String {
    format!("SELECT {} FROM recording r WHERE conversation = $1 {rest}", Recording::columns("r"))
}

/// The recordings of a conversation.
pub async fn list(db: &Db, id: &ConversationId) -> Result<Vec<Recording>> {
    db.all(&select("ORDER BY started_at"), args![id]).await
}

/// One recording.
pub async fn get(db: &Db, id: &ConversationId, kind: Kind) -> Result<Recording> {
    db.one(&select("AND kind = $2"), args![id, kind]).await?.ok_or(Error::Unknown("recording"))
}

pub(super) async fn lock(tx: &Tx, id: &ConversationId, kind: Kind) -> Result<Option<Recording>> {
    let sql = select(&format!("AND kind = $2 {}", tx.dialect.locking("FOR UPDATE")));
    tx.one(&sql, args![id, kind]).await
}

/// Locks a recording of a conversation whose thread is locked, and creates it if there is none.
pub(super) async fn lock_or_create(tx: &Tx, conversation: &Conversation, kind: Kind) -> Result<Recording> {
    if let Some(recording) = lock(tx, &conversation.id, kind).await? {
        return Ok(recording);
    }
    let recording = Recording {
        conversation: conversation.id.clone(),
        kind,
        thread: conversation.thread.clone(),
        domain: conversation.domain.clone(),
        account: domains::get(tx, &conversation.domain).await?.account,
        started_at: tx.now(),
        ..Recording::default()
    };
    Write::insert_record(&recording).run(tx).await?;
    Ok(recording)
}
