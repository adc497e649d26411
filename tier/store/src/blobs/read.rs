//! Reads a blob, one chunk at a time.

use super::blob::{self, Blob, Layout};
use crate::{Db, Error, Result};

/// Gives a blob's bytes in order.
pub struct Reader {
    db: Db,
    blob: Blob,
    layout: Layout,
    next: i64,
}

impl Reader {
    /// Opens a blob, and reads none of its bytes yet.
    pub async fn open(db: &Db, blob: Blob) -> Result<Self> {
        let layout = blob::layout(db, &blob.id).await?.ok_or(Error::Unknown("file"))?;
        Ok(Self { db: db.clone(), blob, layout, next: 0 })
    }

    /// The most bytes that [`Self::next`] returns.
    #[must_use]
    pub fn chunk_bytes(&self) -> usize {
        self.layout.chunk_bytes as usize
    }

    /// The next chunk; `None` after the last.
    pub async fn next(&mut self) -> Result<Option<Vec<u8>>> {
        let (id, number) = (&self.blob.id, self.next);
        if number == self.layout.chunks {
            return Ok(None);
        }
        let mut encrypted = if self.layout.has_rows { blob::row(&self.db, id, number).await? } else { None };
        // Its rows may have moved to the bucket since it was opened.
        if encrypted.is_none() && blob::layout(&self.db, id).await?.is_some_and(|layout| layout.has_objects) {
            encrypted = self.db.needed_bucket()?.get(id, number).await?;
        }
        let encrypted = encrypted.ok_or(Error::Unknown("file"))?;
        self.next += 1;
        self.blob.key().decrypt(&self.blob.place(number), encrypted).map(Some)
    }
}
