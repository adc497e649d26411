//! A workspace's speech servers. Settings and keys share a row, so a key is never read with another address.

use super::lookup::{LanguageDistance, language_distance};
use super::prompt::checked_language;
use super::storage::require_revision;
use crate::base::{limits, server_key};
use crate::sql::Json;
use crate::{Db, Error, Result, Tx, Write, master_key, new_id};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The servers' keys.
pub type Keys = BTreeMap<SpeechUse, String>;

words! {
    /// One of the two servers that a workspace can have.
    #[derive(ts_rs::TS)]
    pub enum SpeechUse { Synthesis = "synthesis", Transcription = "transcription" }
}

impl SpeechUse {
    /// Both uses.
    pub const ALL: [Self; 2] = [Self::Synthesis, Self::Transcription];
}

/// An OpenAI-compatible server. One for transcription has no voices.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct SpeechServer {
    /// Its base URL.
    pub address: String,
    /// The name of the model there.
    pub model: String,
    /// The voice for all languages that have none of their own.
    pub voice: String,
    /// Other voices, by the code of their language.
    pub voices: BTreeMap<String, String>,
}

impl SpeechServer {
    /// The voice that speaks a language.
    #[must_use]
    pub fn voice_for(&self, language: &str) -> &str {
        let rated = self.voices.iter().map(|(offered, voice)| (language_distance(offered, language), voice));
        let closest = rated.filter(|(distance, _)| *distance <= LanguageDistance::OtherRegion).min();
        closest.map_or(&self.voice, |(_, voice)| voice)
    }

    /// It changes when a text in this language would sound different.
    pub(super) fn voice_id(&self, language: &str) -> String {
        format!("{} {}", self.model, self.voice_for(language))
    }

    /// The server with tidy texts.
    pub fn checked(&self, purpose: SpeechUse) -> Result<Self> {
        let address = self.address.trim().to_owned();
        limits::length("address", &address, limits::VALUE_MAX)?;
        if access::http::target(&address).is_err() {
            return Err(Error::invalid(wording!(
                "speech_address",
                "give an address such as https://speech.example.com/v1, without spaces, user or password"
            )));
        }
        let mut server = Self { address, model: limits::required("model", &self.model)?, ..Self::default() };
        if purpose == SpeechUse::Synthesis {
            server.voice = limits::required("name of the voice", &self.voice)?;
            limits::count("languages", self.voices.len(), limits::FIELDS_MAX)?;
            for (language, voice) in &self.voices {
                let language = checked_language(&limits::required("language", language)?)?;
                server.voices.insert(language, limits::required("name of the voice", voice)?);
            }
        }
        Ok(server)
    }
}

/// A workspace's servers, without their keys.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "SpeechSettings")]
pub struct Settings {
    /// It makes prompts from texts.
    pub synthesis: Option<SpeechServer>,
    /// It makes transcripts of recordings.
    pub transcription: Option<SpeechServer>,
}

impl Settings {
    /// The settings with tidy texts.
    pub fn checked(&self) -> Result<Self> {
        let checked = |purpose| self.server(purpose).map(|server| server.checked(purpose)).transpose();
        Ok(Self {
            synthesis: checked(SpeechUse::Synthesis)?,
            transcription: checked(SpeechUse::Transcription)?,
        })
    }

    /// The server for a use, if it is set up.
    #[must_use]
    pub fn server(&self, purpose: SpeechUse) -> Option<&SpeechServer> {
        match purpose {
            SpeechUse::Synthesis => self.synthesis.as_ref(),
            SpeechUse::Transcription => self.transcription.as_ref(),
        }
    }
}

record! {
    /// A workspace's row, or the defaults if it has none.
    pub struct Stored {
        domain: String,
        pub revision: String,
        pub settings: Json<Settings>,
        #[serde(skip)]
        server_keys: Vec<u8>,
    }
}

impl Stored {
    /// The key of a server, which is empty if it has none.
    pub fn key(&self, db: &Db, purpose: SpeechUse) -> Result<String> {
        server_key::read(db, &self.domain, &self.server_keys, purpose.word())
    }

    /// The key for a server in a form: the one that was typed, or else the stored one if the address is the same.
    pub fn key_for(
        &self,
        db: &Db,
        purpose: SpeechUse,
        server: &SpeechServer,
        typed: Option<&str>,
    ) -> Result<String> {
        let has_same_address =
            self.settings.server(purpose).is_some_and(|stored| stored.address == server.address);
        server_key::choose(typed, has_same_address, || self.key(db, purpose))
    }
}

/// A workspace's row, from the cache.
pub async fn stored(db: &Db, domain: &str) -> Result<Stored> {
    let sql = format!("SELECT {} FROM speech_setting s WHERE domain = $1", Stored::columns("s"));
    Ok(db.cached().even_if_empty().one(&sql, args![domain]).await?.unwrap_or_default())
}

/// Replaces the settings of `revision`. `typed_keys` has the keys that change, and an empty one is removed.
pub async fn save(
    tx: &mut Tx,
    domain: &str,
    revision: &str,
    settings: &Settings,
    typed_keys: &Keys,
) -> Result {
    let settings = settings.checked()?;
    tx.exclusively(&format!("speech servers of {domain}")).await?;
    let previous = stored(tx, domain).await?;
    require_revision(&previous.revision, revision)?;
    let mut keys = Keys::new();
    for purpose in SpeechUse::ALL {
        if let Some(server) = settings.server(purpose) {
            let typed = typed_keys.get(&purpose).map(String::as_str);
            keys.insert(purpose, previous.key_for(tx, purpose, server, typed)?);
        }
    }
    let server_keys = master_key::current(tx).await?.encrypt_json(domain, &keys);
    let row = values![
        domain,
        revision = new_id(),
        settings = Json(&settings),
        server_keys,
        has_synthesis = settings.synthesis.is_some(),
        has_transcription = settings.transcription.is_some()
    ];
    let changed = ["revision", "settings", "server_keys", "has_synthesis", "has_transcription"];
    Write::insert("speech_setting", row).on_conflict_update("domain", &changed).run(tx).await
}
