//! A client of an installation's REST API. The key's rights and the audit log apply.

use crate::failure::{Failure, Kind};
use access::http::Client;
use hyper::header::{AUTHORIZATION, CONTENT_TYPE, RETRY_AFTER};
use hyper::{Method, Request, StatusCode};
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::time::Duration;

/// Not a flag, which other users of the machine could read.
const KEY: &str = "CENTRALITA_API_KEY";
const KEY_REMEDY: &str = "create a key under Administration, API keys";
const AUTHORITY_REMEDY: &str = "set SSL_CERT_FILE to the file of the installation's certificate authority";
/// A little more than the server gives a request.
const REQUEST_MAX: Duration = Duration::from_secs(130);
const ANSWER_BYTES_MAX: usize = 256 << 20;
/// The longest total wait for a server that asks to try again. It outlasts another apply.
const WAITING_MAX: Duration = Duration::from_secs(150);

/// The scheme and the host of the address that a user has given with `--url`.
pub(super) fn origin(url: &str) -> Result<String, Failure> {
    let uri = access::http::check(url.trim()).map_err(|_| {
        Failure::new(
            Kind::Config,
            "--url must look like https://desk.example.com, or http://127.0.0.1:7480 on this machine",
        )
    })?;
    let authority = uri.authority().map_or("", |authority| authority.as_str());
    Ok(format!("{}://{authority}", uri.scheme_str().unwrap_or_default()))
}

pub(super) struct ApiClient {
    client: Client,
    origin: String,
    key: String,
}

impl ApiClient {
    pub(super) fn new(url: &str) -> Result<Self, Failure> {
        let origin = origin(url)?;
        let key = std::env::var(KEY).unwrap_or_default().trim().to_owned();
        if key.is_empty() {
            return Err(
                Failure::new(Kind::Config, format!("the API key is missing: set {KEY}")).remedy(KEY_REMEDY)
            );
        }
        Ok(Self { client: Client::for_operators(REQUEST_MAX), origin, key })
    }

    pub(super) async fn get<T: DeserializeOwned>(&self, path: &str) -> Result<T, Failure> {
        self.request(Method::GET, path, String::new()).await
    }

    pub(super) async fn send<T: DeserializeOwned>(
        &self,
        method: Method,
        path: &str,
        body: &Value,
    ) -> Result<T, Failure> {
        self.request(method, path, body.to_string()).await
    }

    async fn request<T: DeserializeOwned>(
        &self,
        method: Method,
        path: &str,
        body: String,
    ) -> Result<T, Failure> {
        let unreachable = |failure| {
            let message = format!("{}: {failure}", self.origin);
            if message.contains("UnknownIssuer") {
                return Failure::new(Kind::Unreachable, message).remedy(AUTHORITY_REMEDY);
            }
            Failure::new(Kind::Unreachable, message)
        };
        let mut waited = Duration::ZERO;
        loop {
            let request = Request::builder()
                .method(&method)
                .uri(format!("{}/api/v1{path}", self.origin))
                .header(AUTHORIZATION, format!("Bearer {}", self.key))
                .header(CONTENT_TYPE, "application/json")
                .body(body.clone())
                .map_err(|_| Failure::new(Kind::Config, format!("{KEY} is not a key: copy it again")))?;
            let answer = self.client.send(request).await.map_err(unreachable)?;
            let status = answer.status;
            let seconds =
                answer.headers.get(RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse::<u16>().ok());
            let pause = Duration::from_secs(seconds.unwrap_or(1).max(1).into());
            let bytes = answer.body(ANSWER_BYTES_MAX).await.map_err(unreachable)?;
            if status.is_success() {
                return serde_json::from_slice(&bytes).map_err(|error| {
                    let remedy = "give the address of the staff's pages, and use the installation's release";
                    Failure::new(Kind::Other, format!("the answer cannot be read: {error}")).remedy(remedy)
                });
            }
            let refusal = self.refusal(status, &bytes);
            if status != StatusCode::TOO_MANY_REQUESTS || waited + pause > WAITING_MAX {
                return Err(refusal);
            }
            if waited.is_zero() {
                eprintln!("Waiting, because of {}", node::terminal::line(&refusal.to_string()));
            }
            tokio::time::sleep(pause).await;
            waited += pause;
        }
    }

    fn refusal(&self, status: StatusCode, body: &[u8]) -> Failure {
        let body: Value = serde_json::from_slice(body).unwrap_or_default();
        let message = body["error"]["message"].as_str().map(str::to_owned);
        let message = message.unwrap_or_else(|| format!("{} answered {status}", self.origin));
        match status {
            StatusCode::UNAUTHORIZED => {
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
