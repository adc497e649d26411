//! Requests to Zendesk. Apart from the request for an access token, all are GETs, and credentials go only to its origin.

use super::allowance::{Allowance, Limit};
use super::credentials::{self, Credentials};
use crate::Result;
use crate::backoff::{Backoff, OUTAGE_MAX};
use crate::records::File;
use crate::source::ReadError;
use access::http;
use bytes::Bytes;
use hyper::header::{AUTHORIZATION, CONTENT_TYPE, HeaderValue, LOCATION};
use hyper::{HeaderMap, Method, Request, StatusCode};
use node::failure::{Failure, Kind};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::cell::Cell;
use std::time::Duration;
use tokio::sync::Mutex;
use url::Url;

pub(super) const ADDRESS_REMEDY: &str = "give the account's own address, such as https://example.zendesk.com";
const REQUEST_MAX: Duration = Duration::from_secs(5 * 60);
/// A page of 1,000 tickets with the longest descriptions fits.
const ANSWER_BYTES_MAX: usize = 256 << 20;
const REDIRECTS_MAX: usize = 5;
const RENEWALS_MAX: usize = 2;
/// The most times that one request is refused for the rate limit.
const WAITS_MAX: usize = 120;

pub(crate) struct Client {
    http: http::Client,
    origin: Url,
    credentials: Credentials,
    /// The access token of an OAuth client.
    token: Mutex<Option<HeaderValue>>,
    pub(super) allowance: Allowance,
    /// Until then, a failure to connect means a wrong address rather than an outage.
    has_answered: Cell<bool>,
}

/// How a request is made.
#[derive(Clone, Copy)]
struct Manner {
    limit: Limit,
    patience: Duration,
    bytes_max: usize,
}

pub(super) struct Answer {
    pub(super) status: StatusCode,
    headers: HeaderMap,
    /// `None` if it is too long.
    body: Option<Bytes>,
}

#[derive(Deserialize)]
struct Grant {
    access_token: String,
}

impl Client {
    pub(crate) fn new(address: &str, rate_percent: u8) -> Result<Self> {
        let address = address.trim();
        let whole = if address.contains("://") { address.to_owned() } else { format!("https://{address}") };
        let origin = Url::parse(&whole).and_then(|url| Url::parse(&url.origin().ascii_serialization()));
        let origin = origin.ok().filter(|origin| http::check(origin.as_str()).is_ok()).ok_or_else(|| {
            Failure::new(Kind::Config, "Zendesk's address is no https address").remedy(ADDRESS_REMEDY)
        })?;
        Ok(Self {
            http: http::Client::for_operators(REQUEST_MAX),
            origin,
            credentials: Credentials::from_environment()?,
            token: Mutex::new(None),
            allowance: Allowance::new(rate_percent),
            has_answered: Cell::new(false),
        })
    }

    pub(super) fn origin(&self) -> &Url {
        &self.origin
    }

    pub(super) fn address(&self) -> String {
        self.origin.origin().ascii_serialization()
    }

    pub(super) fn refusal(&self) -> Failure {
        self.credentials.refusal()
    }

    /// Reads a path below `/api/v2/` without which the import cannot go on.
    pub(super) async fn get<T: DeserializeOwned>(&self, path: &str) -> Result<T> {
        let answer = self.get_answer(path).await?;
        if answer.status == StatusCode::FORBIDDEN {
            let remedy = "use the credentials of an administrator, with the scope 'read'";
            return Err(Failure::new(Kind::Refused, answer.describe(path)).remedy(remedy));
        }
        Ok(answer.json(path)?)
    }

    pub(super) async fn get_answer(&self, path: &str) -> Result<Answer> {
        Ok(self.authorised(&self.api_url(path), Self::api_manner(path, OUTAGE_MAX)).await?)
    }

    /// Reads one record, which may fail alone.
    pub(super) async fn get_one<T: DeserializeOwned>(&self, path: &str) -> Result<T, ReadError> {
        let (url, manner) = (self.api_url(path), Self::api_manner(path, Duration::ZERO));
        self.unless_outage(async || self.authorised(&url, manner).await).await?.json(path)
    }

