//! The inputs that a run keeps, for replay.

use super::{Input, Place};
use crate::facts::Facts;
use crate::limits::RECORDING_BYTES_MAX;
use serde::{Deserialize, Serialize};

/// The inputs of a run.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Recording {
    /// The facts at its start.
    pub facts: Facts,
    /// The inputs, up to the limit.
    pub entries: Vec<Entry>,
    bytes: usize,
}

/// An input, and the step that took it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Entry {
    /// That step; an empty one before the first.
    pub place: Place,
    pub input: Input,
}

impl Recording {
    pub(super) fn new(facts: Facts) -> Self {
        Self { facts, ..Self::default() }
    }

    pub(super) fn add(&mut self, entry: Entry) {
        self.bytes += serde_json::to_vec(&entry).map_or(0, |json| json.len());
        if self.is_whole() {
            self.entries.push(entry);
        }
    }

    /// Whether it has all inputs.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.bytes <= RECORDING_BYTES_MAX
    }
}
