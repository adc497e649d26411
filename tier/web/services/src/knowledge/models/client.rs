//! One model server with its key. Only this module's neighbours, which mask, can send it arbitrary text.

use crate::knowledge::Knowledge;
use ::bots::remote::embeddings;
use ::bots::remote::openai::{self, Completion};
use ::bots::{Cause, Failure};
use ::knowledge::search::{Embedding, Passage};
use articles::models::{ModelServer, ServerKind, Stored};
use tokio::time::Instant;
use web_base::Tier;
use web_base::servers::client::ServerClient;

/// A longer text is cut before it is embedded.
const EMBEDDED_CHARACTERS_MAX: usize = 2_000;
/// A token has at least one byte, so this fits a model for 512 tokens in any script.
const SHORT_TEXT_BYTES: usize = 500;
const PASSAGES: &str = "passage_embeddings";

pub struct ModelClient<'a>(ServerClient<'a>);

impl<'a> ModelClient<'a> {
    pub fn new(tier: &'a Tier, server: &ModelServer, key: String) -> Self {
        Self(ServerClient { tier, settings: server.client_settings(), key, domain: String::new() })
    }

    /// The client for one of a workspace's servers, if that is set up.
    pub fn stored(tier: &'a Tier, stored: &Stored, kind: ServerKind) -> messages::Result<Option<Self>> {
        let Some(server) = stored.settings.server(kind) else { return Ok(None) };
        let key = stored.key(&tier.store, kind)?;
        Ok(Some(Self(ServerClient {
            tier,
            settings: server.client_settings(),
            key,
            domain: stored.domain.clone(),
        })))
    }

    /// Sends a fixed text, to see whether the server gives a usable response.
    pub async fn test(&self, kind: ServerKind) -> Result<(), Failure> {
        let deadline = self.deadline();
        match kind {
            ServerKind::LanguageModel => {
                self.complete("Reply with one word.", "Say hello.", deadline).await?.text.map(drop)
            }
            ServerKind::Embeddings => self.embed("test", &["Hello", "Goodbye"], deadline).await.map(drop),
        }
    }

    /// The embeddings of one batch of published passages, in their order. A single one is shortened if necessary.
    pub(crate) async fn embed_passages(&self, passages: &[&Passage]) -> Result<Vec<Embedding>, Failure> {
        let texts: Vec<String> = passages.iter().map(|passage| passage.text_to_embed()).collect();
        let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
        let deadline = self.deadline();
        let fetched = self.embed(PASSAGES, &texts, deadline).await;
        // llama.cpp reports too many tokens as a failure of its own, which reads as `Busy`.
        let may_be_too_long = |cause| matches!(cause, Cause::TooLong | Cause::Refused | Cause::Busy);
        match (fetched, &texts[..]) {
            (Err(failure), [text]) if may_be_too_long(failure.cause) && text.len() > SHORT_TEXT_BYTES => {
                let start = &text[..text.floor_char_boundary(SHORT_TEXT_BYTES)];
                self.embed(PASSAGES, &[start], deadline).await
            }
            (fetched, _) => fetched,
        }
    }

    /// The deadline of a request that begins now.
    pub(super) fn deadline(&self) -> Instant {
        Instant::now() + self.0.settings.time_limit()
    }

    pub(super) async fn complete(
        &self,
        instructions: &str,
        input: &str,
        deadline: Instant,
    ) -> Result<Completion, Failure> {
        let completion = openai::complete_text(self.0.until(deadline), instructions, input).await;
        self.0.note("language_model", completion.is_ok());
        completion
    }

    /// `purpose` labels the metrics.
    pub(super) async fn embed(
        &self,
        purpose: &'static str,
        texts: &[&str],
        deadline: Instant,
    ) -> Result<Vec<Embedding>, Failure> {
        let metrics = &self.0.tier.state::<Knowledge>().models.metrics;
        let began = Instant::now();
        let fetched = embeddings::fetch_vectors(self.0.until(deadline), texts, EMBEDDED_CHARACTERS_MAX).await;
        metrics.count(purpose, fetched.as_ref().err(), began);
        self.0.note("embeddings", fetched.is_ok());
        let fetched = fetched?;
        if let Some(usage) = fetched.usage {
            metrics.count_embedding_tokens(purpose, usage.prompt_tokens.into());
        }
        let embeddings: Option<Vec<_>> =
            fetched.vectors.iter().map(|vector| Embedding::new(vector)).collect();
        embeddings.ok_or_else(|| Cause::Broken.with("an embedding has unusable numbers"))
    }
}
