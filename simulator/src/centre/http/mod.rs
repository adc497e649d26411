//! HTTP requests to the tier, retried as its real clients retry them.

mod endpoint;
mod fault;
mod response;
mod wire;

pub(super) use endpoint::Endpoint;
pub(super) use fault::Fault;
pub(super) use response::Response;
pub(super) use wire::{Stream, Wire};

use super::meter::Meter;
use super::responses::{Ignored, Problem};
use hyper::header::{self, HeaderName, HeaderValue};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt::Display;
use std::io::Write;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

/// Longer than an app's poll.
pub(super) const ATTEMPT_MAX: Duration = Duration::from_secs(30);
/// As in the pages.
const CALL_MAX: Duration = Duration::from_secs(15);
/// Time after which a request is not repeated again.
const PATIENCE: Duration = Duration::from_secs(60);
pub(super) const PAUSE: Duration = Duration::from_millis(500);

/// One person or program, with its headers.
#[derive(Clone)]
pub(super) struct Caller {
    endpoints: Arc<[Arc<Endpoint>]>,
    /// The place of the one that it uses. It moves on when that fails, as a load balancer would.
    place: Arc<AtomicUsize>,
    /// Their lines, as they are sent.
    headers: Arc<str>,
    pub(super) meter: Arc<Meter>,
    patience: Duration,
    attempt_max: Duration,
}

impl Caller {
    pub(super) fn new(endpoints: &[Arc<Endpoint>], place: usize, meter: &Arc<Meter>) -> Self {
        Self {
            endpoints: endpoints.into(),
            place: Arc::new(AtomicUsize::new(place % endpoints.len())),
            headers: Arc::default(),
            meter: Arc::clone(meter),
            patience: PATIENCE,
            attempt_max: CALL_MAX,
        }
    }

    pub(super) fn endpoint(&self) -> &Arc<Endpoint> {
        &self.endpoints[self.place.load(Ordering::Relaxed)]
    }

    pub(super) fn endpoint_count(&self) -> usize {
        self.endpoints.len()
    }

    /// Takes the endpoint after one that has failed.
    pub(super) fn leave(&self, failed: &Arc<Endpoint>) {
        let place = self.endpoints.iter().position(|endpoint| Arc::ptr_eq(endpoint, failed));
        self.place.store(place.map_or(0, |place| (place + 1) % self.endpoints.len()), Ordering::Relaxed);
    }

    /// For requests that no other instance would accept.
    pub(super) fn pinned(self) -> Self {
        Self { endpoints: [Arc::clone(self.endpoint())].into(), place: Arc::default(), ..self }
    }

    /// Adds a header. The tier refuses a request whose header could not be set.
    pub(super) fn with(mut self, name: HeaderName, value: &str) -> Self {
        if HeaderValue::from_str(value).is_ok() {
            self.headers = [&self.headers, name.as_str(), ": ", value, "\r\n"].concat().into();
        }
        self
    }

    pub(super) fn bearing(self, token: &str) -> Self {
        self.with(header::AUTHORIZATION, &format!("Bearer {token}"))
    }

    pub(super) fn with_patience(self, patience: Duration) -> Self {
        Self { patience, ..self }
    }

    /// For calls that the tier answers only when it has news.
    pub(super) fn polling(self) -> Self {
        Self { attempt_max: ATTEMPT_MAX, ..self }
    }

    /// A call whose answer does not matter.
    pub(super) async fn post(&self, path: &str, input: impl Serialize) -> Result<(), Fault> {
        self.call::<Ignored>(path, input).await.map(drop)
    }

    pub(super) async fn call<T: DeserializeOwned>(
        &self,
        path: &str,
        input: impl Serialize,
    ) -> Result<T, Fault> {
        let response = self.send(path, &serde_json::to_vec(&input).expect("its keys are texts")).await?;
        serde_json::from_slice(&response.body).map_err(|_| Fault::Unreadable(without_key(path)))
    }

    pub(super) async fn send(&self, path: &str, body: &[u8]) -> Result<Response, Fault> {
        self.request("POST", path, body).await
    }

    /// Loads a page or one of its files. Its body may be compressed.
    pub(super) async fn load(&self, path: &str) -> Result<Response, Fault> {
        let browser =
            self.clone().with(header::ACCEPT, "text/html,*/*").with(header::ACCEPT_ENCODING, "gzip");
        browser.request("GET", path, &[]).await
    }

    async fn request(&self, method: &str, path: &str, body: &[u8]) -> Result<Response, Fault> {
        let began = Instant::now();
        loop {
            let endpoint = self.endpoint();
            let fault = match self.attempt(endpoint, method, path, body).await {
                Ok(response) => return Ok(response),
                Err(fault) => fault,
            };
            if matches!(fault, Fault::Unreached(_)) {
                self.leave(endpoint);
            }
            let Some(pause) = fault.pause().filter(|pause| began.elapsed() + *pause < self.patience) else {
                return Err(fault);
            };
            self.meter.note_retry(&fault);
            sleep(pause).await;
        }
    }

    async fn attempt(
        &self,
        endpoint: &Endpoint,
        method: &str,
        path: &str,
        body: &[u8],
    ) -> Result<Response, Fault> {
        let request = |output: &mut Vec<u8>| {
            self.write_head(output, endpoint, method, path, format_args!("content-length: {}", body.len()));
            output.extend_from_slice(body);
        };
        let response = timeout(self.attempt_max, endpoint.exchange(request)).await;
        let response = response.map_err(|_| Fault::unreached(&without_key(path), "no answer in time"))??;
        let status = response.status;
        if status.is_success() {
            return Ok(response);
        }
        let unworded = |_| Problem { message: status.to_string(), ..Problem::default() };
        Err(Fault::Refused {
            path: without_key(path),
            status,
            problem: serde_json::from_slice(&response.body).unwrap_or_else(unworded),
            wait: response.retry_after,
        })
    }

    /// Writes a request's head, with the caller's headers and one or more of the request's own.
    pub(super) fn write_head(
        &self,
        output: &mut Vec<u8>,
        endpoint: &Endpoint,
        method: &str,
        path: &str,
        own: impl Display,
    ) {
        let (Endpoint { host, origin, .. }, headers) = (endpoint, &self.headers);
        write!(
            output,
            "{method} {path} HTTP/1.1\r\nhost: {host}\r\norigin: {origin}\r\n{headers}{own}\r\n\r\n"
        )
        .expect("a vector takes every byte");
    }
}

/// A path as it is the same for all touchpoints.
fn without_key(path: &str) -> String {
    match path.split('/').collect::<Vec<_>>()[..] {
        ["", "chat", _, call] => format!("/chat/KEY/{call}"),
        ["", "api", "directory", _] => "/api/directory/HASH".to_owned(),
        ["", "hooks", _] => "/hooks/KEY".to_owned(),
        _ => path.to_owned(),
    }
}
