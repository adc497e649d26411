//! Compressed recordings.

use super::*;
use crate::compression::{compress, expand};
use crate::{g711, level};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

fn channel(samples: &[i16], index: usize) -> Vec<i16> {
    samples.iter().skip(index).step_by(2).copied().collect()
}

#[test]
fn each_channel_keeps_its_sound_at_its_time() {
    for length in [8_000, 8_001, 8_159] {
        let sample = |position| {
            [if position < 4_000 { sine(400, 8_000, position) } else { 0 }, sine(1_100, 8_000, position)]
        };
        let audio = g711::encode(&(0..length).flat_map(sample).collect::<Vec<_>>());
        let expanded = expand(&compress(&audio, 2), 2, length);
        assert_eq!(expanded.len(), 2 * length);
        let [said, heard] = [0, 1].map(|index| channel(&expanded, index));
        assert!(strength(&said[..4_000], 400) > 0.85 && strength(&said, 1_100) < 0.02);
        assert!(strength(&heard, 1_100) > 0.85 && strength(&heard, 400) < 0.02);
        // A part's last samples are whole, so that the next part follows without a gap.
        for (samples, is_loud) in
            [(&said[3_960..4_000], true), (&said[4_020..4_060], false), (&heard[length - 40..], true)]
        {
            assert_eq!(level(samples) > 1_500, is_loud, "{length}: {}", level(samples));
        }
    }
}

#[test]
fn speech_keeps_its_waveform_across_the_parts() {
    let Some(mut files) = recorded_speech_and_music() else { return };
    let (_, speech) = files.find(|(name, _)| name.ends_with("en_US_f_Allison/demo-congrats.wav")).unwrap();
    let part = |samples: &[i16]| expand(&compress(&g711::encode(samples), 1), 1, samples.len());
    let expanded: Vec<_> = speech.chunks(32_000).flat_map(part).collect();
    let product = |one: &[i16], other: &[i16]| -> f64 {
        one.iter().zip(other).map(|(one, other)| f64::from(*one) * f64::from(*other)).sum()
    };
    let correlation =
        product(&speech, &expanded) / (product(&speech, &speech) * product(&expanded, &expanded)).sqrt();
    assert!(correlation > 0.9, "{correlation}");
}

#[test]
fn even_noise_takes_at_most_a_quarter_of_the_space() {
    let mut random = ChaCha8Rng::seed_from_u64(0);
    let noise: Vec<u8> = (0..64_000).map(|_| random.random()).collect();
    assert!(4 * compress(&noise, 2).len() <= noise.len());
    assert_eq!(compress(&[g711::SILENCE; 16_000], 2), [0; 102]);
}

#[test]
fn damaged_audio_still_has_its_length() {
    let mut random = ChaCha8Rng::seed_from_u64(0);
    for length in 0..200 {
        let damaged: Vec<u8> = (0..length).map(|_| random.random()).collect();
        assert_eq!(expand(&damaged, 2, 1_000).len(), 2_000);
    }
}
