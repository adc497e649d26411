//! Interprets Slack's responses. A failure after which the message may have been posted has the cause
//! [`Cause::NoAnswer`].

use super::errors::refusal;
use crate::http_client::Response;
use outside::{Cause, Fault};
use serde::Deserialize;

/// A response of the Web API, whose failures have the status 200 too.
#[derive(Deserialize)]
pub(super) struct ApiResponse {
    ok: bool,
    #[serde(default)]
    error: String,
    /// The scope that is missing.
    #[serde(default)]
    needed: String,
    #[serde(default)]
    pub(super) channel: String,
    #[serde(default)]
    pub(super) ts: String,
    #[serde(default)]
    pub(super) team: String,
}

pub(super) fn of_api(response: &Response) -> Result<ApiResponse, Fault> {
    if !response.status.is_success() {
        let code = response.json::<ApiResponse>().map(|parsed| parsed.error).unwrap_or_default();
        return Err(refusal(response, &code, &response.text()));
    }
    // The message may have been posted even if the response cannot be parsed.
    let parsed: ApiResponse = response.json().map_err(|fault| Fault { cause: Cause::NoAnswer, ..fault })?;
    if parsed.ok {
        return Ok(parsed);
    }
    Err(refusal(response, &parsed.error, &format!("{} {}", parsed.error, parsed.needed)))
}

/// An incoming webhook responds with a single word.
pub(super) fn of_webhook(response: &Response) -> Result<(), Fault> {
    if response.status.is_success() {
        return Ok(());
    }
    let word = response.text();
    Err(refusal(response, &word, &word))
}
