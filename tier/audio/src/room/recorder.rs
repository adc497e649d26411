//! Collects the frames of a recording into chunks of one second.

use crate::{Frame, SAMPLE_RATE, g711};
use std::fmt;

/// A part of a recording, in µ-law. Both channels have the same length.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Chunk {
    /// The id in the room's settings.
    pub recording: u64,
    /// The samples of one channel that this room has recorded under that id before.
    pub offset: u64,
    /// The recorded participant's voice.
    pub said: Vec<u8>,
    /// All that the participant heard.
    pub heard: Vec<u8>,
}

impl Chunk {
    /// Both channels, which alternate sample by sample.
    #[must_use]
    pub fn interleaved(&self) -> Vec<u8> {
        self.said.iter().zip(&self.heard).flat_map(|(said, heard)| [*said, *heard]).collect()
    }
}

impl fmt::Debug for Chunk {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "Chunk({} samples at {} of {})", self.said.len(), self.offset, self.recording)
    }
}

#[derive(Default)]
pub(super) struct Recorder {
    chunk: Chunk,
}

impl Recorder {
    /// Gives the chunk if it is full. The chunk of another recording must have been flushed.
    pub(super) fn push(&mut self, recording: u64, said: &Frame, heard: &Frame) -> Option<Chunk> {
        if self.chunk.recording != recording {
            self.chunk = Chunk { recording, ..Chunk::default() };
        }
        self.chunk.said.extend(g711::encode(said));
        self.chunk.heard.extend(g711::encode(heard));
        if self.chunk.said.len() < SAMPLE_RATE as usize { None } else { self.flush() }
    }

    pub(super) fn flush(&mut self) -> Option<Chunk> {
        let offset = self.chunk.offset + self.chunk.said.len() as u64;
        let next = Chunk { recording: self.chunk.recording, offset, ..Chunk::default() };
        Some(std::mem::replace(&mut self.chunk, next)).filter(|chunk| !chunk.said.is_empty())
    }
}
