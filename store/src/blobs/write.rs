//! The writing of a blob, a chunk at a time.

use super::blob::Blob;
use crate::sql::Value;
use crate::{Error, Result, Store, new_id, seal};
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// A row of this size holds SQLite's only writer for a few milliseconds.
const ROW_BYTES: usize = 256 << 10;
/// A row up to this size costs no more than a message, and needs no turn.
const SMALL_BYTES: usize = 32 << 10;
/// Each object is a request, which servers charge for.
const OBJECT_BYTES: usize = 1 << 20;
/// A longer write has mostly waited, for the network or for other transactions.
const REST_MAX: Duration = Duration::from_millis(10);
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
    /// Begins a blob, in the store's bucket if it has one.
    #[must_use]
    pub fn new(store: &Store) -> Self {
        Self {
            store: store.clone(),
            blob: Blob { id: new_id(), key: seal::random() },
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

    /// The row counts a chunk before its object exists, so the sweep finds every object after a crash.
    async fn flush(&mut self) -> Result {
        let (Self { store, blob, .. }, number) = (&*self, self.chunks);
        let sealed = blob.key().seal(&blob.place(number), &self.buffer);
        match &store.bucket {
            Some(bucket) => {
                self.count(None).await?;
                bucket.put(&blob.id, number, sealed).await?;
            }
            None if sealed.len() <= SMALL_BYTES => self.count(Some(sealed)).await?,
            None => self.insert_in_turn(sealed).await?,
        }
        self.buffer.clear();
        self.chunks += 1;
        Ok(())
    }

    /// After a full row the database rests for as long as it has worked, which leaves half of its time to messages.
    async fn insert_in_turn(&self, sealed: Vec<u8>) -> Result {
        let _turn = self.store.chunk_turns.acquire().await;
        let start = Instant::now();
        self.count(Some(sealed)).await?;
        if self.buffer.len() == ROW_BYTES {
            sleep(start.elapsed().min(REST_MAX)).await;
        }
        Ok(())
    }

    async fn count(&self, row: Option<Vec<u8>>) -> Result {
        let (tx, id) = (self.store.begin().await?, &self.blob.id);
        if self.chunks == 0 {
            let sql = "INSERT INTO blob (id, chunks, chunk_bytes, has_rows, has_objects, expires_at)
                VALUES ($1, 1, $2, $3, $4, $5)";
            let chunk_bytes = self.chunk_bytes() as i64;
            tx.run(sql, args![id, chunk_bytes, row.is_some(), row.is_none(), tx.now() + LIFE_MS]).await?;
        } else {
            let sql = "UPDATE blob SET chunks = chunks + 1 WHERE id = $1 AND expires_at > $2 RETURNING id";
            if !tx.any(sql, args![id, tx.now()]).await? {
                return Err(Error::invalid("the upload took over an hour: send it again"));
            }
        }
        if let Some(sealed) = row {
            let row = vec![Value::Text(id.clone()), Value::Int(self.chunks), Value::Blob(sealed)];
            tx.run("INSERT INTO chunk (blob, number, bytes) VALUES ($1, $2, $3)", row).await?;
        }
        tx.commit().await
    }
}
