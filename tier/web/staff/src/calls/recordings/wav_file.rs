//! A recording as a 16-bit WAV file, which every browser plays. It is made while it is read.

use audio::wav;
use axum::body::Bytes;
use futures::stream::{self, BoxStream};
use futures::{StreamExt, TryStreamExt};
use messages::Db;
use messages::voice::recordings::Recording;
use messages::voice::recordings::parts::AudioReader;
use std::ops::Range;
use web_base::Result;

const HEADER_BYTES: u64 = wav::HEADER_BYTES as u64;

pub struct WavFile<'a> {
    recording: &'a Recording,
    /// The bytes of one sample of all channels.
    frame_bytes: u64,
}

impl<'a> WavFile<'a> {
    pub fn of(recording: &'a Recording) -> Self {
        Self { recording, frame_bytes: 2 * recording.kind.channels() as u64 }
    }

    pub fn size(&self) -> u64 {
        HEADER_BYTES + self.recording.samples as u64 * self.frame_bytes
    }

    /// A range of its bytes. Only the parts that it touches are read.
    pub async fn read(&self, db: &Db, wanted: Range<u64>) -> Result<BoxStream<'static, Result<Bytes>>> {
        let header = wav::header(self.recording.kind.channels() as u16, self.recording.samples as u64);
        let header = cut(header, 0, &wanted);
        let first = wanted.start.saturating_sub(HEADER_BYTES) / self.frame_bytes;
        let end = wanted.end.saturating_sub(HEADER_BYTES).div_ceil(self.frame_bytes);
        let reader = AudioReader::open(db, self.recording, first as i64..end as i64).await?;
        let parts = stream::try_unfold(reader, |mut reader| async move {
            Result::Ok(reader.next().await?.map(|part| (part, reader)))
        });
        let mut position = HEADER_BYTES + first * self.frame_bytes;
        let audio = parts.map_ok(move |part| {
            let bytes: Vec<u8> = part.into_iter().flat_map(i16::to_le_bytes).collect();
            let start = position;
            position += bytes.len() as u64;
            cut(bytes, start, &wanted)
        });
        Ok(stream::iter([Ok(header)]).chain(audio).boxed())
    }
}

/// The wanted bytes of a piece that starts at this position in the file.
fn cut(piece: Vec<u8>, start: u64, wanted: &Range<u64>) -> Bytes {
    let length = piece.len() as u64;
    let index = |position: u64| position.saturating_sub(start).min(length) as usize;
    Bytes::from(piece).slice(index(wanted.start)..index(wanted.end))
}
