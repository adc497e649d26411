//! What a controller wants of a room, and what the room tells it.

use audio::room::{Chunk, ParticipantId, Settings};
use audio::{Key, LocalEndpoint, RemoteEndpoint};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::net::SocketAddr;

/// Where a room is. A controller stores it, so that its successor can attach to the room.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomAddress {
    /// `None` stands for an embedded server.
    pub(crate) server: Option<ServerAddress>,
    pub(crate) room: RoomId,
}

/// One of the servers behind a name.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct ServerAddress {
    /// The configured `HOST:PORT`, whose host the server's certificate must have.
    pub name: String,
    pub socket: SocketAddr,
}

/// A random number, which the room's first controller chooses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct RoomId(pub u64);

/// The whole wanted state of a room. Applying it twice changes nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct RoomState {
    /// Who hears whom. A participant that has a connection and is missing here hears silence.
    pub settings: Settings,
    /// How each participant is reached. A connection that is missing here is closed.
    pub connections: BTreeMap<ParticipantId, Connection>,
}

/// How a participant's audio travels.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Connection {
    /// A phone or a trunk. It keeps its port and its key while it is in the room.
    Rtp {
        /// `None` only reserves the port. The server sends to any address that is given here, so the controller must
        /// have checked it against the network rules.
        remote: Option<RemoteEndpoint>,
    },
    /// A browser.
    WebRtc {
        /// Its SDP. A changed offer replaces the connection.
        offer: String,
    },
}

/// The server's end of each connection. Every connection is in exactly one of the maps.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Endpoints {
    /// What to advertise to each phone or trunk.
    pub rtp: BTreeMap<ParticipantId, LocalEndpoint>,
    /// The SDP that answers each browser's offer, with all candidates.
    pub answers: BTreeMap<ParticipantId, String>,
    /// The connections that could not be made.
    pub failed: BTreeMap<ParticipantId, Error>,
}

/// Something that has happened in a room.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RoomEvent {
    /// A key was pressed. A successor is told the keys that its predecessor did not take.
    Key {
        /// Who pressed it.
        from: ParticipantId,
        /// The key.
        key: Key,
    },
    /// A prompt has ended.
    Played {
        /// Its listener.
        to: ParticipantId,
        /// The id of the playback.
        playback: u64,
    },
    /// A second of a recording. Every successor is told it again until it is acknowledged.
    Recorded(#[serde(with = "crate::protocol::chunk")] Chunk),
    /// A browser has connected, or a phone's packets have begun to arrive. It also follows an interruption.
    Connected(ParticipantId),
    /// A browser has closed its connection, or has sent nothing for eight seconds. It may come back.
    Disconnected(ParticipantId),
    /// A phone has sent no audio for a second, or a browser's audio has stopped. `Connected` ends this.
    AudioMissing {
        /// The phone or browser.
        from: ParticipantId,
        /// What the server knows of the reason.
        cause: MissingAudio,
    },
    /// A participant has left, or the room was closed.
    Measured {
        /// The participant.
        of: ParticipantId,
        /// Its whole time in this room.
        measurement: Measurement,
    },
    /// The server is about to stop. The room still works: move the call to a new room, then close this one.
    Draining,
    /// The server is gone or frozen. Move the call to a new room. This is the last event.
    Lost,
    /// A successor has attached to the room. Leave the call to it. This is the last event.
    TakenOver,
}

/// Why a participant's audio does not arrive.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MissingAudio {
    /// No packet has come yet.
    NeverArrived,
    /// The packets have stopped.
    Stopped,
    /// The same from a peer that sends none while nobody speaks.
    Pause,
    /// The packets come from this address, which is not the negotiated one.
    OtherAddress(SocketAddr),
    /// The packets cannot be decrypted.
    WrongKey,
}

/// The quality of the network between the server and a participant.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Measurement {
    /// The participant's packets that were played.
    pub received: u64,
    /// Those that were lost, or came too late.
    pub lost: u64,
    /// Their mean jitter.
    pub jitter_ms: u32,
    /// Our packets.
    pub sent: u64,
    /// Those that the participant has reported as lost. `None` without RTCP.
    pub sent_lost: Option<u64>,
    /// The mean round trip. `None` without RTCP.
    pub round_trip_ms: Option<u32>,
}

/// Why a request has failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "the messages describe the variants")]
pub enum Error {
    #[error("no media server can be reached: check `media_servers`, and that the servers are running")]
    Unreachable,
    #[error("the media servers are draining: start another one")]
    Draining,
    #[error("the media servers are full: add one, or raise `media_max_calls`")]
    Full,
    #[error("the account has used its share of the media servers: add one, or raise `media_account_percent`")]
    ShareUsed,
    #[error("the room no longer exists")]
    Lost,
    #[error("another instance controls the room")]
    TakenOver,
    #[error(
        "no port could be opened: check `media_rtp_ports`, `media_webrtc_port` and the limit of open files"
    )]
    NoPort,
    #[error("the browser's offer is not valid, or has neither Opus nor G.711")]
    BadOffer,
    #[error("the room has too many participants or sounds")]
    TooLarge,
    #[error("the media server did not understand the request: upgrade it")]
    #[serde(other)]
    Unsupported,
}
