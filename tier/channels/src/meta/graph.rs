//! Requests to the Graph API.

use super::{APP_SECRET, Lenient, TOKEN, errors, usage};
use crate::{Setup, send_response};
use access::http::Client;
use hyper::header::CONTENT_TYPE;
use hyper::{HeaderMap, Method, Request, StatusCode};
use outside::http::{self, Multipart};
use outside::{Cause, Fault, form};
use ring::hmac;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::sync::Arc;

const RESPONSE_BYTES_MAX: usize = 4 << 20;
const PAGES_MAX: usize = 60;
const PAGE: &str = "100";

/// The settings that say where the API is.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Api {
    pub(crate) server: String,
    pub(crate) version: String,
}

impl Default for Api {
    fn default() -> Self {
        Self { server: "https://graph.facebook.com".to_owned(), version: "v27.0".to_owned() }
    }
}

impl Api {
    pub(crate) fn checked(&self) -> store::Result<Self> {
        let version = format!("v{}", self.version.trim().trim_start_matches(['v', 'V']));
        Ok(Self {
            server: form::server(&self.server)?,
            version: form::identifier("version", &version, "v27.0")?,
        })
    }

    pub(crate) fn address(&self, path: &str) -> String {
        format!("{}/{}/{path}", self.server, self.version)
    }
}

/// A Graph API client, with an optional access token.
#[derive(Clone)]
pub(crate) struct Graph {
    pub(crate) api: Api,
    pub(crate) token: String,
    pub(crate) app_secret: String,
    pub(crate) client: Arc<Client>,
}

impl Graph {
    /// The API with a touchpoint's credentials.
    pub(crate) fn new(api: &Api, setup: &Setup) -> Self {
        let credential = |name| setup.credentials.get(name).map_or("", String::as_str);
        Self {
            api: api.clone(),
            token: credential(TOKEN).trim_start_matches("Bearer ").to_owned(),
            app_secret: credential(APP_SECRET).to_owned(),
            client: Arc::clone(&setup.http),
        }
    }

    /// A path's URL with `appsecret_proof`, without which an app with "Require app secret" takes no request.
    fn signed_address(&self, path: &str) -> String {
        let address = self.api.address(path);
        if self.token.is_empty() {
            return address;
        }
        let key = hmac::Key::new(hmac::HMAC_SHA256, self.app_secret.as_bytes());
        let tag = hmac::sign(&key, self.token.as_bytes());
        let proof: String = tag.as_ref().iter().map(|byte| format!("{byte:02x}")).collect();
        let separator = if address.contains('?') { '&' } else { '?' };
        format!("{address}{separator}appsecret_proof={proof}")
    }

    pub(crate) fn authorization(&self) -> Result<HeaderMap, Fault> {
        if self.token.is_empty() { Ok(HeaderMap::new()) } else { http::authorization("Bearer", &self.token) }
    }

    pub(crate) async fn get(&self, path: &str, query: &[(&str, &str)]) -> Result<Value, Fault> {
        let path = format!("{path}?{}", http::encoded(query.iter().copied()));
        let response =
            self.send(Method::GET, path.trim_end_matches('?'), "application/json", Vec::new()).await;
        response.map_err(Fault::repeatable)
    }

    /// The entries of all pages of a list.
    pub(crate) async fn list(&self, path: &str, query: &[(&str, &str)]) -> Result<Vec<Value>, Fault> {
        let (mut entries, mut after) = (Vec::new(), String::new());
        for _ in 0..PAGES_MAX {
            let mut query = [query, &[("limit", PAGE)]].concat();
            query.extend((!after.is_empty()).then_some(("after", after.as_str())));
            let page = self.get(path, &query).await?;
            let Some(listed) = page["data"].as_array() else {
                return Err(Cause::OtherService.with("the response is not from Meta's Graph API"));
            };
            entries.extend_from_slice(listed);
            after = page["paging"]["cursors"]["after"].text();
            if after.is_empty() || page["paging"]["next"].is_null() {
                break;
            }
        }
        Ok(entries)
    }

    pub(crate) async fn post(&self, path: &str, body: &Value) -> Result<Value, Fault> {
        self.send(Method::POST, path, "application/json", body.to_string().into_bytes()).await
    }

    pub(crate) async fn post_parts(&self, path: &str, parts: Multipart) -> Result<Value, Fault> {
        self.send(Method::POST, path, &parts.content_type(), parts.finish()).await
    }

    async fn send(
        &self,
        method: Method,
        path: &str,
        media_type: &str,
        body: Vec<u8>,
    ) -> Result<Value, Fault> {
        let request = Request::builder().method(method).header(CONTENT_TYPE, media_type);
        self.send_with_headers(request, path, self.authorization()?, body).await
    }

    /// Sends a request with additional headers.
    pub(crate) async fn send_with_headers(
        &self,
        request: hyper::http::request::Builder,
        path: &str,
        headers: HeaderMap,
        body: Vec<u8>,
    ) -> Result<Value, Fault> {
        let request = request.uri(http::target(&self.signed_address(path))?).body(body);
        let mut request = request.map_err(|error| Cause::BadAddress.with(error))?;
        request.headers_mut().extend(headers);
        let response = self.client.send(request).await?;
        let headers = response.headers.clone();
        http::parse_response(response, RESPONSE_BYTES_MAX, outcome)
            .await
            .map_err(|fault| usage::with_pause(fault, &headers))
    }
}

/// An error may come with any status, 200 too.
pub(crate) fn outcome(status: StatusCode, body: &[u8]) -> Result<Value, Fault> {
    let body: Value = serde_json::from_slice(body).unwrap_or_default();
    match &body["error"] {
        error @ Value::Object(_) => Err(errors::fault_or(error, http::cause_of_unknown_code(status))),
        _ if status.is_success() => Ok(body),
        _ => Err(http::cause_of(status).with(status)),
    }
}

/// The id in the response to a send, of either channel.
pub(crate) fn message_id(response: &Value) -> Result<String, Fault> {
    send_response::require_id(response.pointer("/messages/0/id").unwrap_or(&response["message_id"]).text())
}
