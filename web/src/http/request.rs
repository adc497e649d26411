//! A request: its sender, its origin and its input.

use super::Port;
use crate::{Network, Origin, Problem, Result, Tier};
use access::tls::Peer;
use axum::body::Body;
use axum::extract::Query;
use axum::http::request::Parts;
use axum::http::uri::Authority;
use base64::prelude::{BASE64_STANDARD, Engine};
use messages::limits::{FILE_BYTES_MAX, Fields};
use messages::message::Draft;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::net::IpAddr;
use std::sync::Arc;

pub(crate) const BODY_MAX: usize = 256 << 10;
/// A body with a file in base64.
pub(crate) const FILE_BODY_MAX: usize = FILE_BYTES_MAX / 3 * 4 + BODY_MAX;

pub(crate) struct Request {
    pub(crate) tier: Arc<Tier>,
    pub(crate) head: Parts,
    pub(super) peer: Peer,
    pub(super) port: Port,
    /// In a mutex only so that a request can be shared across an await.
    body: tokio::sync::Mutex<Body>,
}

impl Request {
    pub(super) fn new(tier: Arc<Tier>, peer: Peer, port: Port, request: axum::extract::Request) -> Self {
        let (head, body) = request.into_parts();
        Self { tier, head, peer, port, body: body.into() }
    }

    fn headers(&self, name: &str) -> impl Iterator<Item = &str> {
        self.head.headers.get_all(name).into_iter().filter_map(|value| str::from_utf8(value.as_bytes()).ok())
    }

    pub(crate) fn header(&self, name: &str) -> &str {
        self.headers(name).next().unwrap_or_default()
    }

    pub(crate) fn cookie(&self, name: &str) -> &str {
        let mut cookies = self.headers("cookie").flat_map(|line| line.split(';'));
        cookies.find_map(|cookie| cookie.trim().strip_prefix(name)?.strip_prefix('=')).unwrap_or_default()
    }

    pub(crate) fn query(&self, name: &str) -> String {
        Query::<Fields>::try_from_uri(&self.head.uri)
            .ok()
            .and_then(|mut query| query.remove(name))
            .unwrap_or_default()
    }

    /// The client's address, for limits.
    pub(crate) fn client(&self) -> String {
        Network::caller(&self.tier.config.proxies, self.peer.address.ip(), &self.head.headers).to_string()
    }

    fn url(&self) -> Option<&Origin> {
        match self.port {
            Port::All => self.tier.config.url.as_ref(),
            Port::Public => self.tier.config.public_url.as_ref(),
        }
    }

    /// Whether the browser uses TLS, to the tier or to its proxy.
    pub(crate) fn is_secure(&self) -> bool {
        self.url().map_or(self.peer.encrypted, Origin::is_secure)
    }

    /// The address of this port, as the browser knows it.
    pub(crate) fn own_origin(&self) -> Option<String> {
        let host = self.head.uri.authority().map_or(self.header("host"), Authority::as_str);
        let scheme = if self.peer.encrypted { "https" } else { "http" };
        // Any other name may be a stranger's that resolves to this machine.
        self.url()
            .map(ToString::to_string)
            .or_else(|| is_loopback(host).then(|| format!("{scheme}://{host}")))
    }

    /// The prefix keeps sibling hosts from setting the cookie.
    fn secret_name(&self, name: &str) -> String {
        format!("{}{name}", if self.is_secure() { "__Host-" } else { "" })
    }

    /// The value of a cookie from [`Self::set_secret`].
    pub(crate) fn secret(&self, name: &str) -> &str {
        self.cookie(&self.secret_name(name))
    }

    /// The header that sets a cookie which scripts cannot read.
    pub(crate) fn set_secret(&self, name: &str, value: &str, life_s: i64) -> (&'static str, String) {
        let (name, secure) = (self.secret_name(name), if self.is_secure() { "; Secure" } else { "" });
        ("set-cookie", format!("{name}={value}; Path=/; HttpOnly; SameSite=Lax; Max-Age={life_s}{secure}"))
    }

    /// Refuses a request that another site's page has made.
    pub(crate) fn check_origin(&self) -> Result {
        if self.own_origin().as_deref() == Some(self.header("origin")) {
            return Ok(());
        }
        Err(Problem::forbidden(
            "the request comes from another address than that of the pages: check --web-url",
        ))
    }

    /// Reads the body as JSON.
    pub(crate) async fn input(&mut self, bytes_max: usize) -> Result<Input> {
        let bytes =
            axum::body::to_bytes(std::mem::take(self.body.get_mut()), bytes_max).await.map_err(|_| {
                Problem::invalid(format!(
                    "the request is incomplete or above {bytes_max} bytes; a file may have {} MiB",
                    FILE_BYTES_MAX >> 20
                ))
            })?;
        Input::parse(bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes))
    }
}

/// The token in an `Authorization` header.
pub(crate) fn bearer(header: &str) -> &str {
    header
        .split_once(' ')
        .filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"))
        .map_or("", |(_, token)| token.trim())
}

fn is_loopback(host: &str) -> bool {
    let Ok(authority) = host.parse::<Authority>() else { return false };
    authority.host() == "localhost"
        || authority.host().trim_matches(['[', ']']).parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
}

/// The JSON of a call or of a socket's message. A missing field reads as its default.
pub(crate) struct Input(pub(crate) Value);

impl Input {
    pub(crate) fn parse(bytes: &[u8]) -> Result<Self> {
        let json = serde_json::from_slice(if bytes.is_empty() { b"{}" } else { bytes });
        json.map(Self).map_err(|error| Problem::invalid(format!("the request is not JSON in UTF-8: {error}")))
    }

    pub(crate) fn text(&self, name: &str) -> &str {
        self.0[name].as_str().unwrap_or_default()
    }

    pub(crate) fn get<T: DeserializeOwned + Default>(&self, name: &str) -> Result<T> {
        let value = Option::<T>::deserialize(&self.0[name]);
        value.map(Option::unwrap_or_default).map_err(|error| Problem::invalid(format!("{name}: {error}")))
    }

    /// The message in `id`, `text` and `file`.
    pub(crate) fn draft(&self) -> Result<Draft> {
        let file = &self.0["file"];
        let bytes = file["data"].as_str().map(|data| BASE64_STANDARD.decode(data)).transpose();
        let bytes = bytes.map_err(|_| Problem::invalid("the file's data is not base64"))?;
        Ok(Draft::new(
            self.text("id"),
            self.text("text"),
            bytes.map(|bytes| (file["name"].as_str().unwrap_or_default(), bytes)),
        )?)
    }
}
