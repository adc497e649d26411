//! Finds the parts of a channel in which a person speaks. Transcription servers write words for silence too.

use crate::{FRAME_SAMPLES, level, samples_in};
use std::ops::Range;

/// The level from which a frame counts as speech lies between these, depending on the line's noise.
const THRESHOLD_MIN: u32 = 80;
const THRESHOLD_MAX: u32 = 500;
/// A longer pause ends an utterance.
const PAUSE_MAX: usize = samples_in(700);
/// A shorter sound is a click.
const LENGTH_MIN: usize = samples_in(120);
/// Keeps the quiet start and end of a word.
const MARGIN: usize = samples_in(240);

/// The ranges of samples with speech, in order and without overlap. It goes by loudness, so music counts too.
#[must_use]
pub fn utterances(samples: &[i16]) -> Vec<Range<usize>> {
    let levels: Vec<_> = samples.chunks(FRAME_SAMPLES).map(level).collect();
    let threshold = (3 * noise_level(&levels)).clamp(THRESHOLD_MIN, THRESHOLD_MAX);
    let mut sounds: Vec<Range<usize>> = Vec::new();
    for frame in (0..levels.len()).filter(|frame| levels[*frame] >= threshold) {
        let start = frame * FRAME_SAMPLES;
        match sounds.last_mut() {
            Some(last) if start - last.end <= PAUSE_MAX => last.end = start + FRAME_SAMPLES,
            _ => sounds.push(start..start + FRAME_SAMPLES),
        }
    }
    sounds.retain(|sound| sound.len() >= LENGTH_MIN);
    let with_margin =
        |sound: Range<usize>| sound.start.saturating_sub(MARGIN)..samples.len().min(sound.end + MARGIN);
    sounds.into_iter().map(with_margin).collect()
}

/// The level that the quietest tenth of the frames stay below.
fn noise_level(levels: &[u32]) -> u32 {
    let mut sorted = levels.to_vec();
    sorted.sort_unstable();
    sorted.get(sorted.len() / 10).copied().unwrap_or(0)
}
