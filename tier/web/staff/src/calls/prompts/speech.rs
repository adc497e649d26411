//! The endpoints for a workspace's speech servers.

use super::library::PromptAudio;
use messages::base::limits;
use messages::voice::prompts::speech::{self, Keys, Settings, SpeechServer, SpeechUse};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers, requests};
use web_base::http::Rate;
use web_base::servers::speech::SpeechClient;
use web_calls::prompts::Sentence;

const TESTS: Rate = Rate(20, "tests of models");

requests! {
    pub(crate) struct SaveSpeechSettings {
        /// The revision that was edited. It is empty before the first save.
        revision: String,
        settings: Settings,
        /// The keys that change. An empty one removes the stored key.
        keys: Keys,
    }

    pub(crate) struct SpeechTestRequest {
        purpose: SpeechUse,
        server: SpeechServer,
        /// Without one, the stored key is used if the address is the stored one.
        key: Option<String>,
        /// The words for a test of synthesis.
        text: String,
    }
}

answers! {
    pub(crate) struct SpeechOverview {
        revision: String,
        settings: Settings,
        servers_with_key: Vec<SpeechUse>,
    }

    pub(crate) struct SpeechTestResult {
        /// What a server for synthesis has made.
        audio: Option<PromptAudio>,
    }
}

pub(super) async fn get(caller: &Caller, _: Nothing) -> Result<SpeechOverview> {
    let stored = speech::stored(caller.store(), &caller.domain.id).await?;
    let mut servers_with_key = Vec::new();
    for purpose in SpeechUse::ALL {
        if !stored.key(caller.store(), purpose)?.is_empty() {
            servers_with_key.push(purpose);
        }
    }
    Ok(SpeechOverview { revision: stored.revision, settings: stored.settings.0, servers_with_key })
}

pub(super) async fn save(caller: &Caller, request: SaveSpeechSettings) -> Result<SpeechOverview> {
    let mut tx = caller.store().begin().await?;
    speech::save(&mut tx, &caller.domain.id, &request.revision, &request.settings, &request.keys).await?;
    tx.commit().await?;
    get(caller, Nothing {}).await
}

/// Tries a server as it stands in the form, before it is saved.
pub(super) async fn test(caller: &Caller, request: SpeechTestRequest) -> Result<SpeechTestResult> {
    let server = request.server.checked(request.purpose)?;
    caller.tier.limiter.take(TESTS, &caller.domain.account)?;
    let stored = speech::stored(caller.store(), &caller.domain.id).await?;
    let key = stored.key_for(caller.store(), request.purpose, &server, request.key.as_deref())?;
    let client = SpeechClient::new(&caller.tier, server, key);
    if request.purpose == SpeechUse::Transcription {
        client.test_transcription().await?;
        return Ok(SpeechTestResult { audio: None });
    }
    let sentence = Sentence { text: limits::required("text", &request.text)?, language: String::new() };
    let samples = client.speak(&caller.domain.id, &sentence).await?;
    Ok(SpeechTestResult { audio: Some(PromptAudio::of(&samples)) })
}
