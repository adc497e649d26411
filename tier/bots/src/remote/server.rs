//! Requests to a bot's server.

use super::errors::{self, ErrorBody};
use super::retry_after;
use crate::{Cause, Failure, Kind, Settings};
use access::http::{self, Client};
use hyper::body::Bytes;
use hyper::header::{AUTHORIZATION, CONTENT_TYPE};
use hyper::{HeaderMap, Request, StatusCode};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::pin::Pin;
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

/// The size limit of a response.
pub(super) const BODY_MAX: usize = 256 << 10;
/// The pause before a repeat, unless the server asks for a longer one.
const PAUSE: Duration = Duration::from_millis(500);

/// Shares a pause that the server has asked for with the bot's other turns.
pub trait Pauses: Sync {
    /// Returns when the other turns can see the pause.
    fn begin(&self, pause: Duration) -> Pin<Box<dyn Future<Output = ()> + Send + '_>>;
}

/// For a caller that has no other requests to hold back.
pub struct NoPauses;

impl Pauses for NoPauses {
    fn begin(&self, _: Duration) -> Pin<Box<dyn Future<Output = ()> + Send + '_>> {
        Box::pin(std::future::ready(()))
    }
}

/// A bot's server, for one turn.
#[derive(Clone, Copy)]
#[allow(missing_docs)]
pub struct Server<'a> {
    /// The HTTP client, which rejects private addresses.
    pub client: &'a Client,
    pub settings: &'a Settings,
    /// The key, or a webhook's signing secret. May be empty.
    pub secret: &'a str,
    /// The current time in Unix milliseconds.
    pub now: i64,
    pub deadline: Instant,
    pub pauses: &'a dyn Pauses,
}

/// A response with its complete body.
pub(super) struct Response {
    pub(super) status: StatusCode,
    pub(super) body: Bytes,
    headers: HeaderMap,
}

/// A failed request.
struct FailedRequest {
    failure: Failure,
    /// The pause that the server has asked for.
    pause: Option<Duration>,
}

impl Server<'_> {
    /// Builds an authenticated JSON POST. `path` is appended to the bot's URL, unless that already ends with it.
    pub(super) fn post(&self, path: &str, body: &impl Serialize) -> Result<Request<String>, Failure> {
        let body = serde_json::to_string(body).expect("requests have text keys");
        self.post_as(path, "application/json", body)
    }

    /// As [`Self::post`], for a body of any type.
    pub(super) fn post_as<B>(&self, path: &str, content_type: &str, body: B) -> Result<Request<B>, Failure> {
        let uri = http::target(&joined(&self.settings.address, path)).map_err(|_| Cause::BadAddress)?;
        let mut request = Request::post(uri).header(CONTENT_TYPE, content_type);
        if !self.secret.is_empty() {
            request = request.header(AUTHORIZATION, format!("Bearer {}", self.secret));
        }
        request.body(body).map_err(|_| Cause::WrongKey.with("the key does not fit a header"))
    }

    /// Sends a request once.
    pub(super) async fn send(
        &self,
        request: Request<impl Into<Bytes>>,
        bytes_max: usize,
    ) -> Result<Response, Failure> {
        self.attempt(request, bytes_max).await.map_err(|refusal| refusal.failure)
    }

    /// Sends a request, and retries it once after a temporary failure if there is time.
    pub(super) async fn send_twice(
        &self,
        request: Request<String>,
        bytes_max: usize,
    ) -> Result<Response, Failure> {
        let FailedRequest { failure, pause } = match self.attempt(request.clone(), bytes_max).await {
            Ok(response) => return Ok(response),
            Err(refusal) => refusal,
        };
        let pause = pause.unwrap_or_default().max(PAUSE);
        if !failure.cause.is_temporary() || Instant::now() + pause >= self.deadline {
            return Err(failure);
        }
        tokio::time::sleep(pause).await;
        self.send(request, bytes_max).await
    }

    async fn attempt(
        &self,
        request: Request<impl Into<Bytes>>,
        bytes_max: usize,
    ) -> Result<Response, FailedRequest> {
        let response = self
            .round_trip(request, bytes_max)
            .await
            .map_err(|failure| FailedRequest { failure, pause: None })?;
        if response.status.is_success() {
            return Ok(response);
        }
        let error = ErrorBody::read(&response.body);
        let failure = match self.settings.kind {
            Kind::Openai | Kind::BuiltIn => error.failure(response.status, &response.headers, self.secret),
            Kind::Webhook | Kind::Rasa => errors::failure_of_status(response.status),
        };
        let pause = retry_after::read(&response.headers, &error.message, self.now);
        let pause = pause.filter(|_| failure.cause.is_temporary());
        if let Some(pause) = pause {
            self.pauses.begin(pause).await;
        }
        Err(FailedRequest { failure, pause })
    }

    async fn round_trip(
        &self,
        request: Request<impl Into<Bytes>>,
        bytes_max: usize,
    ) -> Result<Response, Failure> {
        let round_trip = async {
            let mut answer = self.client.send(request).await.map_err(unanswered)?;
            let headers = std::mem::take(&mut answer.headers);
            let status = answer.status;
            let body =
                answer.body(bytes_max).await.map_err(|failure| Cause::Broken.with(failure.to_string()))?;
            Ok(Response { status, body, headers })
        };
        timeout_at(self.deadline, round_trip).await.map_err(|_| Cause::Late)?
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

/// Parses a response. An error gives only the position, because the parser's message would quote the text.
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
}
