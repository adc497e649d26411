//! A client of an installation's REST API, for all commands. The key's rights and the audit log apply.

use crate::Result;
use crate::backoff::{Backoff, OUTAGE_MAX, header_number};
use access::http::Client;
use bytes::Bytes;
use hyper::header::{AUTHORIZATION, CONTENT_TYPE};
use hyper::{HeaderMap, Method, Request, StatusCode};
use node::failure::{Failure, Kind};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::time::Duration;
use url::form_urlencoded::byte_serialize;

/// Not a flag, which other users of the machine could read.
const KEY: &str = "CENTRALITA_API_KEY";
pub(crate) const KEY_REMEDY: &str = "create a key under Administration, API keys";
const AUTHORITY_REMEDY: &str = "set SSL_CERT_FILE to the file of the installation's certificate authority";
const JSON: &str = "application/json";
/// A little more than the server gives a request.
const REQUEST_MAX: Duration = Duration::from_secs(130);
const ANSWER_BYTES_MAX: usize = 256 << 20;
/// The longest total wait for a server that asks to try again. It outlasts another apply.
const WAITING_MAX: Duration = Duration::from_secs(150);

/// The scheme and the host of the address that a user has given with `--url`.
///
/// # Errors
/// When it is neither https nor on loopback.
pub fn origin(url: &str) -> Result<String> {
    let uri = access::http::check(url.trim()).map_err(|_| {
        Failure::new(
            Kind::Config,
            "--url must look like https://desk.example.com, or http://127.0.0.1:7480 on this machine",
        )
    })?;
    let authority = uri.authority().map_or("", |authority| authority.as_str());
    Ok(format!("{}://{authority}", uri.scheme_str().unwrap_or_default()))
}

/// A result, or the reason why this one thing is refused while other work can go on.
pub(crate) type Refusable<T> = Result<T, String>;

/// Makes requests with the key in `CENTRALITA_API_KEY`.
pub struct ApiClient {
    client: Client,
    origin: String,
    key: String,
    outlasts_outages: bool,
}

struct Answer {
    status: StatusCode,
    headers: HeaderMap,
    body: Bytes,
}

#[derive(Deserialize)]
struct Page<T> {
    data: Vec<T>,
    next_cursor: Option<String>,
}

impl ApiClient {
    /// A client for the address in `--url`.
    ///
    /// # Errors
    /// When the address is unfit, or the key is missing.
    pub fn new(url: &str) -> Result<Self> {
        let origin = origin(url)?;
        let key = std::env::var(KEY).unwrap_or_default().trim().to_owned();
        if key.is_empty() {
            return Err(
                Failure::new(Kind::Config, format!("the API key is missing: set {KEY}")).remedy(KEY_REMEDY)
            );
        }
        Ok(Self { client: Client::for_operators(REQUEST_MAX), origin, key, outlasts_outages: false })
    }

    /// Also repeats requests after a server's error or a lost connection, so each must be safe to repeat.
    pub(crate) fn outlasting_outages(self) -> Self {
        Self { outlasts_outages: true, ..self }
    }

    pub(crate) fn origin(&self) -> &str {
        &self.origin
    }

    /// Reads a path below `/api/v1`.
    ///
    /// # Errors
    /// When the server cannot be reached, or refuses.
    pub async fn get<T: DeserializeOwned>(&self, path: &str) -> Result<T> {
        self.read(&self.request(Method::GET, path, JSON, Bytes::new()).await?)
    }

    /// Sends JSON to such a path.
    ///
    /// # Errors
    /// As [`Self::get`].
    pub async fn send<T: DeserializeOwned>(&self, method: Method, path: &str, body: &Value) -> Result<T> {
        self.read(&self.request(method, path, JSON, body.to_string().into()).await?)
    }

    /// The rows of all pages of a short list.
    pub(crate) async fn list<T: DeserializeOwned>(&self, path: &str) -> Result<Vec<T>> {
        let mut page: Page<T> = self.get(&format!("{path}?limit=100")).await?;
        let mut rows = page.data;
        while let Some(cursor) = page.next_cursor {
            page = self.get(&format!("{path}?limit=100&cursor={}", encoded(&cursor))).await?;
            rows.extend(page.data);
        }
        Ok(rows)
    }

    /// As [`Self::send`], for content that the server may refuse.
    pub(crate) async fn offer<T: DeserializeOwned>(
        &self,
        method: Method,
        path: &str,
        body: &impl Serialize,
    ) -> Result<Refusable<T>> {
        let body = serde_json::to_vec(body).expect("a request has only texts as keys");
        self.read_refusable(&self.request(method, path, JSON, body.into()).await?)
    }

    pub(crate) async fn upload<T: DeserializeOwned>(
        &self,
        name: &str,
        content: Bytes,
    ) -> Result<Refusable<T>> {
        let path = format!("/files?name={}", encoded(name));
        self.read_refusable(&self.request(Method::POST, &path, "application/octet-stream", content).await?)
    }

