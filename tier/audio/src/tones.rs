//! The sounds that need no recording. Each is computed once, in µ-law.

use crate::codec::from_float;
use crate::{Key, SAMPLE_RATE, g711, samples_in};
use std::f32::consts::TAU;
use std::sync::LazyLock;

/// As in most of Europe: 425 Hz for one second in five.
pub(crate) static RINGBACK: LazyLock<Vec<u8>> = LazyLock::new(|| tone(425.0, 1_000, 4_000));
pub(crate) static BEEP: LazyLock<Vec<u8>> = LazyLock::new(|| tone(1_000.0, 400, 100));
pub(crate) static MELODY: LazyLock<Vec<u8>> = LazyLock::new(melody);

/// A key's two tones tell its row and its column (ITU-T Q.23).
pub(crate) const ROW_HERTZ: [f32; 4] = [697.0, 770.0, 852.0, 941.0];
pub(crate) const COLUMN_HERTZ: [f32; 4] = [1_209.0, 1_336.0, 1_477.0, 1_633.0];

const TONE_VOLUME: f32 = 0.2;
const NOTE_VOLUME: f32 = 0.1;
const NOTE_SAMPLES: usize = samples_in(400);
/// The notes of four chords, in semitones from 440 Hz.
const CHORDS: [[i8; 4]; 4] = [[-2, 3, 7, 10], [0, 3, 7, 12], [-4, 0, 3, 8], [-2, 2, 5, 10]];
/// The order in which each chord's notes are played.
const ARPEGGIO: [usize; 8] = [0, 1, 2, 3, 2, 1, 2, 1];

fn sine(hertz: f32, position: usize) -> f32 {
    (TAU * hertz * position as f32 / SAMPLE_RATE as f32).sin()
}

fn tone(hertz: f32, sounding_ms: u32, silent_ms: u32) -> Vec<u8> {
    let sample = |position| from_float(TONE_VOLUME * sine(hertz, position));
    let mut samples: Vec<_> = (0..samples_in(sounding_ms)).map(sample).collect();
    samples.resize(samples_in(sounding_ms + silent_ms), 0);
    g711::encode(&samples)
}

/// Each note fades while the next two are played. The last ones fade into the start, so that it loops without a click.
fn melody() -> Vec<u8> {
    let length = CHORDS.len() * ARPEGGIO.len() * NOTE_SAMPLES;
    let fading_samples = 3 * NOTE_SAMPLES;
    let mut samples = vec![0; length];
    let notes = CHORDS.iter().flat_map(|chord| ARPEGGIO.map(|step| chord[step]));
    for (beat, semitones) in notes.enumerate() {
        let hertz = 440.0 * (f32::from(semitones) / 12.0).exp2();
        for position in 0..fading_samples {
            let attack = (position as f32 / samples_in(10) as f32).min(1.0);
            let decay = (1.0 - position as f32 / fading_samples as f32).powi(3);
            let sample = from_float(NOTE_VOLUME * attack * decay * sine(hertz, position));
            samples[(beat * NOTE_SAMPLES + position) % length] += sample;
        }
    }
    g711::encode(&samples)
}

/// One sample of a key's two tones.
pub(crate) fn key_sample(key: Key, position: usize) -> i16 {
    let (row, column) = key.row_and_column();
    from_float(TONE_VOLUME * (sine(ROW_HERTZ[row], position) + sine(COLUMN_HERTZ[column], position)))
}
