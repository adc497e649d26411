//! Requests to a Zendesk account.

use super::errors;
use super::settings::Settings;
use crate::connection::Connection;
use crate::http_client::{HttpClient, Outgoing, Response};
use hyper::Method;
use outside::Fault;
use outside::http::encoded;
use outside::oauth::{ClientAuth, TokenEndpoint};
use serde::Deserialize;
use serde::de::DeserializeOwned;

/// Creating a ticket may create its requester.
const SCOPE: &str = "read write";
/// In seconds. Without it, the tokens of a client from before 30 April 2026 never expire.
const TOKEN_LIFETIME: (&str, &str) = ("expires_in", "1800");

pub(super) struct Api<'a, 'w> {
    http_client: &'a mut HttpClient<'w>,
    tokens: TokenEndpoint,
    pub(super) settings: Settings,
}

impl Settings {
    pub(super) fn request(&self, method: Method, path: &str) -> Outgoing {
        Outgoing::new(method, format!("{}/api/v2/{path}", self.address))
    }

    pub(super) fn ticket_url(&self, id: u64) -> String {
        format!("{}/agent/tickets/{id}", self.address)
    }
}

impl<'a, 'w> Api<'a, 'w> {
    pub(super) fn new(http_client: &'a mut HttpClient<'w>, connection: &Connection) -> Self {
        let settings: Settings = connection.read();
        let tokens = TokenEndpoint {
            url: format!("{}/oauth/tokens", settings.address),
            client_id: settings.client_id.clone(),
            client_secret: connection.credential("client_secret").to_owned(),
            scope: SCOPE.to_owned(),
            client_auth: ClientAuth::Body,
            extra_parameters: &[TOKEN_LIFETIME],
        };
        Self { http_client, tokens, settings }
    }

    pub(super) async fn verify_credentials(&self) -> Result<(), Fault> {
        self.tokens.verify(self.http_client.outside.http).await
    }

    /// The key under which the response from a path is cached for these credentials.
    pub(super) fn cache_key(&self, path: &str) -> String {
        format!("{} {path}", self.tokens.cache_key())
    }

    pub(super) fn now(&self) -> i64 {
        self.http_client.outside.now
    }

    pub(super) async fn send(&mut self, outgoing: Outgoing) -> Result<Response, Fault> {
        self.http_client.send_as(&self.tokens, |_| Ok(outgoing.clone())).await
    }

    pub(super) async fn get<T: DeserializeOwned>(
        &mut self,
        path: &str,
        query: &[(&str, &str)],
    ) -> Result<T, Fault> {
        let query = encoded(query.iter().copied());
        let joint = if query.is_empty() { "" } else { "?" };
        parse_response(
            &self.send(self.settings.request(Method::GET, &format!("{path}{joint}{query}"))).await?,
        )
    }
}

pub(super) fn parse_response<T: DeserializeOwned>(response: &Response) -> Result<T, Fault> {
    if response.status.is_success() { response.json() } else { Err(errors::refusal(response)) }
}

/// The `meta` of a page of a list.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Paging {
    has_more: bool,
    after_cursor: Option<String>,
}

impl Paging {
    /// The value of `page[after]` for the next page, if there is one.
    pub(super) fn next_cursor(self) -> Option<String> {
        self.after_cursor.filter(|_| self.has_more)
    }
}
