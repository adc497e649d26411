//! Reads and writes WAV files. The reader also takes G.711, as phone systems save it, and the open-ended lengths of a
//! speech server that streams its answer.

use crate::codec::{Decoder, from_float};
use crate::{Codec, SAMPLE_RATE};
use std::ops::RangeInclusive;

/// The bytes that [`header`] gives.
pub const HEADER_BYTES: usize = 44;
const RATES: RangeInclusive<u32> = SAMPLE_RATE..=192_000;

const PCM: u16 = 1;
const FLOAT: u16 = 3;
const A_LAW: u16 = 6;
const MU_LAW: u16 = 7;
/// The real encoding follows in an extension.
const EXTENSIBLE: u16 = 0xFFFE;

/// The reason why a file cannot be read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[expect(missing_docs, reason = "each has its sentence")]
pub enum Error {
    #[error("this is not a WAV file: convert it to WAV")]
    NotWav,
    #[error("the WAV file is damaged or has no audio: save it again")]
    Damaged,
    #[error("the WAV file's encoding is not supported: save it as PCM, with 8 to 192 kHz")]
    Unsupported,
}

struct Layout {
    encoding: u16,
    channels: u16,
    rate: u32,
    bits: u16,
}

/// The samples of a file, in one channel at 8 kHz. There are never more of them than the file has bytes.
pub fn read(file: &[u8]) -> Result<Vec<i16>, Error> {
    if !file.starts_with(b"RIFF") || file.get(8..12) != Some(b"WAVE") {
        return Err(Error::NotWav);
    }
    let layout = chunk(file, b"fmt ").and_then(read_layout).ok_or(Error::Damaged)?;
    if layout.channels == 0 || !RATES.contains(&layout.rate) {
        return Err(Error::Unsupported);
    }
    let interleaved = decode(&layout, chunk(file, b"data").ok_or(Error::Damaged)?)?;
    let mean =
        |samples: &[i16]| (samples.iter().copied().map(i32::from).sum::<i32>() / samples.len() as i32) as i16;
    let mono = interleaved.chunks_exact(layout.channels.into()).map(mean).collect();
    let samples = downsample(mono, layout.rate);
    if samples.is_empty() { Err(Error::Damaged) } else { Ok(samples) }
}

fn chunk<'a>(file: &'a [u8], wanted: &[u8; 4]) -> Option<&'a [u8]> {
    let mut rest = file.get(12..)?;
    loop {
        let (name, after_name) = rest.split_first_chunk()?;
        let (length, body) = after_name.split_first_chunk()?;
        let length = u32::from_le_bytes(*length) as usize;
        if name == wanted {
            return Some(body.get(..length).filter(|_| length > 0).unwrap_or(body));
        }
        rest = body.get(length.next_multiple_of(2)..)?;
    }
}

fn read_layout(chunk: &[u8]) -> Option<Layout> {
    let number_at = |offset: usize| Some(u16::from_le_bytes(*chunk.get(offset..)?.first_chunk()?));
    let encoding = match number_at(0)? {
        EXTENSIBLE => number_at(24)?,
        encoding => encoding,
    };
    let rate = u32::from_le_bytes(*chunk.get(4..)?.first_chunk()?);
    Some(Layout { encoding, channels: number_at(2)?, rate, bits: number_at(14)? })
}

fn decode(layout: &Layout, data: &[u8]) -> Result<Vec<i16>, Error> {
    fn each<const BYTES: usize>(data: &[u8], convert: impl Fn([u8; BYTES]) -> i16) -> Vec<i16> {
        data.as_chunks().0.iter().copied().map(convert).collect()
    }
    Ok(match (layout.encoding, layout.bits) {
        (PCM, 8) => each(data, |[byte]| (i16::from(byte) - 128) << 8),
        (PCM, 16) => each(data, i16::from_le_bytes),
        (PCM, 24) => each(data, |[_, low, high]| i16::from_le_bytes([low, high])),
        (PCM, 32) => each(data, |[_, _, low, high]| i16::from_le_bytes([low, high])),
        (FLOAT, 32) => each(data, |bytes| from_float(f32::from_le_bytes(bytes))),
        (FLOAT, 64) => each(data, |bytes| from_float(f64::from_le_bytes(bytes) as f32)),
        (A_LAW, 8) => Decoder::new(Codec::Pcma).decode(data),
        (MU_LAW, 8) => Decoder::new(Codec::Pcmu).decode(data),
        _ => return Err(Error::Unsupported),
    })
}

/// The resampler's filter is short, so each pass at most halves the rate. Otherwise high tones would alias.
fn downsample(mut samples: Vec<i16>, mut rate: u32) -> Vec<i16> {
    while rate > SAMPLE_RATE {
        let lower = (rate / 2).max(SAMPLE_RATE);
        samples = audio_codec::resample(&samples, rate, lower);
        rate = lower;
    }
    samples
}

/// A file of 16-bit samples in one channel at 8 kHz.
#[must_use]
pub fn write(samples: &[i16]) -> Vec<u8> {
    let mut file = header(1, samples.len() as u64);
    file.extend(samples.iter().flat_map(|sample| sample.to_le_bytes()));
    file
}

/// The start of a file at 8 kHz. Its 16-bit little-endian samples follow, with the channels taking turns.
#[must_use]
pub fn header(channels: u16, samples_per_channel: u64) -> Vec<u8> {
    let block_bytes = 2 * channels;
    let data_bytes = u32::try_from(samples_per_channel * u64::from(block_bytes)).unwrap_or(u32::MAX);
    let fields: [&[u8]; 12] = [
        b"RIFF",
        &data_bytes.saturating_add(HEADER_BYTES as u32 - 8).to_le_bytes(),
        b"WAVEfmt ",
        &16_u32.to_le_bytes(),
        &PCM.to_le_bytes(),
        &channels.to_le_bytes(),
        &SAMPLE_RATE.to_le_bytes(),
        &(SAMPLE_RATE * u32::from(block_bytes)).to_le_bytes(),
        &block_bytes.to_le_bytes(),
        &(i16::BITS as u16).to_le_bytes(),
        b"data",
        &data_bytes.to_le_bytes(),
    ];
    fields.concat()
}
