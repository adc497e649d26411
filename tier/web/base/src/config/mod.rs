//! The configuration of an instance.

mod extension;
mod limits;
mod memory_limit;

pub use extension::Extension;
pub use extension::SimulatedTester;
pub(crate) use limits::CAP_MIB_MIN;
pub use limits::Limits;

use crate::oidc::Oidc;
use crate::{Problem, Result};
use access::tls::{Identity, Trust};
use access::token::Signer;
use access::{Mode, Network};
use channels::email::SystemMailer;
use std::net::{IpAddr, SocketAddr};
use std::str::FromStr;
use workforce::what_if::Conversions;

/// The configuration of an instance.
#[derive(Debug, Clone, Default)]
pub struct Config {
    /// Nodes of the cluster, as `HOST:PORT`.
    pub cluster: Vec<String>,
    /// The address at which browsers reach the pages; optional on loopback.
    pub url: Option<Origin>,
    /// Proxies whose `X-Forwarded-For` is trusted.
    pub proxies: Vec<Network>,
    /// Private networks that webhooks may reach.
    pub webhook_networks: Vec<Network>,
    /// The proxy of webhooks to the internet; optional.
    pub webhook_proxy: Option<access::http::Proxy>,
    /// The account that sends the product's own e-mails; optional.
    pub smtp: Option<SystemMailer>,
    /// The address on which voice touchpoints open their ports; `None`: the local one towards their PBX.
    pub sip_listen: Option<IpAddr>,
    /// The address at which PBXs reach this instance; `None`: the local one towards each.
    pub sip_address: Option<IpAddr>,
    /// Where calls have their audio.
    pub media: media::Deployment,
    /// The relays for browsers behind strict firewalls; optional.
    pub turn: Option<media::TurnServers>,
    /// The cluster's name: the audience of tokens.
    pub cluster_name: String,
    /// Authorities of the nodes' certificates; `None`: no TLS to the cluster.
    pub trust: Option<Trust>,
    /// The key that signs tokens for the cluster; `None`: requests have no token.
    pub signer: Option<Signer>,
    /// The mode of TLS on the tier's ports.
    pub tls: Mode,
    /// The certificate of those ports.
    pub identity: Option<Identity>,
    /// The address at which customers reach the chat and the API for apps, if it differs from `url`.
    pub public_url: Option<Origin>,
    /// The provider of single sign-on; optional.
    pub oidc: Option<Oidc>,
    /// Limits of accounts, clients and addresses.
    pub limits: Limits,
    /// The planning jobs that this instance runs at once; `None`: the default.
    pub planning_workers: Option<u8>,
    /// How a node reads routing settings. Without them, past days cannot be replayed.
    pub conversions: Option<Conversions>,
    /// Additions that only `centralita try` makes.
    pub extension: Extension,
}

impl Config {
    /// Passwords and messages must not cross a network in clear. `flag` is the one that gives `url`.
    pub fn check(&self, listen: SocketAddr, url: Option<&Origin>, flag: &str) -> Result {
        let secure = url.map(Origin::is_secure);
        if self.tls == Mode::Required && secure == Some(false) {
            return Err(Problem::invalid(format!("TLS is required: {flag} must start with https://")));
        }
        if listen.ip().is_loopback()
            || secure == Some(true) && (self.tls != Mode::Off || !self.proxies.is_empty())
        {
            return Ok(());
        }
        Err(Problem::invalid(format!(
            "{listen} is beyond loopback and needs TLS: give {flag} https://HOST, and either --tls-cert and \
             --tls-key, or --web-proxies ADDRESS for a proxy with TLS"
        )))
    }

    /// The given address of a port, or its default.
    pub fn address(&self, listen: SocketAddr, url: Option<&Origin>) -> String {
        let scheme = if self.tls == Mode::Required { "https" } else { "http" };
        url.map_or_else(|| format!("{scheme}://{listen}"), ToString::to_string)
    }
}

/// Scheme, host and port, as a browser writes them in `Origin`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Origin(String);

impl Origin {
    pub fn is_secure(&self) -> bool {
        self.0.starts_with("https://")
    }
}

impl FromStr for Origin {
    type Err = String;

    fn from_str(text: &str) -> std::result::Result<Self, String> {
        let uri = access::http::target(&text.trim().to_ascii_lowercase()).unwrap_or_default();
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
            assert_eq!(
                config.check(listen.parse().unwrap(), config.url.as_ref(), "--web-url").is_ok(),
                allowed,
                "{listen} {url} {proxy}"
            );
        }
    }
}
