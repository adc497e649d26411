//! The compressed form of a part of a recording: Opus, in packets of 20 ms that each follow their length in one byte.
//!
//! The channels alternate packet by packet. An empty packet is silence. Each part can be read without the others.

use crate::codec::{Decoder, Encoder};
use crate::{Codec, FRAME_SAMPLES, SILENCE, g711};

/// Two channels take a fifth of the space of G.711, and less with their pauses.
const BITS_PER_SECOND: i32 = 12_000;
/// The samples by which encoder and decoder together delay the audio.
const DELAY_SAMPLES: usize = 57;
/// A frame that stays within this distance from zero is 60 dB below the loudest, and is not worth encoding.
const SILENT_PEAK_MAX: u16 = 32;

/// Compresses µ-law audio whose channels alternate sample by sample. A second of speech takes about 3 ms.
#[must_use]
pub fn compress(audio: &[u8], channels: usize) -> Vec<u8> {
    let mut samples = g711::decode(audio);
    let frames = (samples.len() / channels + DELAY_SAMPLES).div_ceil(FRAME_SAMPLES);
    samples.resize(frames * FRAME_SAMPLES * channels, 0);
    let mut encoders: Vec<_> = (0..channels).map(|_| (Encoder::for_storage(BITS_PER_SECOND), true)).collect();
    let mut compressed = Vec::new();
    for frames in samples.chunks(FRAME_SAMPLES * channels) {
        for (channel, (encoder, was_silent)) in encoders.iter_mut().enumerate() {
            let frame: [i16; FRAME_SAMPLES] = std::array::from_fn(|index| frames[index * channels + channel]);
            let is_silent = frame.iter().all(|sample| sample.unsigned_abs() <= SILENT_PEAK_MAX);
            // The first silent frame brings out the delayed end of the sound before it.
            let packet = if is_silent && *was_silent { Vec::new() } else { encoder.encode(&frame) };
            *was_silent = is_silent;
            compressed.push(packet.len() as u8);
            compressed.extend(packet);
        }
    }
    compressed
}

/// Gives so many samples of each channel, alternating. Whatever is missing or damaged is silent.
#[must_use]
pub fn expand(mut compressed: &[u8], channels: usize, length: usize) -> Vec<i16> {
    let mut decoders: Vec<_> = (0..channels).map(|_| Decoder::new(Codec::Opus)).collect();
    let mut samples = Vec::with_capacity((length + DELAY_SAMPLES + FRAME_SAMPLES) * channels);
    while samples.len() < (length + DELAY_SAMPLES) * channels {
        let mut decode = |decoder: &mut Decoder| {
            let length = compressed.split_off_first().map_or(0, |length| usize::from(*length));
            let packet = compressed.split_off(..length).unwrap_or_default();
            decoder.decode(packet).try_into().unwrap_or(SILENCE)
        };
        let frames: Vec<_> = decoders.iter_mut().map(&mut decode).collect();
        samples.extend((0..FRAME_SAMPLES).flat_map(|index| frames.iter().map(move |frame| frame[index])));
    }
    samples.drain(..DELAY_SAMPLES * channels);
    samples.truncate(length * channels);
    samples
}
