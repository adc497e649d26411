//! G.711 with µ-law, in which clips and recordings are kept. Each sample is one byte.

use audio_codec::pcmu::{PcmuDecoder, PcmuEncoder};
use audio_codec::{Decoder, Encoder};

/// The byte of a silent sample.
pub const SILENCE: u8 = 0xFF;

/// Compresses samples.
#[must_use]
pub fn encode(samples: &[i16]) -> Vec<u8> {
    PcmuEncoder::new().encode(samples)
}

/// Expands bytes to samples.
#[must_use]
pub fn decode(bytes: &[u8]) -> Vec<i16> {
    PcmuDecoder::new().decode(bytes)
}
