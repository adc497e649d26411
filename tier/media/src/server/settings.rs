//! The settings of a server, and the addresses that follow from them.

use access::Network;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, UdpSocket};
use std::str::FromStr;

/// The settings of a server.
#[derive(Debug, Clone)]
pub struct ServerSettings {
    /// The address on which audio ports open. If it is unspecified, browsers get that of the default route.
    pub address: IpAddr,
    /// The address at which phones and trunks reach the server, if it differs.
    pub rtp_public_address: Option<IpAddr>,
    /// A further address at which browsers reach the server.
    pub webrtc_public_address: Option<IpAddr>,
    /// Each phone or trunk in a call takes one even port, and the next for RTCP.
    pub rtp_ports: PortRange,
    /// The UDP and TCP port of all browsers. `None` is the usual one, or any if an embedded server finds that taken.
    pub webrtc_port: Option<u16>,
    /// If a peer's first packet comes from one of these networks, its source replaces the address in the peer's SDP.
    pub latch_networks: Vec<Network>,
    /// The limit of rooms.
    pub rooms_max: u32,
    /// The part of that limit that one account may use.
    pub account_percent: u8,
    /// The threads that mix audio. `None` is one for each core.
    pub threads: Option<usize>,
}

impl Default for ServerSettings {
    fn default() -> Self {
        Self {
            address: Ipv4Addr::UNSPECIFIED.into(),
            rtp_public_address: None,
            webrtc_public_address: None,
            rtp_ports: PortRange { first: 20_000, last: 29_999 },
            webrtc_port: None,
            latch_networks: Vec::new(),
            rooms_max: 500,
            account_percent: 80,
            threads: None,
        }
    }
}

impl ServerSettings {
    pub(super) fn account_rooms_max(&self) -> u32 {
        self.rooms_max.saturating_mul(self.account_percent.into()).div_ceil(100)
    }

    /// One address of this machine. Loopback is the last choice, because Firefox does not connect to it.
    pub(super) fn local_address(&self) -> IpAddr {
        if !self.address.is_unspecified() {
            return self.address;
        }
        let (example, loopback): (IpAddr, IpAddr) = match self.address {
            IpAddr::V4(_) => ([192, 0, 2, 1].into(), Ipv4Addr::LOCALHOST.into()),
            IpAddr::V6(_) => ([0x2001, 0xdb8, 0, 0, 0, 0, 0, 1].into(), Ipv6Addr::LOCALHOST.into()),
        };
        // Connecting a UDP socket only looks the route up, and sends nothing.
        let routed = UdpSocket::bind((self.address, 0)).and_then(|socket| {
            socket.connect((example, 9))?;
            socket.local_addr()
        });
        match routed.map(|local| local.ip()) {
            Ok(IpAddr::V4(ip)) if ip.is_link_local() => loopback,
            routed => routed.unwrap_or(loopback),
        }
    }
}

/// A range of ports, written as `20000-29999`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PortRange {
    first: u16,
    last: u16,
}

impl PortRange {
    pub(super) fn contains(self, port: u16) -> bool {
        (self.first..=self.last).contains(&port)
    }

    /// The ports for audio. The odd ones are for RTCP.
    pub(super) fn even_ports(self) -> impl Iterator<Item = u16> {
        (self.first..=self.last).filter(|port| port.is_multiple_of(2))
    }
}

impl FromStr for PortRange {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let port = |text: &str| text.trim().parse::<u16>().ok();
        match text.split_once(['-', '–', ':']).map(|(first, last)| (port(first), port(last))) {
            Some((Some(first @ 1..), Some(last))) if first < last => Ok(Self { first, last }),
            _ => Err(format!("'{text}' is not a range of ports: it looks like 20000-29999")),
        }
    }
}
