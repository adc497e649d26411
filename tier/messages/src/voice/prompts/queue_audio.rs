//! What callers hear while they wait. A queue without settings of its own has those of its workspace.

use super::lookup::{self, language_distance};
use super::prompt::{Reference, Sentence};
use super::queue_sentences::{Announcement, Phrase, QueueLanguage};
use super::storage;
use super::uses::{self, UserKind};
use crate::accounts::cluster_config::{self, Kind};
use crate::base::limits;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx, Write, new_id};
use serde::{Deserialize, Serialize};

const LANGUAGES_MAX: usize = 10;

/// The audio of a queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "QueueAudioSettings")]
pub struct Settings {
    /// The name of a prompt, or empty for the built-in melody.
    pub music: String,
    /// The name of a prompt that is repeated. It may be empty.
    pub message: String,
    /// The music between two rounds of announcements.
    pub interval_s: u32,
    /// Whether callers are told their position.
    pub says_position: bool,
    /// Whether callers are told their expected wait.
    pub says_wait: bool,
    /// The digit that asks for a callback. Without one, no callback is offered.
    pub callback_key: Option<u8>,
    /// The wait after which the callback is offered.
    pub callback_after_s: u32,
    /// The first is for callers whose language is unknown or not listed.
    pub languages: Vec<QueueLanguage>,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            music: String::new(),
            message: String::new(),
            interval_s: 60,
            says_position: false,
            says_wait: false,
            callback_key: None,
            callback_after_s: 60,
            languages: Vec::new(),
        }
    }
}

impl Settings {
    /// The settings with tidy texts and complete wording.
    pub fn checked(mut self) -> Result<Self> {
        if !(10..=600).contains(&self.interval_s) {
            return Err(Error::invalid(wording!(
                "queue_audio_interval",
                "the time between announcements must be from 10 to 600 seconds"
            )));
        }
        if self.callback_key.is_some_and(|key| key > 9) || self.callback_after_s > 3_600 {
            return Err(Error::invalid(wording!(
                "queue_audio_callback",
                "a callback offer needs a key from 0 to 9, and a wait of 3,600 seconds at most"
            )));
        }
        self.music = limits::name("name", &self.music)?;
        self.message = limits::name("name", &self.message)?;
        limits::count("languages", self.languages.len(), LANGUAGES_MAX)?;
        let needed = self.announcements();
        if self.languages.is_empty() && !needed.is_empty() {
            return Err(Error::invalid(wording!(
                "queue_audio_language",
                "add a language for the announcements"
            )));
        }
        self.languages =
            self.languages.iter().map(|language| language.checked(&needed)).collect::<Result<_>>()?;
        Ok(self)
    }

    /// The language in which a caller is addressed.
    #[must_use]
    pub fn language_for(&self, callers_language: &str) -> Option<&QueueLanguage> {
        self.languages.iter().min_by_key(|language| language_distance(&language.code, callers_language))
    }

    /// Whether anything interrupts the music.
    #[must_use]
    pub fn has_announcements(&self) -> bool {
        self.says_position || self.says_wait || self.callback_key.is_some() || !self.message.is_empty()
    }

    /// Every sentence that a caller might hear.
    #[must_use]
    pub fn sentences(&self) -> Vec<Sentence> {
        let announcements = self.announcements();
        let mut sentences = Vec::new();
        for language in &self.languages {
            sentences.extend(announcements.iter().map(|announcement| language.sentence(*announcement)));
        }
        sentences.dedup();
        sentences
    }

    fn announcements(&self) -> Vec<Announcement> {
        let mut all = Vec::new();
        if self.says_position {
            all.extend(Announcement::all_positions());
        }
        if self.says_wait {
            all.extend(Announcement::all_waits());
        }
        if let Some(key) = self.callback_key {
            let phrases = [Phrase::CallbackOffer, Phrase::CallbackBooked, Phrase::CallbackRefused];
            all.extend(phrases.map(|phrase| Announcement(phrase, key.into())));
        }
        all
    }
}

record! {
    /// The settings of a queue, or with an empty `queue` the workspace's default.
    #[derive(ts_rs::TS)]
    #[ts(rename = "QueueAudioEntry")]
    pub struct Entry {
        pub queue: String,
        pub revision: String,
        pub settings: Json<Settings>,
    }
}

/// All settings that a workspace has saved.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Entry>> {
    let sql = format!("SELECT {} FROM queue_audio q WHERE domain = $1 ORDER BY queue", Entry::columns("q"));
    db.all(&sql, args![domain]).await
}

/// The settings that apply in a queue, from the cache.
pub async fn in_queue(db: &Db, domain: &str, queue: &str) -> Result<Settings> {
    let sql = "SELECT settings FROM queue_audio WHERE domain = $1 AND queue IN ($2, '') ORDER BY queue DESC LIMIT 1";
    let stored: Option<Json<Settings>> = db.cached().even_if_empty().one(sql, args![domain, queue]).await?;
    Ok(stored.unwrap_or_default().0)
}

/// Replaces the settings of `revision`, which is empty at first. The caller has prepared their sentences.
pub async fn save(tx: &Tx, domain: &str, queue: &str, revision: &str, settings: Settings) -> Result {
    let settings = settings.checked()?;
    require_queue(tx, domain, queue).await?;
    storage::lock(tx, domain).await?;
    let sql = "SELECT revision FROM queue_audio WHERE domain = $1 AND queue = $2";
    let stored: String = tx.one(sql, args![domain, queue]).await?.unwrap_or_default();
    storage::require_revision(&stored, revision)?;

    let mut references: Vec<Reference> = settings.sentences().iter().map(Sentence::reference).collect();
    for name in [&settings.music, &settings.message] {
        if !name.is_empty() {
            lookup::require(tx, domain, name).await?;
            references.push(Reference::Name(name.clone()));
        }
    }
    uses::replace_for(tx, domain, UserKind::Queue, queue, &references).await?;
    let row = values![domain, queue, revision = new_id(), settings = Json(&settings)];
    Write::insert("queue_audio", row)
        .on_conflict_update("domain, queue", &["revision", "settings"])
        .run(tx)
        .await
}

/// Returns a queue to the workspace's default.
pub async fn remove(tx: &Tx, domain: &str, queue: &str) -> Result {
    require_queue(tx, domain, &limits::required("queue", queue)?).await?;
    uses::replace_for(tx, domain, UserKind::Queue, queue, &[]).await?;
    Write::delete("queue_audio", values![domain, queue]).run(tx).await
}

async fn require_queue(db: &Db, domain: &str, queue: &str) -> Result {
    let resource = cluster_config::settings_of(db, queue).await?;
    let is_known = resource.domain == domain && resource.kind == Kind::Queue && !resource.deleted;
    if is_known || queue.is_empty() { Ok(()) } else { Err(Error::Unknown("queue")) }
}
