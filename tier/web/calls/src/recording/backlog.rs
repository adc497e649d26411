//! The recorded chunks that are not stored yet.

use audio::SAMPLE_RATE;
use audio::room::Chunk;
use std::collections::{BTreeMap, VecDeque};

/// Five minutes, or 4.8 MB. While the store is down for longer, the oldest audio is lost.
const SAMPLES_MAX: usize = 300 * SAMPLE_RATE as usize;
/// A part takes no further chunk at this length.
pub(super) const PART_SAMPLES: usize = 30 * SAMPLE_RATE as usize;

#[derive(Default)]
pub(super) struct Backlog {
    /// The oldest first.
    chunks: VecDeque<Chunk>,
    /// The offset up to which each track is stored.
    stored: BTreeMap<u64, u64>,
}

fn end_of(chunk: &Chunk) -> u64 {
    chunk.offset + chunk.said.len() as u64
}

impl Backlog {
    /// Returns the number of samples that were dropped to make room.
    pub(super) fn add(&mut self, chunk: &Chunk) -> usize {
        let last = self.chunks.iter().rfind(|other| other.recording == chunk.recording);
        let known_until = last.map(end_of).or(self.stored.get(&chunk.recording).copied());
        if known_until.is_none_or(|until| chunk.offset >= until) {
            self.chunks.push_back(chunk.clone());
        }
        let before = self.samples();
        while self.samples() > SAMPLES_MAX {
            self.chunks.pop_front();
        }
        before - self.samples()
    }

    pub(super) fn samples(&self) -> usize {
        self.chunks.iter().map(|chunk| chunk.said.len()).sum()
    }

    /// Whether a part is to be stored. After a move that is at once, since the former server keeps no copy.
    pub(super) fn is_due(&self, part_samples: usize) -> bool {
        let track = |chunk: &Chunk| chunk.recording;
        self.samples() >= part_samples || self.chunks.front().map(track) != self.chunks.back().map(track)
    }

    /// The oldest chunk, joined with those that continue it.
    pub(super) fn next_part(&self) -> Option<Chunk> {
        let mut chunks = self.chunks.iter();
        let mut part = chunks.next()?.clone();
        for chunk in chunks {
            let continues = chunk.recording == part.recording && chunk.offset == end_of(&part);
            if continues && part.said.len() < PART_SAMPLES {
                part.said.extend(&chunk.said);
                part.heard.extend(&chunk.heard);
            }
        }
        Some(part)
    }

    pub(super) fn note_stored(&mut self, track: u64, until: u64) {
        self.stored.insert(track, until);
        self.chunks.retain(|chunk| chunk.recording != track || chunk.offset >= until);
    }

    pub(super) fn stored(&self) -> Vec<(u64, u64)> {
        self.stored.clone().into_iter().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn second(recording: u64, number: u64) -> Chunk {
        Chunk { recording, offset: number * 8_000, said: vec![1; 8_000], heard: vec![2; 8_000] }
    }

    /// The track, first second and length of the next part.
    fn next(backlog: &Backlog) -> Option<(u64, u64, usize)> {
        backlog.next_part().map(|part| (part.recording, part.offset / 8_000, part.heard.len() / 8_000))
    }

    #[test]
    fn a_part_has_each_second_of_one_track_once() {
        let mut backlog = Backlog::default();
        for (track, number) in [(7, 0), (7, 1), (7, 1), (3, 0), (7, 2)] {
            backlog.add(&second(track, number));
        }
        assert_eq!(next(&backlog), Some((7, 0, 3)));
        backlog.note_stored(7, 8_000);
        assert_eq!(next(&backlog), Some((7, 1, 2)));
        backlog.note_stored(7, 24_000);
        backlog.add(&second(7, 2));
        assert_eq!((next(&backlog), backlog.samples()), (Some((3, 0, 1)), 8_000));
    }

    #[test]
    fn a_long_outage_drops_the_oldest_audio() {
        let mut backlog = Backlog::default();
        let dropped: usize = (0..310).map(|number| backlog.add(&second(7, number))).sum();
        assert_eq!((dropped, next(&backlog)), (80_000, Some((7, 10, 30))));
    }
}
