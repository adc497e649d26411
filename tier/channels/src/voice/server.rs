//! Parses and resolves the address of a PBX.

use access::http::{Client, Failure};
use outside::{Cause, Fault};
use std::fmt;
use std::net::{Ipv6Addr, SocketAddr};
use std::time::Duration;
use store::{Error, Result, validation as limits};

const LOOKUP_MAX: Duration = Duration::from_secs(10);

words! {
    /// The way in which SIP travels.
    pub enum SipTransport { Udp = "udp", Tcp = "tcp", Tls = "tls" }
}

impl SipTransport {
    pub(super) fn usual_port(self) -> u16 {
        if self == Self::Tls { 5061 } else { 5060 }
    }
}

/// The host and port of a PBX.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Server {
    /// A name or an IP address, without brackets.
    pub host: String,
    pub port: u16,
    /// Whether the port was entered. Otherwise it is the usual one, and SRV records may name others.
    pub has_own_port: bool,
}

impl Server {
    /// Its addresses. A private one must be listed by the operator.
    pub async fn resolve(&self, client: &Client) -> std::result::Result<Vec<SocketAddr>, Fault> {
        let fault =
            |cause: Cause, detail: &dyn fmt::Display| cause.with(format_args!("{}: {detail}", self.host));
        // Unlike a mail server, a trunk on the internet may go without TLS: most offer none, and no password travels.
        let lookup = client.resolve(&self.host, self.port, true);
        match tokio::time::timeout(LOOKUP_MAX, lookup).await {
            Ok(Ok(addresses)) => Ok(addresses),
            Ok(Err(Failure::Private)) => {
                Err(fault(Cause::PrivateAddress, &"an operator must list it in --webhook-networks"))
            }
            Ok(Err(failure)) => Err(fault(Cause::PbxDown, &failure)),
            Err(_) => Err(fault(Cause::PbxDown, &"the name server does not respond")),
        }
    }
}

/// The parts of a host, of `host:port`, or of a whole SIP address.
#[derive(Debug, Default)]
pub(super) struct Address {
    pub(super) user: String,
    pub(super) host: String,
    pub(super) port: Option<u16>,
    pub(super) transport: Option<SipTransport>,
}

impl Address {
    pub(super) fn typed(typed: &str) -> Result<Self> {
        let typed = limits::required("server", typed)?;
        Self::read(&typed).ok_or_else(|| {
            Error::invalid(wording!(
                "no_exchange",
                "'{typed}' is not the address of a PBX: it looks like pbx.example.com or pbx.example.com:5060",
                typed
            ))
        })
    }

    pub(super) fn read(text: &str) -> Option<Self> {
        let mut parts = text.trim_matches(['<', '>']).split(';').map(str::trim);
        let (mut transport, rest) = without_scheme(parts.next()?);
        for parameter in parts {
            if let Some(word) = parameter.to_ascii_lowercase().strip_prefix("transport=") {
                let named = SipTransport::from_word(word)?;
                // `sips:` with `transport=tcp` is TLS.
                transport = transport.or(Some(named));
            }
        }
        let (user, place) = rest.rsplit_once('@').unwrap_or(("", rest));
        let (host, port) = host_and_port(place.trim_end_matches('/'))?;
        Some(Self { user: user.to_owned(), host, port, transport })
    }

    /// The host as an address has it.
    pub(super) fn bracketed_host(&self) -> String {
        if self.host.contains(':') { format!("[{}]", self.host) } else { self.host.clone() }
    }

    /// The host, and the port if one was given.
    pub(super) fn place(&self) -> String {
        let host = self.bracketed_host();
        self.port.map_or(host.clone(), |port| format!("{host}:{port}"))
    }
}

/// The transport that a scheme stands for, and the text after the scheme.
pub(super) fn without_scheme(text: &str) -> (Option<SipTransport>, &str) {
    let Some((scheme, rest)) = text.split_once(':') else { return (None, text) };
    // A host may be called `sip`.
    if rest.parse::<u16>().is_ok() {
        return (None, text);
    }
    let rest = rest.trim_start_matches(['/', ' ']);
    match scheme.to_ascii_lowercase().as_str() {
        "sip" => (None, rest),
        "sips" => (Some(SipTransport::Tls), rest),
        other => SipTransport::from_word(other).map_or((None, text), |named| (Some(named), rest)),
    }
}

fn host_and_port(place: &str) -> Option<(String, Option<u16>)> {
    let ipv6 = |text: &str| text.trim_matches(['[', ']']).parse::<Ipv6Addr>().ok().map(|ip| ip.to_string());
    if let Some(host) = ipv6(place) {
        return Some((host, None));
    }
    let (host, port) = match place.rsplit_once(':') {
        Some((host, port)) => (host, Some(port.trim().parse().ok().filter(|port| *port > 0)?)),
        None => (place, None),
    };
    let name = host.trim().trim_end_matches('.').to_ascii_lowercase();
    let is_name =
        !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_".contains(&byte));
    Some((if is_name { name } else { ipv6(host)? }, port))
}
