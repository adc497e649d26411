//! A request: its sender, its origin and its input.

use crate::{Network, Problem, Result, Tier};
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
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

pub(crate) const BODY_MAX: usize = 256 << 10;
/// A body with a file in base64.
pub(crate) const FILE_BODY_MAX: usize = FILE_BYTES_MAX / 3 * 4 + BODY_MAX;

pub(crate) struct Request {
    pub(crate) tier: Arc<Tier>,
    pub(crate) head: Parts,
    peer: IpAddr,
    /// In a mutex only so that a request can be shared across an await.
    body: tokio::sync::Mutex<Body>,
}

impl Request {
    pub(super) fn new(tier: Arc<Tier>, peer: IpAddr, request: axum::extract::Request) -> Self {
        let (head, body) = request.into_parts();
        Self { tier, head, peer, body: body.into() }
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
        client(
            self.peer,
            &self.headers("x-forwarded-for").collect::<Vec<_>>().join(","),
            &self.tier.config.proxies,
        )
    }

    /// Refuses a request that another site's page has made.
    pub(crate) fn check_origin(&self) -> Result {
        let own = match &self.tier.config.url {
            Some(url) => Some(url.to_string()),
            // Any other name may be a stranger's that resolves to this machine.
            None => Some(self.header("host"))
                .filter(|host| is_loopback(host))
                .map(|host| format!("http://{host}")),
        };
        if own.as_deref() == Some(self.header("origin")) {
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

/// The nearest address that is no trusted proxy; of IPv6 its network, since a subscriber has all of it.
fn client(peer: IpAddr, forwarded: &str, proxies: &[Network]) -> String {
    let read =
        |hop: &str| hop.parse().or_else(|_| hop.parse::<SocketAddr>().map(|address| address.ip())).ok();
    let mut hops = std::iter::once(peer).chain(forwarded.rsplit(',').map(str::trim).map_while(read));
    match hops.find(|hop| !Network::any_has(proxies, *hop)).unwrap_or(peer).to_canonical() {
        IpAddr::V4(address) => address.to_string(),
        IpAddr::V6(address) => format!("{:x}", address.to_bits() >> 64),
    }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_named_proxies_are_believed() {
        for (peer, forwarded, seen) in [
            ("203.0.113.9", "198.51.100.1", "203.0.113.9"),
            ("10.0.0.1", "192.0.2.66, 198.51.100.1, 10.0.0.2", "198.51.100.1"),
            ("::ffff:10.0.0.1", "198.51.100.1:4711", "198.51.100.1"),
            ("10.0.0.1", "192.0.2.66, unknown", "10.0.0.1"),
            ("10.0.0.1", "2001:db8:0:1::7", "20010db800000001"),
        ] {
            assert_eq!(client(peer.parse().unwrap(), forwarded, &["10.0.0.0/8".parse().unwrap()]), seen);
        }
    }
}
