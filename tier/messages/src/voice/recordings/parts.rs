//! The audio of a recording, in parts that follow each other without gaps. Channels alternate sample by sample.

use super::row::{Kind, Recording};
use crate::blobs::{self, Blob, Reader};
use crate::conversations::threads;
use crate::encryption::Key;
use crate::{ConversationId, Db, Error, Result, Store, Tx, Write};
use audio::{compression, g711};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// The waveform has four levels for each second.
const SAMPLES_PER_LEVEL: usize = 2_000;

/// How a part's audio is stored.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Encoding {
    /// As it was recorded, at one byte for each sample. Release 64c82415 stored all parts so.
    #[default]
    MuLaw,
    /// By [`compression`].
    Opus,
}

/// Audio that is stored, and expires unless it is added to a recording.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Part {
    blob: Blob,
    pub(super) samples: i64,
    /// The waveform of each channel.
    levels: Vec<Vec<u8>>,
    #[serde(default)]
    encoding: Encoding,
    #[serde(skip)]
    saved_bytes: i64,
}

impl Part {
    /// Stores µ-law audio. Call it outside any transaction.
    pub(super) async fn upload(
        store: &Store,
        kind: Kind,
        audio: Vec<u8>,
        encoding: Encoding,
    ) -> Result<Self> {
        let channels = kind.channels();
        let levels = (0..channels).map(|channel| levels(&audio, channel, channels)).collect();
        let length = audio.len();
        let bytes = match encoding {
            Encoding::MuLaw => audio,
            Encoding::Opus => calculate(move || compression::compress(&audio, channels)).await?,
        };
        let blob = blobs::write_whole(store, &bytes).await?;
        let saved_bytes = length as i64 - bytes.len() as i64;
        Ok(Self { blob, samples: (length / channels) as i64, levels, encoding, saved_bytes })
    }

    async fn read(&self, db: &Db) -> Result<Vec<u8>> {
        let mut reader = Reader::open(db, self.blob.clone()).await?;
        let mut bytes = Vec::new();
        while let Some(chunk) = reader.next().await? {
            bytes.extend(chunk);
        }
        Ok(bytes)
    }

    async fn decode(&self, db: &Db, channels: usize) -> Result<Vec<i16>> {
        let bytes = self.read(db).await?;
        let length = self.samples as usize;
        match self.encoding {
            Encoding::MuLaw => Ok(g711::decode(&bytes)),
            Encoding::Opus => calculate(move || compression::expand(&bytes, channels, length)).await,
        }
    }
}

/// A part takes up to a fifth of a second, for which no other task may wait.
async fn calculate<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Result<T> {
    tokio::task::spawn_blocking(work).await.map_err(Error::database)
}

/// Peaks from 0 to 127. The lower bits of a µ-law sample are its inverted magnitude, on a logarithmic scale.
fn levels(audio: &[u8], channel: usize, channels: usize) -> Vec<u8> {
    let peak = |span: &[u8]| span.iter().skip(channel).step_by(channels).map(|sample| !sample & 0x7f).max();
    audio.chunks(SAMPLES_PER_LEVEL * channels).filter_map(peak).collect()
}

record! {
    pub struct Row { conversation: ConversationId, kind: Kind, position: i64, content: Vec<u8> }
}

impl Row {
    fn decrypt(self, key: &Key) -> Result<Part> {
        key.decrypt_json(&place(&self.conversation, self.kind, self.position), self.content)
    }
}

/// The context that a part's encrypted key is bound to.
fn place(conversation: &ConversationId, kind: Kind, position: i64) -> String {
    format!("{conversation}/recording/{}/{position}", kind.word())
}

async fn key_of(db: &Db, recording: &Recording) -> Result<Key> {
    threads::get(db, &recording.thread).await?.key(db)
}

