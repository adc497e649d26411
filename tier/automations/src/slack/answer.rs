//! The meaning of Slack's answers. Whatever may have posted has the cause [`Cause::NoAnswer`].

use super::errors::refusal;
use crate::http_client::Reply;
use outside::{Cause, Fault};
use serde::Deserialize;

/// An answer of the Web API, whose failures have the status 200 too.
#[derive(Deserialize)]
pub(super) struct Answer {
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

pub(super) fn of_api(reply: &Reply) -> Result<Answer, Fault> {
    if !reply.status.is_success() {
        let code = reply.json::<Answer>().map(|answer| answer.error).unwrap_or_default();
        return Err(refusal(reply, &code, &reply.text()));
    }
    // A success that cannot be read may be one all the same.
    let answer: Answer = reply.json().map_err(|fault| Fault { cause: Cause::NoAnswer, ..fault })?;
    if answer.ok {
        return Ok(answer);
    }
    Err(refusal(reply, &answer.error, &format!("{} {}", answer.error, answer.needed)))
}

/// A webhook answers with one word.
pub(super) fn of_webhook(reply: &Reply) -> Result<(), Fault> {
    if reply.status.is_success() {
        return Ok(());
    }
    let word = reply.text();
    Err(refusal(reply, &word, &word))
}
