//! Requests to a Salesforce org.

use super::errors::{explained, refusal};
use super::settings::Settings;
use crate::connection::Connection;
use crate::http_client::{HttpClient, Outgoing};
use hyper::Method;
use outside::http::{encoded, target};
use outside::oauth::{Access, ClientAuth, TokenEndpoint};
use outside::{Cause, Fault};
use serde::Deserialize;
use serde::de::DeserializeOwned;

pub(super) struct Api<'a, 'w> {
    http_client: &'a mut HttpClient<'w>,
    tokens: TokenEndpoint,
    pub(super) settings: Settings,
    /// The requests of the last 24 hours and their limit, such as `25/5000`, if the last response had them.
    pub(super) usage: Option<String>,
}

#[derive(Deserialize)]
struct Rows<T> {
    records: Vec<T>,
}

impl Settings {
    /// Builds a request with only a path, because the server's URL comes with the token.
    pub(super) fn request(&self, method: Method, path: &str) -> Outgoing {
        Outgoing::new(method, format!("/services/data/{}/{path}", self.version))
    }
}

impl<'a, 'w> Api<'a, 'w> {
    pub(super) fn new(http_client: &'a mut HttpClient<'w>, connection: &Connection) -> Self {
        let settings: Settings = connection.read();
        let tokens = TokenEndpoint {
            url: format!("{}/services/oauth2/token", settings.address),
            client_id: settings.client_id.clone(),
            client_secret: connection.credential("client_secret").to_owned(),
            client_auth: ClientAuth::Body,
            ..TokenEndpoint::default()
        };
        Self { http_client, tokens, settings, usage: None }
    }

    pub(super) async fn verify_credentials(&self) -> Result<(), Fault> {
        self.tokens.verify(self.http_client.outside.http).await.map_err(explained)
    }

    pub(super) async fn send<T: DeserializeOwned>(&mut self, outgoing: Outgoing) -> Result<T, Fault> {
        let own = &self.settings.address;
        let at_instance = |access: &Access| Ok(outgoing.clone().at(instance(&access.instance_url, own)?));
        let response = self.http_client.send_as(&self.tokens, at_instance).await.map_err(explained)?;
        let mut limits = response.header("sforce-limit-info").unwrap_or_default().split([',', ';']);
        self.usage = limits.find_map(|limit| limit.trim().strip_prefix("api-usage=")).map(str::to_owned);
        if response.status.is_success() { response.json() } else { Err(refusal(&response, &self.settings)) }
    }

    pub(super) async fn query<T: DeserializeOwned>(&mut self, soql: &str) -> Result<Vec<T>, Fault> {
        let request = self.settings.request(Method::GET, &format!("query?{}", encoded([("q", soql)])));
        Ok(self.send::<Rows<T>>(request).await?.records)
    }
}

/// The server that a token names. The client rejects a private one, as for any address.
fn instance<'a>(named: &'a str, own: &'a str) -> Result<&'a str, Fault> {
    if named.is_empty() {
        return Ok(own);
    }
    let is_downgrade = own.starts_with("https:") && !named.starts_with("https:");
    if is_downgrade || named.contains(['?', '#']) || target(named).is_err() {
        return Err(Cause::BadAddress.with(format!("Salesforce names {named} as its instance")));
    }
    Ok(named.trim_end_matches('/'))
}

/// A record's id, which becomes part of queries and links.
#[derive(Debug, Clone, Deserialize)]
#[serde(try_from = "String")]
pub(super) struct Id(pub(super) String);

impl TryFrom<String> for Id {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let is_id = (15..=18).contains(&text.len()) && text.chars().all(|c| c.is_ascii_alphanumeric());
        if is_id { Ok(Self(text)) } else { Err("not a record ID") }
    }
}