/// Adds a part at the end of a locked recording, which the caller then saves.
pub(super) async fn append(tx: &Tx, recording: &mut Recording, key: &Key, part: &Part) -> Result {
    let Recording { ref conversation, kind, samples: position, .. } = *recording;
    blobs::keep(tx, &part.blob).await?;
    let content = key.encrypt_json(&place(conversation, kind, position), part);
    let row = values![conversation, kind, position, blob = part.blob.id, content];
    Write::insert("recording_part", row).run(tx).await?;
    recording.samples += part.samples;
    recording.saved_bytes += part.saved_bytes;
    Ok(())
}

/// Deletes the parts of a locked recording, and with them the only keys of their blobs.
pub(super) async fn delete(tx: &Tx, recording: &Recording) -> Result {
    let sql = "DELETE FROM recording_part WHERE conversation = $1 AND kind = $2 RETURNING blob";
    for blob in tx.all::<String>(sql, args![recording.conversation, recording.kind]).await? {
        blobs::release(tx, &blob).await?;
    }
    Ok(())
}

/// Reads a range of samples, one part at a time.
pub struct AudioReader {
    db: Db,
    key: Key,
    recording: Recording,
    remaining: Range<i64>,
}

impl AudioReader {
    /// Reads no audio yet. The range may reach past the recording's end.
    pub async fn open(db: &Db, recording: &Recording, samples: Range<i64>) -> Result<Self> {
        let remaining = samples.start..samples.end.min(recording.samples);
        Ok(Self {
            db: db.clone(),
            key: key_of(db, recording).await?,
            recording: recording.clone(),
            remaining,
        })
    }

    /// The next samples; `None` after the last.
    pub async fn next(&mut self) -> Result<Option<Vec<i16>>> {
        if self.remaining.is_empty() {
            return Ok(None);
        }
        let sql = format!(
            "SELECT {} FROM recording_part p WHERE conversation = $1 AND kind = $2 AND position <= $3
            ORDER BY position DESC LIMIT 1",
            Row::columns("p")
        );
        let parameters = args![self.recording.conversation, self.recording.kind, self.remaining.start];
        let row: Row = self.db.one(&sql, parameters).await?.ok_or(Error::Unknown("recording"))?;
        let position = row.position;
        let part = row.decrypt(&self.key)?;
        let end = self.remaining.end.min(position + part.samples);
        let audio = part.decode(&self.db, self.recording.kind.channels()).await?;
        let index = |sample: i64| (sample - position) as usize * self.recording.kind.channels();
        let wanted = audio.get(index(self.remaining.start)..index(end)).filter(|samples| !samples.is_empty());
        self.remaining.start = end;
        Ok(Some(wanted.ok_or(Error::Unknown("recording"))?.to_vec()))
    }
}

/// The waveform of each channel, in at most `width` levels from 0 to 127.
pub async fn waveform(db: &Db, recording: &Recording, width: usize) -> Result<Vec<Vec<u8>>> {
    let key = key_of(db, recording).await?;
    let sql = format!(
        "SELECT {} FROM recording_part p WHERE conversation = $1 AND kind = $2 ORDER BY position",
        Row::columns("p")
    );
    let mut channels: Vec<Vec<u8>> = vec![Vec::new(); recording.kind.channels()];
    for row in db.all::<Row>(&sql, args![recording.conversation, recording.kind]).await? {
        for (channel, levels) in channels.iter_mut().zip(row.decrypt(&key)?.levels) {
            channel.extend(levels);
        }
    }
    let mean = |span: &[u8]| (span.iter().copied().map(usize::from).sum::<usize>() / span.len()) as u8;
    let narrowed = |levels: Vec<u8>| levels.chunks(levels.len().div_ceil(width).max(1)).map(mean).collect();
    Ok(channels.into_iter().map(narrowed).collect())
}

/// Decrypts all audio of a contact in a backup. A blob that was erased while the backup ran is left out.
pub(crate) async fn check_decryption(db: &Db, contact: &str, key: &Key) -> Result {
    let sql = format!(
        "SELECT {} FROM recording_part p JOIN blob ON blob.id = p.blob
        WHERE conversation IN (SELECT id FROM conversation WHERE contact = $1)",
        Row::columns("p")
    );
    for row in db.all::<Row>(&sql, args![contact]).await? {
        row.decrypt(key)?.read(db).await?;
    }
    Ok(())
}
