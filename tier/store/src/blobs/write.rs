//! Writes a blob, one chunk at a time.

use super::blob::Blob;
use crate::{Bucket, Error, Result, Store, Tx, Write, encryption, new_id, transact};
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

/// A row of this size holds SQLite's only writer for a few milliseconds.
const ROW_BYTES: usize = 256 << 10;
/// A row up to this size costs no more than a message, and needs no turn.
const SMALL_BYTES: usize = 32 << 10;
/// Each object is a request, which servers charge for.
pub(super) const OBJECT_BYTES: usize = 1 << 20;
/// A longer write has mostly waited, for the network or for other transactions.
const REST_MAX: Duration = Duration::from_millis(10);
/// The time that the bucket gets for an object, where the database can take the bytes instead.
pub(super) const OBJECT_TIME_MAX: Duration = Duration::from_secs(5);
/// The time for writing a blob and keeping it.
const LIFE_MS: i64 = 3_600_000;

/// Takes a blob's bytes as they come. A dropped one leaves a blob that expires.
pub struct Writer {
    store: Store,
    blob: Blob,
    buffer: Vec<u8>,
    chunks: i64,
}

impl Writer {
    /// Starts a blob, in the store's bucket if it has one. If the bucket does not take the first chunk, the blob
    /// becomes rows.
    #[must_use]
    pub fn new(store: &Store) -> Self {
        let skips_bucket = store.bucket().is_some_and(Bucket::is_skipped);
        Self {
            store: if skips_bucket { store.clone().with_bucket(None) } else { store.clone() },
            blob: Blob { id: new_id(), key: encryption::random() },
            buffer: Vec::new(),
            chunks: 0,
        }
    }

    /// The bytes of a chunk.
    #[must_use]
    pub fn chunk_bytes(&self) -> usize {
        if self.store.bucket.is_some() { OBJECT_BYTES } else { ROW_BYTES }
    }

    /// Adds bytes. Call it outside any transaction.
    pub async fn write(&mut self, mut bytes: &[u8]) -> Result {
        while !bytes.is_empty() {
            let (part, rest) = bytes.split_at(bytes.len().min(self.chunk_bytes() - self.buffer.len()));
            self.buffer.extend_from_slice(part);
            bytes = rest;
            if self.buffer.len() == self.chunk_bytes() {
                self.flush().await?;
            }
        }
        Ok(())
    }

    /// Returns when all bytes are durable.
    pub async fn finish(mut self) -> Result<Blob> {
        if !self.buffer.is_empty() || self.chunks == 0 {
            self.flush().await?;
        }
        Ok(self.blob)
    }

    async fn flush(&mut self) -> Result {
        let chunk = std::mem::take(&mut self.buffer);
        let Some(bucket) = self.store.bucket.clone() else { return self.add_row(&chunk).await };
        // The row counts a chunk before its object exists, so the sweep finds every object after a crash.
        self.count(None).await?;
        let is_first = self.chunks == 0;
        let put = bucket.put(&self.blob.id, self.chunks, self.encrypt(&chunk));
        let outcome = if is_first { within(OBJECT_TIME_MAX, put).await } else { put.await };
        if let Err(error) = outcome {
            bucket.skip(&error);
            return if is_first { self.restart_in_rows(&chunk).await } else { Err(error) };
        }
        self.chunks += 1;
        Ok(())
    }

    /// Starts again as a new blob. The abandoned one expires.
    async fn restart_in_rows(&mut self, bytes: &[u8]) -> Result {
        *self = Self::new(&self.store.clone().with_bucket(None));
        if bytes.is_empty() {
            return self.add_row(bytes).await;
        }
        for row in bytes.chunks(ROW_BYTES) {
            self.add_row(row).await?;
        }
        Ok(())
    }

    async fn add_row(&mut self, chunk: &[u8]) -> Result {
        let encrypted = self.encrypt(chunk);
        if encrypted.len() <= SMALL_BYTES {
            self.count(Some(encrypted)).await?;
        } else {
            self.insert_in_turn(encrypted).await?;
        }
        self.chunks += 1;
        Ok(())
    }

    fn encrypt(&self, chunk: &[u8]) -> Vec<u8> {
        self.blob.key().encrypt(&self.blob.place(self.chunks), chunk)
    }

    /// After a full row the database rests for as long as it has worked, which leaves half of its time to messages.
    async fn insert_in_turn(&self, encrypted: Vec<u8>) -> Result {
        let _turn = self.store.chunk_turns.acquire().await;
        let start = Instant::now();
        let is_full = encrypted.len() >= ROW_BYTES;
        self.count(Some(encrypted)).await?;
        if is_full {
            sleep(start.elapsed().min(REST_MAX)).await;
        }
        Ok(())
    }

    async fn count(&self, row: Option<Vec<u8>>) -> Result {
        transact!(self.store, |tx| self.count_in(tx, row.as_deref()).await).await
    }

    async fn count_in(&self, tx: &Tx, row: Option<&[u8]>) -> Result {
        let id = &self.blob.id;
        if row.is_some_and(|row| row.len() > SMALL_BYTES) {
            tx.require_locks("a chunk that would hold up its batch")?;
        }
        if self.chunks == 0 {
            let chunk_bytes = self.chunk_bytes() as i64;
            let values = values![
                id,
                chunks = 1,
                chunk_bytes,
                has_rows = row.is_some(),
                has_objects = row.is_none(),
                expires_at = tx.now() + LIFE_MS
            ];
            Write::insert("blob", values).run(tx).await?;
        } else {
            let sql = "UPDATE blob SET chunks = chunks + 1 WHERE id = $1 AND expires_at > $2 RETURNING id";
            if !tx.any(sql, args![id, tx.now()]).await? {
                return Err(Error::invalid("the upload took over an hour: send it again"));
            }
        }
        if let Some(encrypted) = row {
            let chunk = values![blob = id, number = self.chunks].with_blob("bytes", encrypted.to_vec());
            Write::insert("chunk", chunk).run(tx).await?;
        }
        Ok(())
    }
}

/// Limits the time of a write to the bucket.
pub(super) async fn within<T>(limit: Duration, write: impl Future<Output = Result<T>>) -> Result<T> {
    let late = |_| Error::Database(format!("the bucket did not answer within {} s", limit.as_secs()));
    timeout(limit, write).await.map_err(late)?
}
