//! The control protocol. One connection carries all the rooms that an instance has on a server.
//!
//! Both sides ignore unknown fields and skip unknown messages, so a release may add either without a new version.

pub(crate) mod chunk;
pub(crate) mod frames;
pub(crate) mod handshake;
pub(crate) mod secret;

use crate::state::{Endpoints, Error, RoomEvent, RoomId, RoomState};
use audio::room::ParticipantId;
use audio::{ClipId, Key};
use frames::Binary;
use serde::{Deserialize, Serialize};

/// The application protocol in a TLS handshake.
pub(crate) const ALPN: &str = "centralita-media";

/// The longest clip has about 35 minutes.
pub(crate) const CLIP_BYTES_MAX: usize = 16 << 20;

/// One handle of a room. A room obeys only the handle that attached last.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct ControllerId(pub u64);

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ToServer {
    /// Asks for the server's status.
    Heartbeat {},
    Request(Request),
    /// The parts of a clip come in order, and one clip follows another.
    ClipPart {
        name: ClipName,
        audio: Binary,
        is_last: bool,
    },
}

/// Accounts do not share clips.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct ClipName {
    pub account: String,
    pub id: ClipId,
}

#[derive(Serialize, Deserialize)]
pub(crate) struct Request {
    pub room: RoomId,
    pub controller: ControllerId,
    /// Only a request with an id gets a reply.
    pub id: Option<u64>,
    pub action: Action,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Action {
    Create {
        account: String,
    },
    Attach {},
    Apply(RoomState),
    SendKeys {
        to: ParticipantId,
        keys: Vec<Key>,
    },
    /// The controller has taken the events up to this number. Chunks are acknowledged separately.
    AcknowledgeEvents {
        through: u64,
    },
    AcknowledgeRecording {
        recording: u64,
        until: u64,
    },
    Detach {},
    Close {},
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ToClient {
    Status(Status),
    Reply { id: u64, result: Result<Box<Snapshot>, Error> },
    Event { controller: ControllerId, number: u64, event: RoomEvent },
}

#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Status {
    pub rooms: u32,
    pub rooms_max: u32,
    pub is_draining: bool,
}

/// A room after a request.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Snapshot {
    pub account: String,
    pub state: RoomState,
    pub endpoints: Endpoints,
    pub missing_clips: Vec<ClipId>,
}
