//! A blob's row, and how a blob is kept and released.

use crate::encryption::{KEY_BYTES, Key};
use crate::{Db, Error, Result, Tx, Write, wording};
use serde::{Deserialize, Serialize};

/// A whole blob, with its key: encrypt it wherever it is kept.
#[derive(Clone, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Blob {
    pub id: String,
    pub(super) key: [u8; KEY_BYTES],
}

impl std::fmt::Debug for Blob {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Blob({})", self.id)
    }
}

impl Blob {
    pub(super) fn key(&self) -> Key {
        Key::of(&self.key).expect("32 bytes")
    }

    /// The context that an encrypted chunk is bound to.
    pub(super) fn place(&self, chunk: i64) -> String {
        format!("{}/{chunk}", self.id)
    }
}

record! {
    pub struct Layout {
        pub(super) chunks: i64,
        pub(super) chunk_bytes: i64,
        pub(super) has_rows: bool,
        pub(super) has_objects: bool,
    }
}

pub(super) async fn layout(db: &Db, id: &str) -> Result<Option<Layout>> {
    db.one(&format!("SELECT {} FROM blob WHERE id = $1", Layout::columns("blob")), args![id]).await
}

pub(super) async fn row(db: &Db, id: &str, chunk: i64) -> Result<Option<Vec<u8>>> {
    db.one("SELECT bytes FROM chunk WHERE blob = $1 AND number = $2", args![id, chunk]).await
}

/// Ends a new blob's expiry. It fails if the blob has expired, or is kept already.
pub async fn keep(tx: &Tx, blob: &Blob) -> Result {
    let id = &blob.id;
    let sql = "SELECT expires_at FROM blob WHERE id = $1 AND expires_at > $2";
    if let Some(expires_at) = tx.committed().one::<i64>(sql, args![id, tx.now()]).await?
        && tx.lock_row("blob", values![id, expires_at]).await?
    {
        return Write::update("blob", values![id], values![].computed("expires_at", "NULL")).run(tx).await;
    }
    Err(Error::invalid(wording!(
        "upload_gone",
        "this upload has expired or was sent before: attach the file again"
    )))
}

/// Lets a blob go. [`super::sweep`] deletes its chunks.
pub async fn release(tx: &Tx, id: &str) -> Result {
    tx.run("UPDATE blob SET expires_at = 0 WHERE id = $1", args![id]).await
}
