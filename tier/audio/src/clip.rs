//! Recorded audio that rooms play: a prompt, or music.

use crate::SAMPLE_RATE;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

/// Media servers cache clips by their ids, so different audio needs a different id.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ClipId(pub String);

/// Audio in µ-law at 8 kHz. Its clones share the bytes.
#[derive(Clone, PartialEq, Eq)]
pub struct Clip {
    id: ClipId,
    bytes: Arc<[u8]>,
}

impl Clip {
    /// Takes the bytes that [`g711::encode`](crate::g711::encode) gives.
    pub fn new(id: ClipId, bytes: impl Into<Arc<[u8]>>) -> Self {
        Self { id, bytes: bytes.into() }
    }

    /// The id by which settings name it.
    #[must_use]
    pub fn id(&self) -> &ClipId {
        &self.id
    }

    /// One byte for each sample.
    #[must_use]
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// The time that it takes to play.
    #[must_use]
    pub fn duration(&self) -> Duration {
        Duration::from_secs(self.bytes.len() as u64) / SAMPLE_RATE
    }
}

impl fmt::Debug for Clip {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_tuple("Clip").field(&self.id).field(&self.duration()).finish()
    }
}
