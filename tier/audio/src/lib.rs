//! The pure side of call audio. Packets and ticks go in, and packets and events come out.
//!
//! A call is a [`room::Room`], which mixes one frame of 20 ms at 8 kHz for each participant at every tick. The crate `media`
//! provides the sockets, the encryption and the clock.

mod clip;
pub mod codec;
pub mod compression;
pub mod endpoint;
pub mod g711;
mod key;
mod key_tones;
pub mod room;
pub mod rtp;
pub mod speech;
#[cfg(test)]
mod tests;
mod tones;
pub mod wav;

pub use clip::{Clip, ClipId};
pub use endpoint::{Codec, Format, LocalEndpoint, RemoteEndpoint, SrtpKey};
pub use key::Key;

/// The samples in a second.
pub const SAMPLE_RATE: u32 = 8_000;
/// The samples in a frame.
pub const FRAME_SAMPLES: usize = 160;
/// The time between two ticks.
pub const FRAME_TIME: std::time::Duration = std::time::Duration::from_millis(20);

/// The audio of one tick.
pub type Frame = [i16; FRAME_SAMPLES];

const SILENCE: Frame = [0; FRAME_SAMPLES];

const fn samples_in(milliseconds: u32) -> usize {
    milliseconds as usize * (SAMPLE_RATE as usize / 1_000)
}

/// The mean distance of the samples from zero.
fn level(samples: &[i16]) -> u32 {
    let sum: u64 = samples.iter().map(|sample| u64::from(sample.unsigned_abs())).sum();
    (sum / samples.len().max(1) as u64) as u32
}

fn mix(sum: &mut Frame, voice: &Frame) {
    for (sum, sample) in sum.iter_mut().zip(voice) {
        *sum = sum.saturating_add(*sample);
    }
}
