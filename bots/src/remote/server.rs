//! Requests to a bot's server, and the causes of their failures.

use crate::{Cause, Failure, Settings};
use access::http::{self, Client};
use hyper::body::Bytes;
use hyper::header::{AUTHORIZATION, CONTENT_TYPE};
use hyper::{Request, StatusCode};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

/// Bytes of a bot's answer.
pub(super) const BODY_MAX: usize = 256 << 10;
/// The pause before a repeat, unless the server asks for a longer one.
const PAUSE: Duration = Duration::from_millis(500);

/// A bot's server, for one turn.
#[derive(Clone, Copy)]
pub struct Server<'a> {
    /// The client that checks its address.
    pub client: &'a Client,
    /// The bot's settings.
    pub settings: &'a Settings,
    /// The key, or a webhook's signing secret; optional.
    pub secret: &'a str,
    /// The present in Unix milliseconds.
    pub now: i64,
    /// The end of the turn's time.
    pub deadline: Instant,
}

/// A whole answer.
pub(super) struct Response {
    pub(super) status: StatusCode,
    pub(super) body: Bytes,
    pause: Duration,
}

impl Server<'_> {
    /// A POST of JSON with the key. `path` is added to the bot's address, unless that ends with it.
    pub(super) fn post(&self, path: &str, body: &impl Serialize) -> Result<Request<String>, Failure> {
        let uri = http::target(&joined(&self.settings.address, path)).map_err(|_| Cause::BadAddress)?;
        let mut request = Request::post(uri).header(CONTENT_TYPE, "application/json");
        if !self.secret.is_empty() {
            request = request.header(AUTHORIZATION, format!("Bearer {}", self.secret));
        }
        let body = serde_json::to_string(body).expect("requests have text keys");
        request.body(body).map_err(|_| Cause::WrongKey.with("the key does not fit a header"))
    }

    /// Sends a request once.
    pub(super) async fn send(&self, request: Request<String>, bytes_max: usize) -> Result<Response, Failure> {
        self.exchange(request, bytes_max).await?.accepted()
    }

    /// Sends a request, and once more after a failure that may pass, if the time allows.
    pub(super) async fn send_twice(
        &self,
        request: Request<String>,
        bytes_max: usize,
    ) -> Result<Response, Failure> {
        let first = self.exchange(request.clone(), bytes_max).await;
        let pause = first.as_ref().map_or(PAUSE, |response| response.pause.max(PAUSE));
        let has_time = pause < self.deadline.saturating_duration_since(Instant::now());
        match first.and_then(Response::accepted) {
            Err(Failure { cause: Cause::Busy | Cause::Unreachable, .. }) if has_time => {
                tokio::time::sleep(pause).await;
                self.send(request, bytes_max).await
            }
            outcome => outcome,
        }
    }

    async fn exchange(&self, request: Request<String>, bytes_max: usize) -> Result<Response, Failure> {
        let exchange = async {
            let answer = self.client.send(request).await.map_err(unanswered)?;
            let pause_ms = channels::http::retry_after_ms(&answer.headers, self.now);
            let status = answer.status;
            let body =
                answer.body(bytes_max).await.map_err(|failure| Cause::Broken.with(failure.to_string()))?;
            Ok(Response { status, body, pause: Duration::from_millis(pause_ms.max(0) as u64) })
        };
        timeout_at(self.deadline, exchange).await.map_err(|_| Cause::Late)?
    }
}

impl Response {
    fn accepted(self) -> Result<Self, Failure> {
        if self.status.is_success() { Ok(self) } else { Err(refusal(self.status, &self.body)) }
    }
}

fn joined(address: &str, path: &str) -> String {
    let (base, query) = address.split_at(address.find('?').unwrap_or(address.len()));
    let base = base.trim_end_matches('/');
    if path.is_empty() {
        return address.to_owned();
    }
    format!("{}{path}{query}", base.strip_suffix(path).unwrap_or(base))
}

fn unanswered(failure: http::Failure) -> Failure {
    match failure {
        http::Failure::Private => Cause::PrivateAddress.into(),
        http::Failure::Insecure => Cause::BadAddress.with(failure.to_string()),
        http::Failure::Unreachable(cause) | http::Failure::Unanswered(cause) => {
            Cause::Unreachable.with(cause)
        }
    }
}

/// An error in OpenAI's form. Its message is not read: it may quote the key or the customer.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Refusal {
    error: Reason,
}

/// Servers put a text, a number or nothing into each.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Reason {
    code: Value,
    r#type: Value,
}

fn refusal(status: StatusCode, body: &[u8]) -> Failure {
    let Refusal { error } = serde_json::from_slice(body).unwrap_or_default();
    let is = |word: &str| error.code == word || error.r#type == word;
    let cause = match status.as_u16() {
        _ if is("insufficient_quota") => Cause::NoQuota,
        _ if is("context_length_exceeded") || is("exceed_context_size_error") => Cause::TooLong,
        _ if is("model_not_found") => return Cause::Refused.with("it has no model of this name"),
        300..=399 | 404 | 405 => Cause::BadAddress,
        401 | 403 => Cause::WrongKey,
        402 => Cause::NoQuota,
        408 | 429 | 500.. => Cause::Busy,
        _ => Cause::Refused,
    };
    cause.with(format!("HTTP {}", status.as_u16()))
}

/// Reads an answer. A failure names the place alone, since the parser's words quote the text.
pub(super) fn read<T: DeserializeOwned>(body: &[u8]) -> Result<T, Failure> {
    serde_json::from_slice(body.strip_prefix("\u{feff}".as_bytes()).unwrap_or(body)).map_err(|error| {
        let fault = if error.is_data() { "an unknown, missing or mistyped field" } else { "no JSON" };
        Cause::Broken.with(format!("{fault} at line {}, column {}", error.line(), error.column()))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_is_added_once() {
        for (address, expected) in [
            ("https://a.test/v1", "https://a.test/v1/embeddings"),
            ("https://a.test/v1/", "https://a.test/v1/embeddings"),
            ("https://a.test/v1/embeddings", "https://a.test/v1/embeddings"),
            ("https://a.test/m?api-version=1", "https://a.test/m/embeddings?api-version=1"),
        ] {
            assert_eq!(joined(address, "/embeddings"), expected);
        }
    }

    #[test]
    fn a_refusal_has_its_cause_and_none_of_the_servers_words() {
        for (status, body, expected) in [
            (401, r#"{"error":{"message":"Incorrect key: sk-1","code":"invalid_api_key"}}"#, Cause::WrongKey),
            (429, r#"{"error":{"type":"insufficient_quota","code":null}}"#, Cause::NoQuota),
            (429, r#"{"error":{"code":"rate_limit_exceeded"}}"#, Cause::Busy),
            (400, r#"{"error":{"code":"context_length_exceeded"}}"#, Cause::TooLong),
            (400, r#"{"error":{"code":400,"type":"exceed_context_size_error"}}"#, Cause::TooLong),
            (400, r#"{"error":"no tools"}"#, Cause::Refused),
            (503, "<html>", Cause::Busy),
            (302, "", Cause::BadAddress),
            (404, "", Cause::BadAddress),
        ] {
            let failure = refusal(StatusCode::from_u16(status).unwrap(), body.as_bytes());
            assert_eq!(failure, expected.with(format!("HTTP {status}")), "{body}");
        }
    }
}
