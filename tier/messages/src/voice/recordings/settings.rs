//! Which calls of a workspace are recorded, and what happens to the recordings.

use crate::accounts::cluster_config;
use crate::base::limits;
use crate::sql::Json;
use crate::voice::call_record::Direction;
use crate::voice::prompts::uses::{self, UserKind};
use crate::voice::prompts::{self, Reference};
use crate::{Db, Error, Result, Tx, Write};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A workspace's settings. By default nothing is recorded.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "RecordingSettings")]
pub struct Settings {
    /// Whether all incoming calls and callbacks are recorded, including those without a queue.
    pub records_all_incoming: bool,
    /// Otherwise, the ids of the queues whose calls are recorded.
    pub queues: BTreeSet<String>,
    /// Whether the calls that agents make are recorded.
    pub records_outgoing: bool,
    /// The name of the prompt that the customer hears before the recording starts.
    pub announcement: String,
    /// Whether a recording goes on while the customer is on hold, or waits for a transfer.
    pub records_hold: bool,
    /// The age at which the audio of calls is deleted. With 0 it stays as long as its conversation.
    pub retention_days: u16,
    /// Whether agents may play the calls that they handled last, without the right to play recordings.
    pub agents_play_own: bool,
    /// Whether every recorded call gets a transcript.
    pub transcribes_calls: bool,
    /// The code of the spoken language. If it is empty, the speech server detects the language.
    pub language: String,
}

impl Settings {
    /// Whether a call is recorded while it belongs to this queue.
    #[must_use]
    pub fn covers(&self, direction: Direction, queue: Option<&str>) -> bool {
        match direction {
            Direction::Outbound => self.records_outgoing,
            Direction::Inbound | Direction::Callback => {
                self.records_all_incoming || queue.is_some_and(|queue| self.queues.contains(queue))
            }
        }
    }

    /// Whether any call is recorded.
    #[must_use]
    pub fn records_any(&self) -> bool {
        self.records_all_incoming || self.records_outgoing || !self.queues.is_empty()
    }
}

/// A workspace's settings, from the cache.
pub async fn get(db: &Db, domain: &str) -> Result<Settings> {
    let sql = "SELECT settings FROM recording_setting WHERE domain = $1";
    let stored: Option<Json<Settings>> = db.cached().even_if_empty().one(sql, args![domain]).await?;
    Ok(stored.unwrap_or_default().0)
}

/// Checks and stores the settings. Queues that the workspace does not have are left out.
pub async fn save(tx: &Tx, domain: &str, mut settings: Settings) -> Result {
    let queues = cluster_config::list(tx, domain, cluster_config::Kind::Queue).await?;
    settings.queues =
        queues.into_iter().map(|queue| queue.id).filter(|id| settings.queues.contains(id)).collect();
    settings.announcement = limits::name("name", &settings.announcement)?;
    settings.language = prompts::checked_language(&settings.language)?;
    let announcement = Reference::Name(settings.announcement.clone());
    let used = settings.records_any().then(|| announcement.clone());
    uses::replace_for(tx, domain, UserKind::Recording, "", used.as_slice()).await?;
    if settings.records_any() && prompts::find(tx, domain, &announcement, "").await?.is_none() {
        return Err(Error::invalid(wording!(
            "recording_needs_announcement",
            "calls are recorded only after an announcement: choose one of your prompts"
        )));
    }
    let row = values![domain, settings = Json(&settings)];
    Write::insert("recording_setting", row).on_conflict_update("domain", &["settings"]).run(tx).await
}