    async fn request(&self, method: Method, path: &str, media_type: &str, body: Bytes) -> Result<Answer> {
        let waiting_max = if self.outlasts_outages { OUTAGE_MAX } else { WAITING_MAX };
        let mut waited = Duration::ZERO;
        let mut backoff = Backoff::new(OUTAGE_MAX);
        loop {
            let request = Request::builder()
                .method(&method)
                .uri(format!("{}/api/v1{path}", self.origin))
                .header(AUTHORIZATION, format!("Bearer {}", self.key))
                .header(CONTENT_TYPE, media_type)
                .body(body.clone())
                .map_err(|_| Failure::new(Kind::Config, format!("{KEY} is not a key: copy it again")))?;
            let failure = match self.exchange(request).await {
                Ok(answer) if self.asks_to_wait(&answer) => {
                    let seconds = header_number(&answer.headers, "retry-after");
                    let pause = Duration::from_secs(seconds.unwrap_or(1).max(1));
                    if waited + pause > waiting_max {
                        return Err(self.refusal(&answer));
                    }
                    if waited.is_zero() {
                        let cause = self.refusal(&answer).message;
                        eprintln!("Waiting, because of {}", node::terminal::line(&cause));
                    }
                    tokio::time::sleep(pause).await;
                    waited += pause;
                    continue;
                }
                Ok(answer) if answer.status.is_server_error() => self.refusal(&answer),
                Ok(answer) => {
                    if header_number(&answer.headers, "x-ratelimit-remaining") == Some(0) {
                        // The allowance refills steadily.
                        tokio::time::sleep(Duration::from_secs(1)).await;
                    }
                    return Ok(answer);
                }
                Err(failure) => self.unreachable(&failure),
            };
            if !self.outlasts_outages || !backoff.wait(&failure.message).await {
                return Err(failure);
            }
        }
    }

    async fn exchange(&self, request: Request<Bytes>) -> Result<Answer, access::http::Failure> {
        let mut answer = self.client.send(request).await?;
        let (status, headers) = (answer.status, std::mem::take(&mut answer.headers));
        Ok(Answer { status, headers, body: answer.body(ANSWER_BYTES_MAX).await? })
    }

    fn asks_to_wait(&self, Answer { status, headers, .. }: &Answer) -> bool {
        let names_a_pause = status.is_server_error() && headers.contains_key("retry-after");
        *status == StatusCode::TOO_MANY_REQUESTS || (self.outlasts_outages && names_a_pause)
    }

    fn read<T: DeserializeOwned>(&self, answer: &Answer) -> Result<T> {
        if !answer.status.is_success() {
            return Err(self.refusal(answer));
        }
        serde_json::from_slice(&answer.body).map_err(|error| {
            let remedy = "give the address of the staff's pages, and use the installation's release";
            Failure::new(Kind::Other, format!("the answer cannot be read: {error}")).remedy(remedy)
        })
    }

    fn read_refusable<T: DeserializeOwned>(&self, answer: &Answer) -> Result<Refusable<T>> {
        match answer.status {
            StatusCode::BAD_REQUEST
            | StatusCode::CONFLICT
            | StatusCode::PAYLOAD_TOO_LARGE
            | StatusCode::UNPROCESSABLE_ENTITY => Ok(Err(self.refusal(answer).message)),
            _ => self.read(answer).map(Ok),
        }
    }

    fn unreachable(&self, failure: &access::http::Failure) -> Failure {
        let message = format!("{}: {failure}", self.origin);
        if message.contains("UnknownIssuer") {
            return Failure::new(Kind::Unreachable, message).remedy(AUTHORITY_REMEDY);
        }
        Failure::new(Kind::Unreachable, message)
    }

    fn refusal(&self, Answer { status, body, .. }: &Answer) -> Failure {
        let body: Value = serde_json::from_slice(body).unwrap_or_default();
        let message = body["error"]["message"].as_str().map(str::to_owned);
        // Another kind of server may refuse the key too.
        let is_installation = message.is_some();
        let message = message.unwrap_or_else(|| format!("{} answered {status}", self.origin));
        match *status {
            StatusCode::UNAUTHORIZED if is_installation => {
                let message = format!("the key in {KEY} is wrong, expired or revoked");
                Failure::new(Kind::Refused, message).remedy(KEY_REMEDY)
            }
            // The request has the form of the user's files.
            StatusCode::BAD_REQUEST => Failure::new(Kind::Config, message),
            _ if status.is_server_error() => Failure::new(Kind::Unreachable, message),
            _ => Failure::new(Kind::Refused, message),
        }
    }
}

/// A text as a value in a query.
pub(crate) fn encoded(text: &str) -> String {
    byte_serialize(text.as_bytes()).collect()
}
