//! WAV files as programs save them, and the speech in a recording.

use super::*;
use crate::wav::{self, Error};
use crate::{g711, level, speech};

type Encode = fn(i16) -> Vec<u8>;
const PCM_16: Encode = |sample| sample.to_le_bytes().to_vec();

/// One second of a tone, with a comment of odd length before it and without a length of its own.
fn file(encoding: u16, encode: Encode, channels: u16, rate: u32, hertz: u32) -> Vec<u8> {
    let mut file = b"RIFF\xFF\xFF\xFF\xFFWAVEfmt \x1A\0\0\0".to_vec();
    let bits = 8 * encode(0).len() as u16;
    let fields = [encoding, channels, rate as u16, (rate >> 16) as u16, 0, 0, 0, bits, 0, 0, 0, 0, 1];
    file.extend(fields.into_iter().flat_map(u16::to_le_bytes));
    file.extend(b"LIST\x01\0\0\0x\0data\xFF\xFF\xFF\xFF");
    file.extend(
        (0..rate as usize).flat_map(|index| encode(sine(hertz, rate, index)).repeat(channels.into())),
    );
    file
}

#[test]
fn every_common_layout_gives_the_same_tone() {
    let layouts: [(u16, Encode, u16, u32); 6] = [
        (1, PCM_16, 1, 22_050),
        (1, PCM_16, 2, 44_100),
        (1, |sample| vec![(sample / 256 + 128) as u8], 1, 11_025),
        (0xFFFE, |sample| [vec![0], PCM_16(sample)].concat(), 2, 96_000),
        (3, |sample| (f32::from(sample) / 32_768.0).to_le_bytes().to_vec(), 1, 48_000),
        (7, |sample| g711::encode(&[sample]), 1, 8_000),
    ];
    for (encoding, encode, channels, rate) in layouts {
        let samples = wav::read(&file(encoding, encode, channels, rate, 1_000)).unwrap();
        assert!(samples.len().abs_diff(8_000) < 40, "{rate}");
        assert!((strength(&samples, 1_000) - 1.0).abs() < 0.1, "{rate}");
        assert_eq!(wav::read(&wav::write(&samples)), Ok(samples));
    }
}

#[test]
fn a_tone_that_is_too_high_for_a_phone_is_removed() {
    assert!(level(&wav::read(&file(1, PCM_16, 1, 48_000, 5_000)).unwrap()) < 25);
}

#[test]
fn a_refusal_names_its_cause() {
    assert_eq!(wav::read(b"ID3 starts an MP3 file"), Err(Error::NotWav));
    assert_eq!(wav::read(&wav::write(&[])), Err(Error::Damaged));
    assert_eq!(wav::read(&wav::write(&[1])[..30]), Err(Error::Damaged));
    for (encoding, channels, rate) in [(2, 1, 8_000), (1, 0, 8_000), (1, 1, 1)] {
        assert_eq!(wav::read(&file(encoding, PCM_16, channels, rate, 1_000)), Err(Error::Unsupported));
    }
}

#[test]
fn speech_is_found_across_short_pauses_and_without_clicks_or_hum() {
    for hum in [0, 120] {
        let mut samples = vec![hum; 80_000];
        for sound in [8_000..12_000, 16_000..24_000, 40_000..40_160, 72_000..80_000] {
            samples[sound].fill(1_000);
        }
        assert_eq!(speech::utterances(&samples), [6_080..25_920, 70_080..80_000]);
    }
}
