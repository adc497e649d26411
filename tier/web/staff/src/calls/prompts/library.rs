//! The endpoints for the library of prompts.

use audio::{g711, wav};
use base64::prelude::{BASE64_STANDARD, Engine};
use messages::voice::prompts::library::{self, Change};
use messages::voice::prompts::uses::{User, Users};
use messages::voice::prompts::{self, Prompt, Source, speech};
use messages::{Error, wording};
use web_base::Caller;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::http::Rate;
use web_base::servers::conversion;
use web_base::servers::speech::SpeechClient;
use web_base::{Problem, Result};
use web_calls::prompts::{self as clips, Sentence};

/// Each response may hold several megabytes.
const PLAYS: Rate = Rate(120, "played prompts");

requests! {
    pub(crate) struct SavePrompt {
        /// It is empty for a new prompt.
        id: String,
        name: String,
        language: String,
        /// The spoken words. Flows and queues that have this text play the prompt.
        text: String,
        source: Source,
        /// A WAV file, in base64. Without one, the prompt keeps its audio.
        content: Option<String>,
    }

    pub(crate) struct SpeakText {
        text: String,
        language: String,
    }
}

answers! {
    pub(crate) struct PromptLibrary {
        prompts: Vec<ListedPrompt>,
        has_speech_server: bool,
        prompt_minutes_max: i64,
        /// The audio of all the account's workspaces, including what was made for flows and queues.
        account_seconds: i64,
        account_minutes_max: i64,
    }

    pub(crate) struct ListedPrompt {
        #[serde(flatten)]
        prompt: Prompt,
        users: Vec<User>,
    }

    pub(crate) struct PromptAudio {
        /// A WAV file, in base64.
        content: String,
    }
}

impl PromptAudio {
    pub(super) fn of(samples: &[u8]) -> Self {
        Self { content: BASE64_STANDARD.encode(wav::write(&g711::decode(samples))) }
    }
}

pub(super) async fn list(caller: &Caller, _: Nothing) -> Result<PromptLibrary> {
    let (store, domain) = (caller.store(), &caller.domain);
    let users = Users::read(store, &domain.id).await?;
    let listed =
        |prompt: Prompt| ListedPrompt { users: users.of(&prompt).into_iter().cloned().collect(), prompt };
    let samples = prompts::samples_of_account(store, &domain.account).await?;
    Ok(PromptLibrary {
        prompts: library::list(store, &domain.id).await?.into_iter().map(listed).collect(),
        has_speech_server: speech::stored(store, &domain.id).await?.settings.synthesis.is_some(),
        prompt_minutes_max: prompts::PROMPT_MINUTES_MAX,
        account_seconds: samples / prompts::SAMPLES_PER_SECOND,
        account_minutes_max: prompts::ACCOUNT_MINUTES_MAX,
    })
}

pub(super) async fn play(caller: &Caller, Id { id }: Id) -> Result<PromptAudio> {
    caller.tier.limiter.take(PLAYS, &caller.domain.account)?;
    let clip = clips::read(&caller.tier, &caller.domain.id, &id).await?;
    Ok(PromptAudio::of(clip.bytes()))
}

/// Makes audio without storing it. The page saves what the administrator has listened to.
pub(super) async fn speak(caller: &Caller, request: SpeakText) -> Result<PromptAudio> {
    let text = request.text.trim().to_owned();
    if text.is_empty() {
        return Err(
            Error::invalid(wording!("prompt_without_text", "write the words that are to be spoken")).into()
        );
    }
    let sentence = Sentence { text, language: prompts::checked_language(&request.language)? };
    caller.tier.limiter.take(PLAYS, &caller.domain.account)?;
    let client = SpeechClient::for_speaking(&caller.tier, &caller.domain.id, &sentence.text).await?;
    Ok(PromptAudio::of(&client.speak(&caller.domain.id, &sentence).await?))
}

pub(super) async fn save(caller: &Caller, request: SavePrompt) -> Result<Prompt> {
    let SavePrompt { id, name, language, text, source, content } = request;
    let mut audio = None;
    if let Some(content) = content {
        let file =
            BASE64_STANDARD.decode(content).map_err(|_| Problem::invalid("the audio is not base64"))?;
        audio = Some((source, conversion::from_wav(&caller.domain.account, file).await?));
    }
    let tx = caller.store().begin().await?;
    caller
        .require_unchanged(&tx, async {
            Ok(library::list(&tx, &caller.domain.id).await?.into_iter().find(|stored| stored.id == id))
        })
        .await?;
    let saved = library::save(&tx, &caller.domain.id, Change { id, name, language, text }, audio).await?;
    tx.commit().await?;
    Ok(saved)
}

pub(super) async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    library::delete(&tx, &caller.domain.id, &id).await?;
    tx.commit().await?;
    Ok(Nothing {})
}
