//! Log entries, which are the core's input.

use crate::{Command, DomainId, LogTime, Version, released};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;

/// An entry's position in its shard's log: the Raft index, then the position within that batch.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Position {
    /// Raft log index.
    pub index: u64,
    /// Place in the batch, from 0.
    pub ordinal: u32,
}

/// A UUIDv7 the client makes once per intent and repeats on every retry. Its first 48 bits are
/// Unix milliseconds, which is how a request too old for the window is recognised.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RequestId(pub u128);

impl RequestId {
    /// The wall time at which the client made the id, in Unix milliseconds.
    #[must_use]
    pub const fn made_at_ms(self) -> u64 {
        (self.0 >> 80) as u64
    }
}

/// One committed command.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// Where it stands.
    pub position: Position,
    /// The leader's log time at proposal. Never smaller than an earlier entry's.
    pub time: LogTime,
    /// Wall time in Unix milliseconds, for people, schedules and the age of request ids.
    pub wall_ms: u64,
    /// What was asked for.
    pub request: Request,
}

/// A caller's request: the part of an entry that exists before it is appended to the log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// Absent only for entries the cluster makes itself (tick, continue, lease lost, level).
    pub id: Option<RequestId>,
    /// The domain concerned, or [`DomainId::SHARD`].
    pub domain: DomainId,
    /// When set, the command is refused unless the entity it changes has this version.
    pub expected_version: Option<Version>,
    /// The command.
    pub command: Command,
}

impl Request {
    /// The record that a log holds.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        codec::encode(self)
    }

    /// Reads a record of a log.
    ///
    /// # Errors
    /// The record is damaged, or of a later release.
    pub fn decode(record: &[u8]) -> Result<Self, codec::CodecError> {
        if codec::released::wrote(record) { released::read_request(record) } else { codec::decode(record) }
    }

    /// What it asks for: the same in every repetition. Who configures is not, since nodes of before leave it out.
    #[must_use]
    pub fn content(&self) -> Cow<'_, Self> {
        match &self.command {
            Command::Configure { change, .. } => {
                let Self { id, domain, expected_version, command: _ } = *self;
                Cow::Owned(Self { id, domain, expected_version, command: (**change).clone() })
            }
            _ => Cow::Borrowed(self),
        }
    }
}
