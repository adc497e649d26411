//! One end of an RTP stream, as SIP negotiates it and the media server uses it.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::net::SocketAddr;

/// An audio codec.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Codec {
    /// G.711 with µ-law.
    Pcmu,
    /// G.711 with A-law.
    Pcma,
    /// Opus, in one channel.
    Opus,
}

impl Codec {
    /// The ticks of its RTP timestamps in a second.
    #[must_use]
    pub const fn clock_rate(self) -> u32 {
        match self {
            Self::Pcmu | Self::Pcma => 8_000,
            Self::Opus => 48_000,
        }
    }
}

/// The payloads of a stream, in both directions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Format {
    /// The codec that we send. Either law of G.711 is always understood, by its static payload type.
    pub codec: Codec,
    /// The codec's number in RTP headers.
    pub payload_type: u8,
    /// The number of keypad events (RFC 4733), if the peer has them.
    pub key_payload_type: Option<u8>,
}

/// The master key and salt of `AES_CM_128_HMAC_SHA1_80`, with which one side encrypts what it sends.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct SrtpKey(pub [u8; 30]);

impl fmt::Debug for SrtpKey {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("SrtpKey(..)")
    }
}

/// The media server's end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalEndpoint {
    /// The address to advertise. An unspecified IP address stands for the one that SIP advertises.
    pub address: SocketAddr,
    /// It is used only if the peer has a key too.
    pub key: SrtpKey,
}

/// The end of a phone or a trunk.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemoteEndpoint {
    /// The address in its SDP.
    pub address: SocketAddr,
    /// The payloads that both sides have agreed on.
    pub format: Format,
    /// `None` for plain RTP.
    pub key: Option<SrtpKey>,
    /// False while it has put us on hold.
    pub receives: bool,
}
