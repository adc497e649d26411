//! The stored files of messages.

use crate::blobs::{self, Blob, Reader};
use crate::content::uploads::File;
use crate::conversations::threads::Thread;
use crate::encryption::Key;
use crate::sql::Value;
use crate::{Db, Error, Result, ThreadId, Tx, Write};

/// A stored file or HTML that waits for its message.
#[derive(Debug, Clone, serde::Serialize, serde::Deserialize)]
pub(crate) struct Part {
    /// A file's place in its message, from 0; or one of the constants.
    pub(crate) position: i64,
    pub(crate) blob: Blob,
}

impl Part {
    pub(crate) const HTML: i64 = -1;
    pub(crate) const ORIGINAL: i64 = -2;
}

/// The context that an attachment's encrypted key is bound to.
pub(crate) fn place(thread: &ThreadId, number: i64, position: i64) -> String {
    format!("{thread}/{number}/attachment/{position}")
}

pub(crate) async fn add(tx: &Tx, thread: &ThreadId, key: &Key, number: i64, parts: &[Part]) -> Result {
    for Part { position, blob } in parts {
        blobs::keep(tx, blob).await?;
        let wrapped = key.encrypt_json(&place(thread, number, *position), blob);
        let row = values![thread, number, position, blob = blob.id, wrapped_key = wrapped];
        Write::insert("attachment", row).run(tx).await?;
    }
    Ok(())
}

/// Deletes the attachments that meet a condition, and with them the only keys of their blobs.
pub(crate) async fn delete(tx: &Tx, condition: &str, parameters: Vec<Value>) -> Result {
    let sql = format!("DELETE FROM attachment WHERE {condition} RETURNING blob");
    for blob in tx.all::<String>(&sql, parameters).await? {
        blobs::release(tx, &blob).await?;
    }
    Ok(())
}

/// A file that is about to be read.
#[allow(missing_docs)]
pub struct Content {
    pub file: File,
    source: Source,
}

enum Source {
    Blob(Box<Reader>),
    /// Release 126654f stored a file as one row. `None` once it was read.
    Row(Option<Box<FileRow>>),
}

struct FileRow {
    db: Db,
    key: Key,
    thread: ThreadId,
    number: i64,
}

pub(crate) async fn open(
    db: &Db,
    thread: &Thread,
    number: i64,
    position: i64,
    file: File,
) -> Result<Content> {
    let key = thread.key(db)?;
    let sql = "SELECT wrapped_key FROM attachment WHERE thread = $1 AND number = $2 AND position = $3";
    let source = match db.one(sql, args![thread.id, number, position]).await? {
        Some(wrapped) => {
            let blob: Blob = key.decrypt_json(&place(&thread.id, number, position), wrapped)?;
            Source::Blob(Box::new(Reader::open(db, blob).await?))
        }
        None => {
            Source::Row(Some(Box::new(FileRow { db: db.clone(), key, thread: thread.id.clone(), number })))
        }
    };
    Ok(Content { file, source })
}

impl Content {
    pub(crate) async fn of_blob(db: &Db, file: File, blob: Blob) -> Result<Self> {
        Ok(Self { file, source: Source::Blob(Box::new(Reader::open(db, blob).await?)) })
    }

    /// The most bytes that [`Self::next`] returns.
    #[must_use]
    pub fn part_bytes(&self) -> usize {
        match &self.source {
            Source::Blob(reader) => reader.chunk_bytes().min(self.file.size),
            Source::Row(_) => self.file.size,
        }
    }

    /// The next part; `None` after the last.
    pub async fn next(&mut self) -> Result<Option<Vec<u8>>> {
        let row = match &mut self.source {
            Source::Blob(reader) => return reader.next().await,
            Source::Row(row) => row.take(),
        };
        let Some(FileRow { db, key, thread, number }) = row.map(|row| *row) else { return Ok(None) };
        let sql = "SELECT bytes FROM file WHERE thread = $1 AND number = $2";
        let encrypted = db.one(sql, args![thread, number]).await?.ok_or(Error::Unknown("file"))?;
        key.decrypt(&format!("{thread}/{number}/file"), encrypted).map(Some)
    }

    /// All its bytes.
    pub async fn whole(mut self) -> Result<Vec<u8>> {
        let mut bytes = self.next().await?.unwrap_or_default();
        bytes.reserve_exact(self.file.size.saturating_sub(bytes.len()));
        while let Some(part) = self.next().await? {
            bytes.extend_from_slice(&part);
        }
        Ok(bytes)
    }
}
