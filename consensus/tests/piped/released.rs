//! A handshake with exactly the fields of release 126654f.

use bytes::Bytes;
use consensus::{About, NodeId};
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
struct Hello {
    protocol: u32,
    cluster: String,
    node: NodeId,
    to: NodeId,
    shards: u32,
    speed: u32,
}

#[derive(Serialize, Deserialize)]
struct Start {
    number: u64,
    mark: u64,
}

#[derive(Serialize, Deserialize)]
struct Starts {
    present: Option<Start>,
    known: Option<Start>,
}

type Introduction = (Hello, About, Starts);

/// The first message over a pipe, of the dialling side or of the accepting one, without the later fields.
pub fn introduction(message: &Bytes) -> Bytes {
    if let Ok(dialled) = codec::decode::<Introduction>(message) {
        return codec::encode(&dialled).into();
    }
    let accepted: Result<Introduction, String> = codec::decode(message).unwrap();
    codec::encode(&accepted).into()
}
