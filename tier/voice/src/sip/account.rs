//! The settings of a SIP account at a PBX.

use std::net::{IpAddr, SocketAddr};
use std::pin::Pin;
use std::sync::Arc;

use ipnet::IpNet;
use tokio_rustls::rustls::pki_types::ServerName;
use tokio_rustls::rustls::{ClientConfig, ServerConfig};

use super::{RawTrace, Secret};
use crate::{Number, Prefixes};

/// The PBX's address, and our account there. Not `Debug`, for its password.
#[derive(Clone)]
pub struct Account {
    /// The PBX's addresses, resolved and checked by the caller. They are tried in turn.
    pub servers: Vec<SocketAddr>,
    /// The part of addresses after the `@`: a host, with or without a port.
    pub domain: String,
    /// The account's name.
    pub user: Number,
    /// The name that answers challenges, if it is another.
    pub auth_user: Option<String>,
    /// Empty where the PBX knows us by our address.
    pub password: String,
    /// The transport of its messages.
    pub transport: Transport,
    /// Whether to register. A trunk that knows our address needs none.
    pub registers: bool,
    /// Further addresses of the PBX, from which calls are taken too.
    pub other_peers: Vec<Peer>,
    /// Whether a request may be sent to one of those. Unlike the servers, the caller has not checked them.
    pub may_reach: Reach,
    /// Our own address. Port 0 takes any free one.
    pub listen: SocketAddr,
    /// The address at which the PBX reaches us, if it is not the local one towards it.
    pub advertised: Option<IpAddr>,
    /// The number that phones show where a ring names none. Without it they show the user.
    pub number: Option<Number>,
    /// The prefixes that are allowed at first.
    pub prefixes: Prefixes,
    /// Applied after the prefixes, to the number that is dialled and to the one that is shown.
    pub written: Notation,
    /// Finds the PBX's addresses again after all of them have failed, and for an unknown sender.
    /// With it, `servers` may be empty.
    pub lookup: Option<Lookup>,
    /// With it, a PBX may open TLS connections to our port.
    pub certificate: Option<Arc<ServerConfig>>,
    /// `None` if the audio flows between the phones.
    pub audio: Option<AudioRules>,
    /// Gets the trace of each call that has ended.
    pub traces: Option<TraceSink>,
    /// With it, other instances may pass on what arrives at their ports.
    pub standby_secret: Option<Secret>,
    /// The account at a second trunk. The prefixes of the first apply to both.
    pub second: Option<Box<Account>>,
}

/// Resolves and checks the PBX's addresses. It returns none if that fails.
pub type Lookup = Arc<dyn Fn() -> Pin<Box<dyn Future<Output = Vec<SocketAddr>> + Send>> + Send + Sync>;

/// Whether anything may be sent to an address. A trunk must not direct us into the operator's private network.
pub type Reach = Arc<dyn Fn(IpAddr) -> bool + Send + Sync>;

/// Takes a trace. It must return at once.
pub type TraceSink = Arc<dyn Fn(RawTrace) + Send + Sync>;

/// The conditions for audio between a media server and the parties of an account.
#[derive(Clone)]
pub struct AudioRules {
    /// Whether it is encrypted.
    pub srtp: Srtp,
    /// Whether it may be sent to an address.
    pub may_reach: Reach,
    /// Whether the media server may learn a party's address from its first packet. A party that names an address beyond
    /// our reach is then taken to be behind NAT.
    pub latches: bool,
}

/// The use of SRTP, with its keys in the SDP (RFC 4568).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Srtp {
    /// A party that requires it is refused.
    Off,
    /// It is used if the party has it too (RFC 8643).
    Optional,
    /// A party without it is refused.
    Required,
}

/// Writes a number as the PBX wants it, such as without its country.
pub type Notation = Arc<dyn Fn(&Number) -> Number + Send + Sync>;

impl Account {
    /// Whether a message from this address is the PBX's. A server may send from any port (RFC 3261, section 18), and a
    /// NAT may change it.
    pub(super) fn admits(&self, source: SocketAddr) -> bool {
        let ip = source.ip().to_canonical();
        let is_port = |port: u16| port == source.port() || !matches!(self.transport, Transport::Udp);
        self.servers.iter().any(|server| server.ip().to_canonical() == ip)
            || self.other_peers.iter().any(|peer| peer.network.contains(&ip) && peer.port.is_none_or(is_port))
    }

    /// The domain, without characters that are invalid in a host name.
    pub(super) fn host(&self) -> String {
        self.domain.chars().filter(|sign| sign.is_ascii_alphanumeric() || ".-_:[]".contains(*sign)).collect()
    }

    /// The user name for digest authentication, without characters that could break out of its quotes.
    pub(super) fn digest_user(&self) -> String {
        let user = self.auth_user.as_deref().filter(|user| !user.is_empty()).unwrap_or(self.user.as_str());
        user.chars().filter(|sign| !sign.is_control() && !"\"\\".contains(*sign)).collect()
    }
}

/// A transport for SIP.
#[derive(Debug, Clone)]
pub enum Transport {
    /// In datagrams.
    Udp,
    /// On a connection that we keep open. The PBX may open others.
    Tcp,
    /// On a connection that we keep open. The PBX may open others if the account has a certificate.
    Tls {
        /// The trusted authorities.
        config: Arc<ClientConfig>,
        /// The name that the PBX's certificate must have.
        name: ServerName<'static>,
    },
}

impl Transport {
    /// As in a `Via`.
    pub(super) fn name(&self) -> &'static str {
        match self {
            Self::Udp => "UDP",
            Self::Tcp => "TCP",
            Self::Tls { .. } => "TLS",
        }
    }
}

/// Addresses from which requests are taken.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Peer {
    /// One address, or a range.
    pub network: IpNet,
    /// `None` for any port. The source port is only meaningful for UDP.
    pub port: Option<u16>,
}

/// The text is not a valid [`Peer`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a peer is an IP address, with or without a port, or a range such as 192.0.2.0/24")]
pub struct InvalidPeer;

impl std::str::FromStr for Peer {
    type Err = InvalidPeer;

    /// Reads `192.0.2.7`, `192.0.2.7:5060`, `[2001:db8::7]:5060` or `192.0.2.0/24`.
    fn from_str(text: &str) -> Result<Self, InvalidPeer> {
        if let Ok(address) = text.parse::<SocketAddr>() {
            return Ok(Self { network: address.ip().into(), port: Some(address.port()) });
        }
        let network = text.parse::<IpAddr>().map(IpNet::from).or_else(|_| text.parse::<IpNet>());
        Ok(Self { network: network.map_err(|_| InvalidPeer)?, port: None })
    }
}
