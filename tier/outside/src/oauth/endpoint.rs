//! Requests to a token server.

use super::cache::{self, Access};
use super::errors;
use crate::http::{encoded, retry_after_ms};
use crate::{Cause, Fault};
use access::http::Client;
use base64::prelude::{BASE64_STANDARD, Engine};
use hyper::Request;
use hyper::header::{ACCEPT, AUTHORIZATION, CONTENT_TYPE};
use serde::{Deserialize, Serialize};
use std::time::Duration;
use store::encryption;

const RESPONSE_BYTES_MAX: usize = 64 << 10;

/// How a client presents its secret (RFC 6749, section 2.3.1).
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ClientAuth {
    /// In the body, and by HTTP Basic if the server rejects that.
    #[default]
    Automatic,
    /// By HTTP Basic.
    Basic,
    /// In the body.
    Body,
}

/// A token server, with the client that is registered there.
#[derive(Clone, Default)]
#[allow(missing_docs)]
pub struct TokenEndpoint {
    /// The URL of the token endpoint.
    pub url: String,
    pub client_id: String,
    pub client_secret: String,
    /// How the secret is sent.
    pub client_auth: ClientAuth,
    /// The permissions that the client asks for. May be empty.
    pub scope: String,
    /// Parameters of the client credentials grant that only this provider knows.
    pub extra_parameters: &'static [(&'static str, &'static str)],
}

/// A token server's successful response.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Grant {
    pub(super) access_token: String,
    #[serde(deserialize_with = "empty_if_null")]
    pub(super) refresh_token: String,
    pub(super) instance_url: String,
    /// Seconds, which some providers send as a text.
    expires_in: serde_json::Value,
}

fn empty_if_null<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    Option::deserialize(deserializer).map(Option::unwrap_or_default)
}

impl Grant {
    pub(super) fn lifetime(&self) -> Option<Duration> {
        let seconds = self.expires_in.as_u64().or_else(|| self.expires_in.as_str()?.parse().ok());
        seconds.map(Duration::from_secs)
    }
}

impl TokenEndpoint {
    /// A token of the client itself, other than the one that a server has `refused`. Concurrent callers share one request.
    pub async fn access(&self, http: &Client, refused: Option<&str>) -> Result<Access, Fault> {
        cache::get_or_fetch(self.cache_key(), refused, self.client_grant(http)).await
    }

    /// Asks for a new token. A cached one would hide that the secret has been revoked.
    pub async fn verify(&self, http: &Client) -> Result<(), Fault> {
        cache::remove(&self.cache_key());
        self.access(http, None).await.map(drop)
    }

    /// A hash that only the holders of the same credentials share.
    #[must_use]
    pub fn cache_key(&self) -> String {
        encryption::hash(format!("{:?}", [&self.url, &self.client_id, &self.client_secret, &self.scope]))
    }

    pub(super) async fn client_grant(&self, http: &Client) -> Result<Grant, Fault> {
        let mut fields = vec![("grant_type", "client_credentials")];
        if !self.scope.is_empty() {
            fields.push(("scope", &self.scope));
        }
        fields.extend_from_slice(self.extra_parameters);
        self.request(http, &fields).await
    }

    pub(super) async fn request(&self, http: &Client, fields: &[(&str, &str)]) -> Result<Grant, Fault> {
        let may_try_basic = self.client_auth == ClientAuth::Automatic && !self.client_secret.is_empty();
        let first = match send(http, self.build(fields, self.client_auth)?).await {
            Err(fault) if may_try_basic && errors::may_need_basic(&fault) => fault,
            outcome => return outcome,
        };
        let second = send(http, self.build(fields, ClientAuth::Basic)?).await;
        second.map_err(|fault| if errors::may_need_basic(&fault) { first } else { fault })
    }

    fn build(&self, fields: &[(&str, &str)], client_auth: ClientAuth) -> Result<Request<String>, Fault> {
        let uri = access::http::target(&self.url);
        let uri = uri.map_err(|fault| Cause::BadAddress.with(format!("OAuth: the token URL {fault}")))?;
        let mut request = Request::post(uri)
            .header(CONTENT_TYPE, "application/x-www-form-urlencoded")
            .header(ACCEPT, "application/json");
        let mut fields = fields.to_vec();
        if client_auth == ClientAuth::Basic {
            request = request.header(AUTHORIZATION, self.basic_header());
        } else {
            fields.push(("client_id", &self.client_id));
            fields.push(("client_secret", &self.client_secret));
        }
        Ok(request.body(encoded(fields)).expect("the headers are ASCII"))
    }

    /// Unlike plain HTTP Basic, OAuth form-encodes both parts first.
    fn basic_header(&self) -> String {
        let encode = |part: &str| form_urlencoded::byte_serialize(part.as_bytes()).collect::<String>();
        let pair = format!("{}:{}", encode(&self.client_id), encode(&self.client_secret));
        format!("Basic {}", BASE64_STANDARD.encode(pair))
    }
}

async fn send(http: &Client, request: Request<String>) -> Result<Grant, Fault> {
    let unreached = |failure| {
        let Fault { cause, detail, .. } = Fault::from(failure).repeatable();
        cause.with(format!("OAuth: {detail}"))
    };
    let response = http.send(request).await.map_err(unreached)?;
    let status = response.status;
    let wait_ms = retry_after_ms(&response.headers, store::Clock::system().now());
    let body = response.body(RESPONSE_BYTES_MAX).await.map_err(unreached)?;
    let grant: Grant = serde_json::from_slice(&body).unwrap_or_default();
    if status.is_success() && !grant.access_token.is_empty() {
        return Ok(grant);
    }
    let fault = errors::refusal(status, &body);
    Err(Fault { wait_ms: wait_ms.max(fault.wait_ms), ..fault })
}