    pub(super) async fn download(&self, file: &File, bytes_max: usize) -> Result<Bytes, ReadError> {
        let too_large = || ReadError::Lasting(format!("it has more than {} MiB", bytes_max >> 20));
        if file.size_bytes.is_some_and(|size| size > bytes_max) {
            return Err(too_large());
        }
        let manner = Manner { limit: Limit::Files, patience: Duration::ZERO, bytes_max };
        let mut url = self.file_url(&self.origin, &file.address)?;
        for _ in 0..=REDIRECTS_MAX {
            let answer = self.unless_outage(async || self.authorised(&url, manner).await).await?;
            let header = |name| answer.headers.get(name).and_then(|value: &HeaderValue| value.to_str().ok());
            if let Some(location) = header(LOCATION).filter(|_| answer.status.is_redirection()) {
                url = self.file_url(&url, location)?;
                continue;
            }
            let is_page = header(CONTENT_TYPE).is_some_and(|kind| kind.starts_with("text/html"));
            answer.check("the file")?;
            let content = answer.body.ok_or_else(too_large)?;
            if is_page && file.size_bytes.is_some_and(|size| size != content.len()) {
                return Err(ReadError::Passing("a web page has come in place of the file".to_owned()));
            }
            return Ok(content);
        }
        Err(ReadError::Passing("the file's address has too many redirects".to_owned()))
    }

    /// Plain http is only for a source that is on this machine itself.
    fn file_url(&self, base: &Url, address: &str) -> Result<Url, ReadError> {
        let is_allowed = |url: &Url| {
            let has_scheme = url.scheme() == "https" || url.scheme() == self.origin.scheme();
            has_scheme && http::check(url.as_str()).is_ok() && http::target(url.as_str()).is_ok()
        };
        let url = base.join(address).ok().filter(is_allowed);
        url.ok_or_else(|| ReadError::Lasting("its address is no https address".to_owned()))
    }

    fn api_url(&self, path: &str) -> Url {
        self.origin.join(&format!("/api/v2/{path}")).expect("a path from the root joins any origin")
    }

    fn api_manner(path: &str, patience: Duration) -> Manner {
        let limit = if path.starts_with("incremental/") { Limit::Exports } else { Limit::General };
        Manner { limit, patience, bytes_max: ANSWER_BYTES_MAX }
    }

    /// If a request fails, this waits until Zendesk answers another one, and then tries once more.
    async fn unless_outage(
        &self,
        request: impl AsyncFn() -> Result<Answer, ReadError>,
    ) -> Result<Answer, ReadError> {
        match request().await {
            Err(ReadError::Passing(_)) => self.get_answer("users/me").await?,
            outcome => return outcome,
        };
        request().await
    }

    async fn authorised(&self, url: &Url, manner: Manner) -> Result<Answer, ReadError> {
        if url.origin() != self.origin.origin() {
            return self.send(url, None, None, manner).await;
        }
        let mut refused = None;
        for _ in 0..=RENEWALS_MAX {
            let Some(authorization) = self.authorization(refused.as_ref()).await? else { break };
            let answer = self.send(url, Some(&authorization), None, manner).await?;
            if answer.status != StatusCode::UNAUTHORIZED {
                return Ok(answer);
            }
            refused = Some(authorization);
        }
        if manner.limit == Limit::Files {
            // If the API still accepts the credentials, the refusal concerns only this file.
            Box::pin(self.get_answer("users/me")).await?;
            return Err(ReadError::Passing(
                "Zendesk does not accept the credentials for this file".to_owned(),
            ));
        }
        Err(self.refusal().into())
    }

    /// The header to send, if there is another than the one that was refused.
    async fn authorization(&self, refused: Option<&HeaderValue>) -> Result<Option<HeaderValue>> {
        let (id, secret) = match &self.credentials {
            Credentials::Client { id, secret } => (id, secret),
            Credentials::AccessToken(header) | Credentials::ApiToken(header) => {
                return Ok(refused.is_none().then(|| header.clone()));
            }
        };
        let mut token = self.token.lock().await;
        if token.is_none() || token.as_ref() == refused {
            *token = Some(self.new_token(id, secret).await?);
        }
        Ok(token.clone())
    }

    async fn new_token(&self, id: &str, secret: &str) -> Result<HeaderValue> {
        const PATH: &str = "/oauth/tokens";
        let url = self.origin.join(PATH).expect("a path from the root joins any origin");
        let body = json!({ "grant_type": "client_credentials", "client_id": id, "client_secret": secret, "scope": "read" });
        let answer = self.send(&url, None, Some(&body), Self::api_manner(PATH, OUTAGE_MAX)).await?;
        if matches!(answer.status, StatusCode::BAD_REQUEST | StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN)
        {
            return Err(self.refusal());
        }
        let Grant { access_token } = answer.json(PATH).map_err(|error| self.no_account(error))?;
        credentials::bearer(&access_token)
    }

