//! HTTP requests to the tier, retried as its real clients retry them.

use super::meter::Meter;
use super::responses::{Ignored, Problem};
use access::tls::{self, Connection, Trust};
use anyhow::Context;
use http_body_util::{BodyExt, Full, Limited};
use hyper::body::Bytes;
use hyper::client::conn::http1::{self, SendRequest};
use hyper::header::{self, HeaderMap, HeaderName, HeaderValue};
use hyper::{Request, Response, StatusCode, Uri};
use hyper_util::rt::TokioIo;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::fmt::Display;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::{Instant, sleep, timeout};

const CONNECTIONS_MAX: usize = 2_000;
const ANSWER_BYTES_MAX: usize = 32 << 20;
/// Longer than an app's poll.
pub(super) const ATTEMPT_MAX: Duration = Duration::from_secs(30);
/// As in the pages.
const CALL_MAX: Duration = Duration::from_secs(15);
/// Time after which a request is not repeated again.
const PATIENCE: Duration = Duration::from_secs(60);
pub(super) const PAUSE: Duration = Duration::from_millis(500);

#[derive(Debug, thiserror::Error)]
pub(super) enum Fault {
    #[error("{path}: {}", problem.message)]
    Refused { path: String, status: StatusCode, problem: Problem, wait: Duration },
    #[error("{0}")]
    Unreached(String),
    #[error("{0} gave an answer that is not Centralita's, or of another version")]
    Unreadable(String),
}

impl Fault {
    pub(super) fn unreached(what: &str, error: impl Display) -> Self {
        Self::Unreached(format!("{what}: {error}"))
    }

    pub(super) fn has_reason(&self, reason: &str) -> bool {
        matches!(self, Self::Refused { problem, .. } if problem.reason == reason)
    }

    /// The pause before another attempt, if one may succeed.
    fn pause(&self) -> Option<Duration> {
        match self {
            Self::Refused { status, wait, .. } => {
                // A new cluster takes a moment to reach its level.
                let is_early = self.has_reason("LEVEL_TOO_LOW");
                let is_passing =
                    is_early || *status == StatusCode::TOO_MANY_REQUESTS || status.as_u16() > 500;
                is_passing.then_some(PAUSE.max(*wait))
            }
            Self::Unreached(_) => Some(PAUSE),
            Self::Unreadable(_) => None,
        }
    }

    /// Whether the request was wrong for the present state, as when another agent was first.
    pub(super) fn is_final(&self) -> bool {
        matches!(self, Self::Refused { .. }) && self.pause().is_none()
    }
}

/// One address of the tier, and its connections.
pub(super) struct Endpoint {
    /// Scheme, host and port, as a browser writes them.
    pub(super) origin: String,
    host: String,
    /// With the port.
    address: String,
    trust: Option<Trust>,
    idle: Mutex<Vec<SendRequest<Full<Bytes>>>>,
    places: Semaphore,
}

impl Endpoint {
    pub(super) fn new(url: &str, trust: &Trust) -> anyhow::Result<Arc<Self>> {
        let wrong = || format!("'{url}' is no address of the pages: it looks like https://desk.example.com");
        let uri: Uri = url.trim().to_lowercase().parse().with_context(wrong)?;
        let (scheme, usual_port) = match uri.scheme_str() {
            Some("http") => ("http", 80),
            Some("https") => ("https", 443),
            _ => anyhow::bail!(wrong()),
        };
        let name = uri.host().with_context(wrong)?;
        let port = uri.port_u16().unwrap_or(usual_port);
        let address = format!("{name}:{port}");
        let host = if port == usual_port { name.to_owned() } else { address.clone() };
        Ok(Arc::new(Self {
            origin: format!("{scheme}://{host}"),
            host,
            address,
            trust: (scheme == "https").then(|| trust.clone()),
            idle: Mutex::default(),
            places: Semaphore::new(CONNECTIONS_MAX),
        }))
    }

    pub(super) async fn connect(&self) -> Result<Connection, Fault> {
        let connection = tls::connect(&self.address, self.trust.as_ref(), tls::HTTP_1).await;
        connection.map_err(|error| Fault::unreached(&self.origin, error))
    }

    async fn sender(&self) -> Result<SendRequest<Full<Bytes>>, Fault> {
        let take_idle = || self.idle.lock().unwrap_or_else(PoisonError::into_inner).pop();
        while let Some(mut sender) = take_idle() {
            if sender.ready().await.is_ok() {
                return Ok(sender);
            }
        }
        let handshake = http1::handshake(TokioIo::new(self.connect().await?)).await;
        let (sender, connection) = handshake.map_err(|error| Fault::unreached(&self.origin, error))?;
        tokio::spawn(connection);
        Ok(sender)
    }

