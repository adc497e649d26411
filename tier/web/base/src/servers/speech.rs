//! Requests to one of a workspace's speech servers.

use super::client::ServerClient;
use super::conversion;
use super::speech_metrics::SpeechMetrics;
use crate::{Problem, Result, Tier};
use ::bots::remote::Server;
use ::bots::remote::speech::{self as requests, Transcript};
use ::bots::{Cause, Failure};
use messages::accounts::daily_limits::{self, Kind, Spending};
use messages::accounts::domains;
use messages::base::limits;
use messages::fair_pool::{Pool, Shares};
use messages::voice::prompts::speech::{self, SpeechServer, SpeechUse};
use messages::voice::prompts::{Sentence, library};
use messages::{Error, wording};
use std::time::Duration;
use tokio::time::Instant;

/// The syntheses in progress. Each may hold a file of 16 MiB.
static SYNTHESES: Pool = Pool::new(Shares { total: 16, per_account: 4, per_destination: 4 });
/// The time for a request while an administrator waits.
const INTERACTIVE_MAX: Duration = Duration::from_secs(60);
const TRANSCRIPTION_MAX: Duration = Duration::from_secs(120);

pub struct SpeechClient<'a> {
    client: ServerClient<'a>,
    pub server: SpeechServer,
}

impl<'a> SpeechClient<'a> {
    pub fn new(tier: &'a Tier, server: SpeechServer, key: String) -> Self {
        let settings = ::bots::Settings {
            kind: ::bots::Kind::Openai,
            address: server.address.clone(),
            model: server.model.clone(),
            ..::bots::Settings::default()
        };
        Self { client: ServerClient { tier, settings, key, domain: String::new() }, server }
    }

    /// The client for one of a workspace's servers, if that is set up.
    pub async fn stored(tier: &'a Tier, domain: &str, purpose: SpeechUse) -> Result<Option<Self>> {
        let stored = speech::stored(&tier.store, domain).await?;
        let Some(server) = stored.settings.server(purpose) else { return Ok(None) };
        let mut speech = Self::new(tier, server.clone(), stored.key(&tier.store, purpose)?);
        domain.clone_into(&mut speech.client.domain);
        Ok(Some(speech))
    }

    /// The client that can speak `text`, or a refusal that names the text.
    pub async fn for_speaking(tier: &'a Tier, domain: &str, text: &str) -> Result<Self> {
        let client = Self::stored(tier, domain, SpeechUse::Synthesis).await?;
        let refusal = wording!(
            "speech_not_set_up",
            "there is no audio for '{text}': set up a speech server, or record a prompt with these words",
            text
        );
        Ok(client.ok_or(Error::conflict(refusal))?)
    }

    /// The µ-law samples of a sentence, within the workspace's daily limit.
    pub async fn speak(&self, domain: &str, Sentence { text, language }: &Sentence) -> Result<Vec<u8>> {
        limits::length("text", text, library::TEXT_MAX)?;
        let account = domains::get(&self.client.tier.store, domain).await?.account;
        let _turn = SYNTHESES.take(&account, domain, 1).await;
        let amount = text.chars().count() as i64;
        let spending =
            Spending { subject: domain, domain, kind: Kind::SpokenCharacters, customers: &[], amount };
        if !daily_limits::spend_now(&self.client.tier.store, spending).await? {
            let refusal = wording!(
                "speech_budget",
                "the daily limit of characters made into speech is reached: ask an administrator to raise it"
            );
            return Err(Error::conflict(refusal).into());
        }
        let began = Instant::now();
        let voice = self.server.voice_for(language);
        let file = requests::synthesise(self.within(INTERACTIVE_MAX), voice, text).await;
        self.count_request(SpeechUse::Synthesis, file.is_ok(), began);
        let samples = conversion::from_wav(&account, file.map_err(explain)?.into()).await;
        samples.map_err(|_| explain(Cause::Broken.into()))
    }

    /// The words in a WAV file. Without a `language`, the server detects it.
    pub async fn transcribe(&self, wav: &[u8], language: &str) -> std::result::Result<Transcript, Failure> {
        let began = Instant::now();
        let transcript = requests::transcribe(self.within(TRANSCRIPTION_MAX), wav, language).await;
        self.count_request(SpeechUse::Transcription, transcript.is_ok(), began);
        transcript
    }

    fn count_request(&self, purpose: SpeechUse, is_answered: bool, began: Instant) {
        self.client.tier.state::<SpeechMetrics>().count_request(purpose, is_answered, began);
        self.client.note(purpose.word(), is_answered);
    }

    /// Sends a second of silence, to see whether the response has the form of a transcript.
    pub async fn test_transcription(&self) -> Result {
        let silence = audio::wav::write(&vec![0; audio::SAMPLE_RATE as usize]);
        requests::transcribe(self.within(INTERACTIVE_MAX), &silence, "en").await.map(drop).map_err(explain)
    }

    fn within(&self, time_max: Duration) -> Server<'_> {
        self.client.until(Instant::now() + time_max)
    }
}

/// A speech server's failure is not a server error of ours, so pages must not repeat the request.
fn explain(Failure { cause, detail, .. }: Failure) -> Problem {
    let wording = match cause {
        Cause::Late | Cause::Busy | Cause::RateLimited => {
            wording!("speech_busy", "the speech server is busy, failing or too slow: try again in a moment")
        }
        Cause::Unreachable | Cause::BadAddress => wording!(
            "speech_unreachable",
            "the speech server cannot be reached: check its address ({detail})",
            detail
        ),
        Cause::PrivateAddress => wording!(
            "speech_private",
            "the speech server has a private address: an operator can allow it with --webhook-networks"
        ),
        Cause::WrongKey | Cause::NoPermission => {
            wording!("speech_key", "the speech server rejects the key: enter one that may use this model")
        }
        Cause::NoQuota => {
            wording!("speech_quota", "the account at the speech provider has no credit left: add some there")
        }
        Cause::Broken => wording!(
            "speech_unusable",
            "the speech server's response cannot be used: it must give speech as WAV, and transcripts as JSON"
        ),
        _ => wording!(
            "speech_refused",
            "the speech server refused the request: check the address, the model and the voice ({detail})",
            detail
        ),
    };
    Error::conflict(wording).into()
}