    pub(super) fn no_account(&self, error: ReadError) -> Failure {
        let message = format!("there is no Zendesk account at {}: {}", self.address(), Failure::from(error));
        Failure::new(Kind::Config, message).remedy(ADDRESS_REMEDY)
    }

    /// Repeats a request until its answer is neither a server's error nor a request to wait.
    async fn send(
        &self,
        url: &Url,
        authorization: Option<&HeaderValue>,
        posted: Option<&Value>,
        manner: Manner,
    ) -> Result<Answer, ReadError> {
        let host = url.origin().ascii_serialization();
        let mut backoff =
            Backoff::new(if self.has_answered.get() { manner.patience } else { Duration::ZERO });
        let mut waits = 0;
        loop {
            let mut request = Request::builder().uri(url.as_str());
            if posted.is_some() {
                request = request.method(Method::POST).header(CONTENT_TYPE, "application/json");
            }
            if let Some(authorization) = authorization {
                request = request.header(AUTHORIZATION, authorization);
            }
            let request = request.body(posted.map(Value::to_string).unwrap_or_default());
            let request = request.map_err(|error| ReadError::Lasting(format!("{host}: {error}")))?;
            let cause = match self.exchange(request, manner).await {
                Ok(answer) if answer.status == StatusCode::TOO_MANY_REQUESTS && waits < WAITS_MAX => {
                    waits += 1;
                    continue;
                }
                Ok(answer) if answer.is_outage() => format!("{host} answers {}", answer.status),
                Ok(answer) => {
                    self.has_answered.set(true);
                    return Ok(answer);
                }
                Err(failure @ http::Failure::Unreachable(_)) if !self.has_answered.get() => {
                    let message = format!("{host} cannot be reached: {failure}");
                    return Err(Failure::new(Kind::Unreachable, message).remedy(ADDRESS_REMEDY).into());
                }
                Err(failure) => format!("{host}: {failure}"),
            };
            if !backoff.wait(&cause).await {
                return Err(ReadError::Passing(cause));
            }
        }
    }

    async fn exchange(&self, request: Request<String>, manner: Manner) -> Result<Answer, http::Failure> {
        let turn = self.allowance.turn(manner.limit).await;
        let mut answer = self.http.send(request).await?;
        let (status, headers) = (answer.status, std::mem::take(&mut answer.headers));
        turn.heed(status, &headers);
        let mut body = Vec::new();
        while let Some(chunk) = answer.next().await? {
            if body.len() + chunk.len() > manner.bytes_max {
                return Ok(Answer { status, headers, body: None });
            }
            body.extend_from_slice(&chunk);
        }
        Ok(Answer { status, headers, body: Some(body.into()) })
    }
}

impl Answer {
    fn is_outage(&self) -> bool {
        self.status.is_server_error()
            || matches!(self.status, StatusCode::REQUEST_TIMEOUT | StatusCode::TOO_MANY_REQUESTS)
    }

    fn check(&self, subject: &str) -> Result<(), ReadError> {
        match self.status {
            status if status.is_success() => Ok(()),
            StatusCode::NOT_FOUND | StatusCode::GONE => Err(ReadError::Lasting(self.describe(subject))),
            _ => Err(ReadError::Passing(self.describe(subject))),
        }
    }

    pub(super) fn json<T: DeserializeOwned>(&self, path: &str) -> Result<T, ReadError> {
        self.check(path)?;
        serde_json::from_slice(self.body.as_deref().unwrap_or_default()).map_err(|error| {
            ReadError::Passing(format!("the answer for {} cannot be read: {error}", without_query(path)))
        })
    }

    /// The status, with the explanation in any of Zendesk's forms.
    pub(super) fn describe(&self, subject: &str) -> String {
        let body: Value =
            serde_json::from_slice(self.body.as_deref().unwrap_or_default()).unwrap_or_default();
        let texts = [&body["description"], &body["error"]["message"], &body["error"]];
        let explanation = texts.into_iter().find_map(Value::as_str).map(|text| format!(" ({text:.200})"));
        format!(
            "Zendesk answers {} for {}{}",
            self.status,
            without_query(subject),
            explanation.unwrap_or_default()
        )
    }
}

fn without_query(path: &str) -> &str {
    path.split_once('?').map_or(path, |(path, _)| path)
}
