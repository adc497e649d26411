//! The endpoints that work on customers' recent questions.
//!
//! Conversations that the caller may not read are not even counted, since a draft could probe them for a word.

use crate::done;
use ::articles::insights::dismissals;
use ::articles::insights::questions::Question;
use ::articles::library::ArticleText;
use ::knowledge::search::{Audience, Document};
use messages::organisation::rights::Right;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, requests};
use web_services::knowledge::questions::missing::{MissingArticles, missing};
use web_services::knowledge::questions::replay::{ArticleReplay, replay};
use web_services::knowledge::questions::sample::examine;

#[derive(serde::Deserialize, ts_rs::TS)]
pub(super) struct ArticleReplayRequest {
    /// 0 for an article that is not saved yet.
    #[serde(default)]
    id: i64,
    language: String,
    title: String,
    body: String,
    audience: Audience,
}

requests! {
    pub(super) struct MissingArticlesRequest {
        /// Whether to list the dismissed questions instead of the others.
        is_dismissed: bool,
    }

    pub(super) struct QuestionFingerprints {
        fingerprints: Vec<String>,
    }
}

pub(super) async fn replay_draft(caller: &Caller, request: ArticleReplayRequest) -> Result<ArticleReplay> {
    let ArticleReplayRequest { id, language, title, body, audience } = request;
    let ArticleText { language, title, body } = ArticleText { language, title, body }.cleaned()?;
    let draft = Document { id, language, title, body, audience };
    let area = caller.area(Right::ViewConversations);
    examine(&caller.tier, &caller.domain, area, move |sample| replay(&sample, draft)).await
}

pub(super) async fn list_missing(
    caller: &Caller,
    request: MissingArticlesRequest,
) -> Result<MissingArticles> {
    let store = caller.store().clone();
    let domain = caller.domain.id.clone();
    let dismissed = dismissals::all(&store, &domain).await?;
    let is_listed = move |fingerprint: &str| dismissed.contains(fingerprint) == request.is_dismissed;
    let fingerprint = move |question: &Question| dismissals::fingerprint(&store, &domain, &question.words);
    let area = caller.area(Right::ViewConversations);
    examine(&caller.tier, &caller.domain, area, move |sample| missing(sample, fingerprint, is_listed)).await
}

pub(super) async fn dismiss(caller: &Caller, request: QuestionFingerprints) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    dismissals::add(&tx, &caller.domain.id, &request.fingerprints).await?;
    done(tx).await
}

pub(super) async fn restore(caller: &Caller, request: QuestionFingerprints) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    dismissals::remove(&tx, &caller.domain.id, &request.fingerprints).await?;
    done(tx).await
}
