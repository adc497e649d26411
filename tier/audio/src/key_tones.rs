//! Detects the tones of keys (DTMF, ITU-T Q.23 and Q.24) in audio.
//!
//! Speech and music often have a row's and a column's frequency for a moment. A key's tones also hold both frequencies
//! exactly, which shows in how their phases advance from one block of 10 ms to the next.

use crate::tones::{COLUMN_HERTZ, ROW_HERTZ};
use crate::{Frame, Key, SAMPLE_RATE, samples_in};
use std::f32::consts::{PI, TAU};
use std::sync::LazyLock;

const BLOCK_SAMPLES: usize = samples_in(10);
/// About -36 dBm0 for each tone.
const AMPLITUDE_MIN: f32 = 350.0;
/// Lines damp the higher tone more. One tone may be 9 dB louder than the other.
const TWIST_MAX: f32 = 2.8;
/// The part of a block's power that the two tones must have at the start of a press. At 80 %, speech makes false keys.
const STARTING_SHARE_MIN: f32 = 0.9;
/// The same while the key is held, so that a noise does not split the press in two.
const HELD_SHARE_MIN: f32 = 0.5;
/// Receivers must accept an error of 1.5 %, and refuse one of 3.5 %.
const FREQUENCY_ERROR_MAX: f32 = 0.025;
/// A press of 40 ms, the shortest that counts, fills so many blocks.
const PRESS_BLOCKS: u32 = 3;
/// Tones that are too short for a press can still be read, so they are removed from so many blocks on.
const AUDIBLE_BLOCKS: u32 = 2;
/// The blocks in the shortest pause between two presses. A shorter one is a fault of the line.
const PAUSE_BLOCKS: u32 = 3;

/// The weights of a block's samples, which add up to 1. This Hann window keeps one tone out of the other's measure.
static WEIGHTS: LazyLock<[f32; BLOCK_SAMPLES]> = LazyLock::new(|| {
    let length = BLOCK_SAMPLES as f32;
    std::array::from_fn(|position| (1.0 - (TAU * (position as f32 + 0.5) / length).cos()) / length)
});

/// For each sample of a block, the cosines and then the sines of the four rows and the four columns.
static WAVES: LazyLock<[[f32; 16]; BLOCK_SAMPLES]> = LazyLock::new(|| {
    let hertz = [ROW_HERTZ, COLUMN_HERTZ].concat();
    std::array::from_fn(|position| {
        std::array::from_fn(|index| {
            let angle = TAU * hertz[index % 8] * position as f32 / SAMPLE_RATE as f32;
            if index < 8 { angle.cos() } else { angle.sin() }
        })
    })
});

/// One frequency in one block.
#[derive(Clone, Copy)]
struct Tone {
    /// Its place among the rows, or among the columns.
    place: usize,
    hertz: f32,
    cosine: f32,
    sine: f32,
}

impl Tone {
    fn strongest(all_hertz: [f32; 4], cosines: &[f32], sines: &[f32]) -> Self {
        let tone =
            |place| Self { place, hertz: all_hertz[place], cosine: cosines[place], sine: sines[place] };
        (1..4).map(tone).fold(tone(0), |best, next| if next.power() > best.power() { next } else { best })
    }

    fn power(self) -> f32 {
        2.0 * (self.cosine * self.cosine + self.sine * self.sine)
    }

    fn continues(self, previous: Self) -> bool {
        let radians_per_hertz = TAU * BLOCK_SAMPLES as f32 / SAMPLE_RATE as f32;
        let advance = previous.sine.atan2(previous.cosine) - self.sine.atan2(self.cosine);
        let error = (advance - radians_per_hertz * self.hertz + PI).rem_euclid(TAU) - PI;
        self.place == previous.place && error.abs() <= radians_per_hertz * self.hertz * FREQUENCY_ERROR_MAX
    }
}

/// The tones of a block that sounds like a key.
#[derive(Clone, Copy)]
struct Pair {
    row: Tone,
    column: Tone,
}

impl Pair {
    fn find(block: &[i16], share_min: f32) -> Option<Self> {
        let mut power = 0.0;
        let mut sums = [0.0; 16];
        for ((sample, weight), waves) in block.iter().zip(WEIGHTS.iter()).zip(WAVES.iter()) {
            let weighted = f32::from(*sample) * weight;
            power += weighted * f32::from(*sample);
            for (sum, wave) in sums.iter_mut().zip(waves) {
                *sum += weighted * wave;
            }
        }
        let row = Tone::strongest(ROW_HERTZ, &sums[0..4], &sums[8..12]);
        let column = Tone::strongest(COLUMN_HERTZ, &sums[4..8], &sums[12..16]);
        let weaker = row.power().min(column.power());
        let stronger = row.power().max(column.power());
        let is_key = weaker >= AMPLITUDE_MIN * AMPLITUDE_MIN / 2.0
            && stronger <= weaker * TWIST_MAX * TWIST_MAX
            && weaker + stronger >= power * share_min;
        is_key.then_some(Self { row, column })
    }

    fn key(self) -> Key {
        Key::at(self.row.place, self.column.place)
    }

    fn continues(self, previous: Self) -> bool {
        self.row.continues(previous.row) && self.column.continues(previous.column)
    }
}

#[derive(Default)]
pub(crate) struct ToneDetector {
    previous: Option<Pair>,
    /// The blocks in a row that have held the previous one's frequencies.
    steady_blocks: u32,
    pressed: Option<Key>,
    /// The blocks in a row without the pressed key.
    pause_blocks: u32,
    hears_key: bool,
}

impl ToneDetector {
    /// Takes the next frame. It gives each press once, 30 to 40 ms after its start.
    pub(crate) fn listen(&mut self, frame: &Frame) -> Option<Key> {
        self.hears_key = false;
        frame.chunks(BLOCK_SAMPLES).fold(None, |key, block| self.listen_to_block(block).or(key))
    }

    /// Whether the last frame had a key's tones, or came right after them.
    pub(crate) fn hears_key(&self) -> bool {
        self.hears_key
    }

    fn listen_to_block(&mut self, block: &[i16]) -> Option<Key> {
        let pair =
            Pair::find(block, if self.pressed.is_some() { HELD_SHARE_MIN } else { STARTING_SHARE_MIN });
        let previous = std::mem::replace(&mut self.previous, pair);
        self.steady_blocks = match (pair, previous) {
            (Some(pair), Some(previous)) if pair.continues(previous) => self.steady_blocks.saturating_add(1),
            (pair, _) => u32::from(pair.is_some()),
        };
        self.hears_key |= self.steady_blocks >= AUDIBLE_BLOCKS || self.pressed.is_some();
        let key = pair.map(Pair::key);
        self.pause_blocks = if key == self.pressed { 0 } else { self.pause_blocks + 1 };
        if self.pause_blocks >= PAUSE_BLOCKS {
            self.pressed = None;
        }
        if self.steady_blocks < PRESS_BLOCKS || key == self.pressed {
            return None;
        }
        self.pressed = key;
        self.pause_blocks = 0;
        key
    }
}
