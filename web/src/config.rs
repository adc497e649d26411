//! The configuration of an instance.

use crate::{Problem, Result};
use axum::http::Uri;
use ipnet::IpNet;
use std::net::{IpAddr, SocketAddr};
use std::str::FromStr;

/// The configuration of an instance.
#[derive(Debug, Clone, Default)]
pub struct Config {
    /// Nodes of the cluster, as `HOST:PORT`.
    pub cluster: Vec<String>,
    /// The address at which browsers reach the pages; optional on loopback.
    pub url: Option<Origin>,
    /// Proxies whose `X-Forwarded-For` is believed.
    pub proxies: Vec<Network>,
    /// Private networks that webhooks may reach.
    pub webhook_networks: Vec<Network>,
}

impl Config {
    pub(crate) fn is_secure(&self) -> bool {
        self.url.as_ref().is_some_and(|url| url.0.starts_with("https://"))
    }

    /// Passwords must not cross a network in clear.
    pub(crate) fn check(&self, listen: SocketAddr) -> Result {
        if listen.ip().is_loopback() || self.is_secure() && !self.proxies.is_empty() {
            return Ok(());
        }
        Err(Problem::invalid(format!(
            "the pages have no TLS of their own, and {listen} is beyond loopback: put a proxy with TLS in front, \
             and give --web-url https://HOST and --web-proxies ADDRESS"
        )))
    }
}

/// Scheme, host and port, as a browser writes them in `Origin`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Origin(String);

impl FromStr for Origin {
    type Err = String;

    fn from_str(text: &str) -> std::result::Result<Self, String> {
        let uri: Uri = text.trim().to_ascii_lowercase().parse().unwrap_or_default();
        match (uri.scheme_str(), uri.host(), uri.port_u16(), uri.path()) {
            (Some("https"), Some(host), None | Some(443), "/") => Ok(Self(format!("https://{host}"))),
            (Some("http"), Some(host), None | Some(80), "/") => Ok(Self(format!("http://{host}"))),
            (Some(scheme @ ("http" | "https")), Some(host), Some(port), "/") => {
                Ok(Self(format!("{scheme}://{host}:{port}")))
            }
            _ => Err(format!(
                "'{text}' is no address for the pages: it looks like https://desk.example.com, without a path"
            )),
        }
    }
}

impl std::fmt::Display for Origin {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.0)
    }
}

/// An IP address, or a range of them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Network(IpNet);

impl Network {
    pub(crate) fn any_has(networks: &[Self], address: IpAddr) -> bool {
        networks.iter().any(|network| network.0.contains(&address.to_canonical()))
    }
}

impl FromStr for Network {
    type Err = String;

    fn from_str(text: &str) -> std::result::Result<Self, String> {
        let network = text.trim().parse().or_else(|_| text.trim().parse::<IpAddr>().map(IpNet::from));
        network.map(Self).map_err(|_| {
            format!("'{text}' is no IP address or network: it looks like 10.0.0.7 or 10.0.0.0/8")
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_origin_is_written_as_browsers_do() {
        for typed in ["https://desk.example.com", " HTTPS://Desk.Example.com:443/ "] {
            assert_eq!(typed.parse(), Ok(Origin("https://desk.example.com".into())));
        }
        for typed in ["desk.example.com", "https://example.com/desk", ""] {
            assert!(typed.parse::<Origin>().is_err(), "{typed}");
        }
    }

    #[test]
    fn beyond_loopback_a_proxy_with_tls_is_required() {
        for (listen, url, proxy, allowed) in [
            ("127.0.0.1:80", "", "", true),
            ("0.0.0.0:80", "", "", false),
            ("0.0.0.0:80", "http://a.example", "10.0.0.1", false),
            ("0.0.0.0:80", "https://a.example", "", false),
            ("0.0.0.0:80", "https://a.example", "10.0.0.0/8", true),
        ] {
            let config = Config {
                url: url.parse().ok(),
                proxies: proxy.parse().into_iter().collect(),
                ..Config::default()
            };
            assert_eq!(config.check(listen.parse().unwrap()).is_ok(), allowed, "{listen} {url} {proxy}");
        }
    }
}
