//! Collects the frames of a recording into chunks of one second.

use crate::{Frame, SAMPLE_RATE, g711, samples_in};
use std::fmt;

/// When a key is noticed, its tones may have begun this much earlier. So that much audio is kept back, and erased.
const ERASED_SAMPLES: usize = samples_in(120);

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

/// One tick of one channel.
#[derive(Clone, Copy)]
pub(super) struct Channel {
    pub(super) frame: Frame,
    /// Whether somebody in this channel is pressing a key.
    pub(super) has_key: bool,
}

impl Channel {
    fn add_to(&self, audio: &mut Vec<u8>) {
        if self.has_key {
            let start = audio.len().saturating_sub(ERASED_SAMPLES);
            audio[start..].fill(g711::SILENCE);
        }
        audio.extend(g711::encode(&self.frame));
    }
}

impl Recorder {
    /// Gives a chunk if one is full. The chunk of another recording must have been flushed.
    pub(super) fn push(&mut self, recording: u64, said: &Channel, heard: &Channel) -> Option<Chunk> {
        if self.chunk.recording != recording {
            self.chunk = Chunk { recording, ..Chunk::default() };
        }
        said.add_to(&mut self.chunk.said);
        heard.add_to(&mut self.chunk.heard);
        let length = SAMPLE_RATE as usize;
        (self.chunk.said.len() >= length + ERASED_SAMPLES).then(|| self.take(length))
    }

    pub(super) fn flush(&mut self) -> Option<Chunk> {
        Some(self.take(self.chunk.said.len())).filter(|chunk| !chunk.said.is_empty())
    }

    fn take(&mut self, length: usize) -> Chunk {
        let rest = Chunk {
            recording: self.chunk.recording,
            offset: self.chunk.offset + length as u64,
            said: self.chunk.said.split_off(length),
            heard: self.chunk.heard.split_off(length),
        };
        std::mem::replace(&mut self.chunk, rest)
    }
}
