//! Checks a server's addresses and chooses the proxy for a request.

use crate::Network;
use hyper::Uri;
use hyper_util::client::proxy::matcher::{Intercept, Matcher};
use std::fmt;
use std::net::{IpAddr, SocketAddr};
use std::str::FromStr;
use std::sync::LazyLock;
use std::time::Duration;

/// Where only a proxy leads out, the resolver may never answer.
const LOOKUP_BEFORE_PROXY_MAX: Duration = Duration::from_secs(2);

/// Ranges that are not the public internet, or that lead into IPv4 unseen.
static PRIVATE: LazyLock<Vec<Network>> = LazyLock::new(|| {
    let ranges = "0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.0.0.0/24 192.168.0.0/16 \
        198.18.0.0/15 224.0.0.0/3 ::/3 2001::/32 2002::/16 4000::/2 8000::/1";
    ranges.split(' ').map(|range| range.parse().expect("a range")).collect()
});

/// The cause of a request without an answer.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Failure {
    /// The server has a private address that is not listed.
    #[error("the address is private")]
    Private,
    /// The server is on the internet, and the address starts with `http://`.
    #[error("an address on the internet needs https://")]
    Insecure,
    /// The connection failed, so the server has not seen the request.
    #[error("{0}")]
    Unreachable(String),
    /// The request may have arrived, and its answer is late, broken or too long.
    #[error("{0}")]
    Unanswered(String),
}

impl Failure {
    pub(super) fn unreachable(error: impl fmt::Display) -> Self {
        Self::Unreachable(error.to_string())
    }

    pub(super) fn unanswered(error: impl fmt::Display) -> Self {
        Self::Unanswered(error.to_string())
    }
}

/// An HTTP proxy: `http://HOST:PORT`, optionally with `USER:PASSWORD@`. It is shown without them.
#[derive(Clone, PartialEq, Eq)]
pub struct Proxy(String);

impl Proxy {
    pub(super) fn matcher(&self) -> Matcher {
        Matcher::builder().https(self.0.as_str()).build()
    }
}

impl FromStr for Proxy {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let proxy = Self(text.trim().to_owned());
        let intercept = proxy.matcher().intercept(&Uri::from_static("https://example.com"));
        if intercept.is_some_and(|intercept| intercept.uri().scheme_str() == Some("http")) {
            return Ok(proxy);
        }
        Err("a proxy looks like http://proxy.example.com:3128, or http://USER:PASSWORD@HOST:PORT".to_owned())
    }
}

impl fmt::Debug for Proxy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Proxy({})", self.0.rsplit('@').next().unwrap_or_default())
    }
}

/// The servers that a client may reach.
pub(super) enum Reach {
    /// All: an operator has named them.
    Any,
    /// Those on the internet, by https; and those in these networks.
    PublicAnd(Vec<Network>),
}

pub(super) enum Route {
    /// To one of these addresses, which were checked.
    Direct(Vec<SocketAddr>),
    /// Through a proxy, which resolves the name again.
    Tunnel(Intercept),
}

pub(super) fn is_secure(uri: &Uri) -> bool {
    uri.scheme_str() != Some("http")
}

pub(super) fn port(uri: &Uri) -> u16 {
    uri.port_u16().unwrap_or(if is_secure(uri) { 443 } else { 80 })
}

impl Reach {
    /// Whether an address is reached without a proxy.
    fn is_near(&self, address: IpAddr) -> bool {
        match self {
            Self::Any => address.is_loopback(),
            Self::PublicAnd(listed) => Network::any_has(listed, address),
        }
    }

    fn check(&self, address: IpAddr, is_secure: bool) -> Result<(), Failure> {
        if matches!(self, Self::Any) || self.is_near(address) {
            Ok(())
        } else if Network::any_has(&PRIVATE, address) {
            Err(Failure::Private)
        } else if is_secure {
            Ok(())
        } else {
            Err(Failure::Insecure)
        }
    }

    /// The checked addresses of a server that is reached without a proxy.
    pub(super) async fn resolve(
        &self,
        host: &str,
        port: u16,
        is_secure: bool,
    ) -> Result<Vec<SocketAddr>, Failure> {
        let addresses =
            Vec::from_iter(tokio::net::lookup_host((host, port)).await.map_err(Failure::unreachable)?);
        addresses.iter().try_for_each(|address| self.check(address.ip(), is_secure))?;
        Ok(addresses)
    }

    pub(super) async fn route(&self, uri: &Uri, proxies: &Matcher) -> Result<Route, Failure> {
        let host = uri.host().unwrap_or_default().trim_matches(['[', ']']);
        let lookup = async { tokio::net::lookup_host((host, port(uri))).await.map(Vec::from_iter) };
        let proxy = proxies.intercept(uri).filter(|_| is_secure(uri));
        let addresses = match proxy {
            Some(_) => {
                let found = tokio::time::timeout(LOOKUP_BEFORE_PROXY_MAX, lookup).await;
                found.ok().and_then(Result::ok).unwrap_or_default()
            }
            None => lookup.await.map_err(Failure::unreachable)?,
        };
        addresses.iter().try_for_each(|address| self.check(address.ip(), is_secure(uri)))?;
        let is_near = !addresses.is_empty() && addresses.iter().all(|address| self.is_near(address.ip()));
        Ok(proxy.filter(|_| !is_near).map_or(Route::Direct(addresses), Route::Tunnel))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn private_addresses_need_a_listing_and_public_ones_tls_and_the_proxy() {
        let reach = Reach::PublicAnd(vec!["10.1.0.0/16".parse().unwrap()]);
        let proxies = "http://proxy.test:3128".parse::<Proxy>().unwrap().matcher();
        let route = async |url: &str| {
            let route = reach.route(&url.parse().unwrap(), &proxies).await?;
            Ok(if matches!(route, Route::Direct(_)) { "direct" } else { "proxy" })
        };
        for private in [
            "127.0.0.1",
            "0.0.0.0",
            "10.2.0.1",
            "169.254.0.1",
            "100.64.0.1",
            "[::1]",
            "[::ffff:192.168.0.1]",
            "[fd00::1]",
            "[64:ff9b::a00:1]",
        ] {
            assert_eq!(route(&format!("https://{private}")).await, Err(Failure::Private), "{private}");
        }
        for (url, expected) in [
            ("http://10.1.0.1", Ok("direct")),
            ("https://10.1.0.1", Ok("direct")),
            ("https://203.0.113.1", Ok("proxy")),
            ("https://[2001:db8::1]", Ok("proxy")),
            ("http://203.0.113.1", Err(Failure::Insecure)),
        ] {
            assert_eq!(route(url).await, expected, "{url}");
        }
    }

    #[test]
    fn a_proxy_is_read_as_typed_and_hides_its_password() {
        for typed in ["http://proxy.test:3128", " proxy.test:3128 ", "http://me:secret@proxy.test:3128/"] {
            let shown = format!("{:?}", typed.parse::<Proxy>().unwrap());
            assert!(shown.contains("proxy.test:3128") && !shown.contains("secret"), "{shown}");
        }
        for typed in ["", "socks5://proxy.test", "https://proxy.test", "two words"] {
            assert!(typed.parse::<Proxy>().is_err(), "{typed}");
        }
    }
}
