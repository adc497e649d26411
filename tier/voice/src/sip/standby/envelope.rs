//! The header with which a standby tells the active instance whose message it passes on.
//!
//! It has a zero byte, with which neither SIP nor TLS starts, and then the secret, and the peer's IPv6 address and port.

use std::net::{IpAddr, Ipv6Addr, SocketAddr};
use std::time::Duration;

use serde::{Deserialize, Serialize};
use tokio::io::AsyncReadExt;
use tokio::net::TcpStream;
use tokio::time::timeout;

pub const HEADER_BYTES: usize = 1 + 16 + 16 + 2;
/// The peer in a probe, which asks only whether the active instance can be reached.
pub const PROBE: SocketAddr = SocketAddr::new(IpAddr::V6(Ipv6Addr::UNSPECIFIED), 0);
/// A standby writes the header as soon as it has connected.
const HEADER_TIME: Duration = Duration::from_secs(1);

/// Only the instances know it. Without it, anybody could claim to be the carrier. Not `Debug`.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Secret(pub [u8; 16]);

impl Secret {
    pub(in crate::sip) fn pack(self, peer: SocketAddr, message: &[u8]) -> Vec<u8> {
        let ip = match peer.ip() {
            IpAddr::V4(ip) => ip.to_ipv6_mapped(),
            IpAddr::V6(ip) => ip,
        };
        [&[0][..], &self.0, &ip.octets(), &peer.port().to_be_bytes(), message].concat()
    }

    /// The peer and the message, if the bytes start with a header that has this secret.
    pub(in crate::sip) fn unpack(self, bytes: &[u8]) -> Option<(SocketAddr, &[u8])> {
        let (secret, rest) = bytes.strip_prefix(&[0])?.split_first_chunk::<16>()?;
        let (ip, rest) = rest.split_first_chunk::<16>()?;
        let (port, message) = rest.split_first_chunk::<2>()?;
        // One comparison of whole numbers, so that its time does not tell how many bytes were right.
        let is_ours = u128::from_le_bytes(*secret) == u128::from_le_bytes(self.0);
        let peer = SocketAddr::new(Ipv6Addr::from(*ip).to_canonical(), u16::from_be_bytes(*port));
        is_ours.then_some((peer, message))
    }

    /// The peer of a new connection: the one in its header, or else its `sender`. `None` for a probe or a false header.
    pub(in crate::sip) async fn peer_of(
        self,
        stream: &mut TcpStream,
        sender: SocketAddr,
    ) -> Option<SocketAddr> {
        let mut header = [0; HEADER_BYTES];
        let first = timeout(HEADER_TIME, stream.peek(&mut header[..1])).await;
        if !matches!(first, Ok(Ok(1))) || header[0] != 0 {
            return Some(sender);
        }
        timeout(HEADER_TIME, stream.read_exact(&mut header)).await.ok()?.ok()?;
        self.unpack(&header).map(|(peer, _)| peer).filter(|peer| *peer != PROBE)
    }
}
