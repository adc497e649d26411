//! Runs a POST once for each `Idempotency-Key`.

use super::call::Call;
use super::errors::{IDEMPOTENCY_KEY_REUSED, INVALID_REQUEST, REQUEST_IN_PROGRESS};
use super::operation::{Replay, Run};
use axum::response::{IntoResponse, Response};
use messages::organisation::api_requests::{self, Claim, Request as IdempotentRequest};
use serde_json::Value;
use web_base::Result;
use web_base::http::{REQUEST_MAX, Request};

pub(super) const KEY_HEADER: &str = "Idempotency-Key";
pub(super) const REPLAYED_HEADER: &str = "Idempotent-Replayed";
pub(super) const KEY_BYTES_MAX: usize = 255;

const _: () = assert!(
    (REQUEST_MAX.as_millis() as i64) < api_requests::ABANDONED_AFTER_MS,
    "a request that still runs keeps its key"
);

/// The request under its `Idempotency-Key`, if it has one. Each API key has its own.
pub(super) fn identify(request: &Request, api_key: &str, body: &Value) -> Result<Option<IdempotentRequest>> {
    let Some(header) = request.head.headers.get(KEY_HEADER) else { return Ok(None) };
    let is_valid = |key: &&str| {
        (1..=KEY_BYTES_MAX).contains(&key.len()) && key.bytes().all(|byte| byte.is_ascii_graphic())
    };
    let key = header.to_str().ok().filter(is_valid).ok_or_else(|| {
        INVALID_REQUEST.problem(format!(
            "{KEY_HEADER}: give 1 to {KEY_BYTES_MAX} ASCII characters without spaces, such as a UUID"
        ))
    })?;
    let mut body = body.clone();
    body.sort_all_objects();
    let content = format!("{} {body}", request.head.uri.path());
    Ok(Some(IdempotentRequest::new(&request.tier.store, api_key, key, &content)))
}

pub(super) async fn run_once(
    call: &Call,
    request: &IdempotentRequest,
    run: Run,
    replay: Replay,
) -> Result<Response> {
    match api_requests::claim(call.store(), request).await? {
        Claim::New => run_claimed(call, request, run).await,
        Claim::Done(id) => Ok(([(REPLAYED_HEADER, "true")], replay(call, &id).await?).into_response()),
        Claim::Running => {
            Err(REQUEST_IN_PROGRESS.problem("this request is still running: try again shortly"))
        }
        Claim::Different => Err(IDEMPOTENCY_KEY_REUSED
            .problem(format!("this {KEY_HEADER} was used for a different request: choose a new one"))),
    }
}

async fn run_claimed(call: &Call, request: &IdempotentRequest, run: Run) -> Result<Response> {
    let outcome = run(call).await;
    let noted = match &outcome {
        Ok(outcome) => finish(call, request, &outcome.result_id).await,
        Err(_) => api_requests::release(call.store(), request).await,
    };
    if let Err(error) = noted {
        tracing::warn!(key = call.key.id, %error, "the outcome of a request with an idempotency key was not stored");
    }
    Ok(outcome?.response)
}

async fn finish(call: &Call, request: &IdempotentRequest, result_id: &str) -> messages::Result {
    let tx = call.store().begin().await?;
    api_requests::finish(&tx, request, result_id).await?;
    tx.commit().await
}
