//! The endpoints for a workspace's model servers, their uses and masking.

use crate::feature::Feature;
use crate::feature::endpoints;
use ::articles::models::embedding_progress::{self, EmbeddingProgress};
use ::articles::models::{self, Change, ModelServer, ServerKind, Settings, Use};
use ::bots::Failure;
use ::knowledge::masking::{Masker, Rules};
use messages::accounts::daily_limits::{self, Entry, Limit};
use messages::base::limits;
use messages::organisation::rights::Right::ManageKnowledge;
use std::collections::BTreeMap;
use tokio::time::Instant;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers, requests};
use web_base::http::Rate;
use web_services::knowledge::models::ModelClient;

const TESTS: Rate = Rate(20, "tests of models");
const SAMPLE_MAX: usize = 2_000;

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ManageKnowledge]:
            "knowledge/settings/get" => get,
            "knowledge/settings/save" => save,
            "knowledge/settings/test" => test,
            "knowledge/settings/progress" => progress,
            "knowledge/settings/mask" => mask;
    },
    not_audited: &["knowledge/settings/get", "knowledge/settings/progress", "knowledge/settings/mask"],
    audit_subjects: &[
        ("knowledge/settings/save", "/settings/language_model/model"),
        ("knowledge/settings/test", "/server/model"),
    ],
    with_large_body: &[],
};

requests! {
    pub(crate) struct SaveModelSettings {
        /// The revision that was edited. It is empty before the first save.
        revision: String,
        settings: Settings,
        /// The keys that change. An empty one removes the stored key.
        keys: BTreeMap<ServerKind, String>,
        /// The daily limits that change. `None` stands for the default.
        daily_limits: BTreeMap<Use, Option<i64>>,
    }

    pub(crate) struct ModelTestRequest {
        kind: ServerKind,
        server: ModelServer,
        /// Without one, the stored key is used if the address is the stored one.
        key: Option<String>,
    }

    pub(crate) struct MaskingSample {
        rules: Rules,
        text: String,
    }
}

answers! {
    pub(crate) struct ModelOverview {
        revision: String,
        settings: Settings,
        /// The values that the form of a new server starts with.
        new_server: ModelServer,
        servers_with_key: Vec<ServerKind>,
        daily_limits: BTreeMap<Use, Entry>,
    }

    pub(crate) struct ModelTestResult {
        failure: Option<Failure>,
        time_ms: i64,
    }

    pub(crate) struct EmbeddingStatus {
        progress: Option<EmbeddingProgress>,
    }

    pub(crate) struct MaskedSample {
        text: String,
    }
}

async fn get(caller: &Caller, _: Nothing) -> Result<ModelOverview> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let stored = models::stored(store, domain).await?;
    let mut servers_with_key = Vec::new();
    for kind in [ServerKind::LanguageModel, ServerKind::Embeddings] {
        if !stored.key(store, kind)?.is_empty() {
            servers_with_key.push(kind);
        }
    }
    let entries = daily_limits::list(store, domain).await?;
    let limit_of = |purpose: Use| {
        let kind = purpose.daily_limit()?;
        let unused = || Entry { kind, default: kind.default_limit(), ..Entry::default() };
        Some((purpose, entries.iter().find(|entry| entry.kind == kind).cloned().unwrap_or_else(unused)))
    };
    Ok(ModelOverview {
        revision: stored.revision,
        settings: stored.settings.0,
        new_server: ModelServer::default(),
        servers_with_key,
        daily_limits: Use::ALL.into_iter().filter_map(limit_of).collect(),
    })
}

async fn save(caller: &Caller, request: SaveModelSettings) -> Result<ModelOverview> {
    let domain = &caller.domain.id;
    let mut tx = caller.store().begin().await?;
    let change = Change { revision: request.revision, settings: request.settings, keys: request.keys };
    models::save(&mut tx, domain, change).await?;
    for (purpose, total) in request.daily_limits {
        let kind = purpose.daily_limit().ok_or(messages::Error::Unknown("limit"))?;
        let limit = Limit { total, per_customer: None };
        daily_limits::save(&mut tx, domain, daily_limits::Change { id: domain.clone(), kind, limit }).await?;
    }
    tx.commit().await?;
    get(caller, Nothing {}).await
}

/// Tries a server as it stands in the form, before it is saved.
async fn test(caller: &Caller, request: ModelTestRequest) -> Result<ModelTestResult> {
    let server = models::checked_server(&request.server)?;
    caller.tier.limiter.take(TESTS, &caller.domain.account)?;
    let stored = models::stored(caller.store(), &caller.domain.id).await?;
    let key = stored.key_for(caller.store(), request.kind, &server, request.key.as_deref())?;
    let began = Instant::now();
    let failure = ModelClient::new(&caller.tier, &server, key).test(request.kind).await.err();
    Ok(ModelTestResult { failure, time_ms: began.elapsed().as_millis() as i64 })
}

async fn progress(caller: &Caller, _: Nothing) -> Result<EmbeddingStatus> {
    Ok(EmbeddingStatus { progress: embedding_progress::get(caller.store(), &caller.domain.id).await? })
}

/// Shows what a server would get of a text.
async fn mask(_: &Caller, sample: MaskingSample) -> Result<MaskedSample> {
    limits::length("text", &sample.text, SAMPLE_MAX)?;
    let rules = models::checked_masking(sample.rules)?;
    Ok(MaskedSample { text: Masker::new(&rules).mask(&sample.text) })
}
