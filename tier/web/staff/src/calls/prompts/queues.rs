//! The endpoints for what callers hear while they wait.

use messages::voice::prompts::queue_audio::{self, Entry, Settings};
use messages::voice::prompts::queue_sentences::{self, Phrase};
use std::collections::BTreeMap;
use texts::Language;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers, requests};
use web_calls::prompts::{self, Sentence};

requests! {
    pub(crate) struct SaveQueueAudio {
        /// It is empty for the workspace's default.
        queue: String,
        /// The revision that was edited. It is empty before the first save.
        revision: String,
        settings: Settings,
    }

    pub(crate) struct RemoveQueueAudio {
        queue: String,
    }
}

answers! {
    pub(crate) struct QueueAudioOverview {
        /// The first is the workspace's default.
        entries: Vec<Entry>,
        /// The built-in wording, by the code of its language.
        built_in: BTreeMap<String, BTreeMap<Phrase, &'static str>>,
    }

    pub(crate) struct MissingSentences {
        sentences: Vec<Sentence>,
    }
}

pub(super) async fn list(caller: &Caller, _: Nothing) -> Result<QueueAudioOverview> {
    let mut entries = queue_audio::list(caller.store(), &caller.domain.id).await?;
    if entries.first().is_none_or(|first| !first.queue.is_empty()) {
        entries.insert(0, Entry::default());
    }
    let wording = |language: &Language| (language.code().to_owned(), queue_sentences::built_in(*language));
    Ok(QueueAudioOverview { entries, built_in: Language::STAFF.iter().map(wording).collect() })
}

/// The sentences of a form that still have to be recorded or made.
pub(super) async fn missing(caller: &Caller, settings: Settings) -> Result<MissingSentences> {
    let sentences = settings.checked()?.sentences();
    Ok(MissingSentences { sentences: prompts::missing(&caller.tier, &caller.domain.id, &sentences).await? })
}

pub(super) async fn save(caller: &Caller, request: SaveQueueAudio) -> Result<Nothing> {
    let settings = request.settings.checked()?;
    prompts::prepare(&caller.tier, &caller.domain.id, &settings.sentences()).await?;
    let tx = caller.store().begin().await?;
    queue_audio::save(&tx, &caller.domain.id, &request.queue, &request.revision, settings).await?;
    tx.commit().await?;
    Ok(Nothing {})
}

pub(super) async fn remove(caller: &Caller, request: RemoveQueueAudio) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    queue_audio::remove(&tx, &caller.domain.id, &request.queue).await?;
    tx.commit().await?;
    Ok(Nothing {})
}