    async fn exchange(&self, request: Request<Full<Bytes>>) -> Result<Response<Bytes>, Fault> {
        let _place = self.places.acquire().await;
        let mut sender = self.sender().await?;
        let response = sender.send_request(request).await;
        let (head, body) = response.map_err(|error| Fault::unreached(&self.origin, error))?.into_parts();
        let body = Limited::new(body, ANSWER_BYTES_MAX).collect().await;
        let body = body.map_err(|error| Fault::unreached(&self.origin, error))?.to_bytes();
        self.idle.lock().unwrap_or_else(PoisonError::into_inner).push(sender);
        Ok(Response::from_parts(head, body))
    }
}

/// One person or program, with its headers.
#[derive(Clone)]
pub(super) struct Caller {
    pub(super) endpoint: Arc<Endpoint>,
    pub(super) headers: HeaderMap,
    pub(super) meter: Arc<Meter>,
    patience: Duration,
    attempt_max: Duration,
}

impl Caller {
    pub(super) fn new(endpoint: &Arc<Endpoint>, meter: &Arc<Meter>) -> Self {
        let (headers, meter) = (HeaderMap::new(), Arc::clone(meter));
        Self { endpoint: Arc::clone(endpoint), headers, meter, patience: PATIENCE, attempt_max: CALL_MAX }
            .with(header::HOST, &endpoint.host)
            .with(header::ORIGIN, &endpoint.origin)
    }

    /// The tier refuses a request whose header could not be set.
    pub(super) fn with(mut self, name: HeaderName, value: &str) -> Self {
        if let Ok(value) = HeaderValue::from_str(value) {
            self.headers.insert(name, value);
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
    pub(super) async fn post(&self, path: &str, input: Value) -> Result<(), Fault> {
        self.call::<Ignored>(path, input).await.map(drop)
    }

    pub(super) async fn call<T: DeserializeOwned>(&self, path: &str, input: Value) -> Result<T, Fault> {
        let response = self.send(path, input.to_string().into()).await?;
        serde_json::from_slice(response.body()).map_err(|_| Fault::Unreadable(without_key(path)))
    }

    pub(super) async fn send(&self, path: &str, body: Bytes) -> Result<Response<Bytes>, Fault> {
        let began = Instant::now();
        loop {
            let fault = match self.attempt(path, body.clone()).await {
                Ok(response) => return Ok(response),
                Err(fault) => fault,
            };
            let Some(pause) = fault.pause().filter(|pause| began.elapsed() + *pause < self.patience) else {
                return Err(fault);
            };
            self.meter.note_retry(&fault);
            sleep(pause).await;
        }
    }

    async fn attempt(&self, path: &str, body: Bytes) -> Result<Response<Bytes>, Fault> {
        let request = Request::post(path).body(Full::new(body));
        let mut request = request.map_err(|_| Fault::Unreadable(without_key(path)))?;
        request.headers_mut().clone_from(&self.headers);
        let response = timeout(self.attempt_max, self.endpoint.exchange(request)).await;
        let response = response.map_err(|_| Fault::unreached(&without_key(path), "no answer in time"))??;
        let status = response.status();
        if status.is_success() {
            return Ok(response);
        }
        let unworded = |_| Problem { message: status.to_string(), ..Problem::default() };
        let wait_s =
            response.headers().get(header::RETRY_AFTER).and_then(|wait| wait.to_str().ok()?.parse().ok());
        Err(Fault::Refused {
            path: without_key(path),
            status,
            problem: serde_json::from_slice(response.body()).unwrap_or_else(unworded),
            wait: Duration::from_secs(wait_s.map_or(0, |seconds: u16| seconds.into())),
        })
    }
}

/// A path as it is the same for all touchpoints.
fn without_key(path: &str) -> String {
    match path.split('/').collect::<Vec<_>>()[..] {
        ["", "chat", _, call] => format!("/chat/KEY/{call}"),
        ["", "hooks", _] => "/hooks/KEY".to_owned(),
        _ => path.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_origin_is_written_as_browsers_do() {
        for (typed, origin) in [
            (" HTTPS://Desk.Example.com:443/sign-in ", "https://desk.example.com"),
            ("http://127.0.0.1:7480", "http://127.0.0.1:7480"),
            ("http://[::1]:7480/", "http://[::1]:7480"),
        ] {
            assert_eq!(Endpoint::new(typed, &Trust::System).expect(typed).origin, origin);
        }
        for typed in ["", "desk.example.com", "127.0.0.1:7480", "ftp://example.com"] {
            assert!(Endpoint::new(typed, &Trust::System).is_err(), "{typed}");
        }
    }
}
